package course

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
)

// A ban is a part of another package with which a solution would get around the simulation, or the task.
type ban struct {
	names   *regexp.Regexp // such as time.Now, with the import path; Seedbed's own packages are without the module
	lesson  string         // to which it applies; "" for all
	because string
	note    bool // it makes no wrong solution pass, but explains why a failure does not repeat
}

var bans = []ban{
	{names: regexp.MustCompile(`^time\.(Now|Since|Until|Sleep|After|AfterFunc|Tick|NewTimer|NewTicker)$`),
		because: "uses the real clock, which all nodes share and no fault changes. Use the clock and the timers of " +
			"the Env or the Process"},
	{names: regexp.MustCompile(`^(os\.(Create|Open|Read|Write|Rename|Remove|Mkdir|Stat|[GS]etenv|Exit)\w*|` +
		`(io/ioutil|net|net/http|os/exec|syscall|unsafe)\.\w+)$`),
		because: "reaches the real computer, where no fault is injected. Use the disk and the messages of the Env or " +
			"the Process"},
	{names: regexp.MustCompile(`^(testing|flag)\.\w+$`), because: "changes the test instead of passing it"},
	{names: regexp.MustCompile(`^(math/rand(/v2)?|crypto/rand)\.\w+$`), note: true,
		because: "gives other numbers when a run is repeated. Use Rand of the Env or the Process"},
	{names: regexp.MustCompile(`^storage\.ReplaceFile$`), lesson: "disk",
		because: "is what you are to write in this lesson. Use the methods of the disk and its files"},
	{names: regexp.MustCompile(`^(checkers|scenarios|github.com/anishathalye/porcupine)\.\w+$`), lesson: "history",
		because: "is the judge that you are to write in this lesson"},
}

// Inspect finds what the worlds can't: code in a directory that gets around the simulation. All nodes of a world are in
// one process, so a package variable is a perfect network and a perfect disk. Notes are about code that is allowed, but
// may make a failure hard to understand. What does not compile is left to the compiler.
func (l Lesson) Inspect(dir string) (broken, notes []string, err error) {
	paths, err := codeFiles(dir)
	if err != nil {
		return nil, nil, err
	}
	in := &inspection{lesson: l, positions: token.NewFileSet(), seen: make(map[string]bool)}
	if in.worlds, err = parser.ParseFile(in.positions, "worlds_test.go", l.Worlds(), 0); err != nil {
		return nil, nil, err
	}
	in.module = ImportPath(dir)
	if in.module != "" {
		in.module, in.root = path.Dir(in.module)+"/", filepath.Dir(dir)
	}
	if !in.resolve(paths) {
		return nil, nil, nil
	}
	for _, file := range in.files {
		ast.PreorderStack(file, nil, in.visit)
	}
	return in.broken, in.notes, nil
}

type inspection struct {
	lesson        Lesson
	positions     *token.FileSet
	worlds        *ast.File
	info          types.Info
	module, root  string                    // the import path, with a slash, and the directory of all lessons
	packages      map[string]*types.Package // that the learner has written, and the lesson imports
	files         []*ast.File               // of the lesson and those packages
	values        map[types.Object]ast.Expr // with which package variables begin
	uses          map[types.Object][]use
	seen          map[string]bool // each mistake is reported once
	broken, notes []string
}

// Import reads the learner's own packages. Others have no contents: building them would take longer than the worlds.
func (in *inspection) Import(importPath string) (*types.Package, error) {
	if p := in.packages[importPath]; p != nil {
		return p, nil
	}
	p := types.NewPackage(importPath, path.Base(strings.TrimSuffix(importPath, "/v2")))
	p.MarkComplete()
	if below, own := strings.CutPrefix(importPath, in.module); own && in.module != "" {
		in.packages[importPath] = p // ends a cycle of imports
		if paths, _ := codeFiles(filepath.Join(in.root, below)); len(paths) > 0 {
			p = cmp.Or(in.load(importPath, paths), p)
			in.packages[importPath] = p
		}
	}
	return p, nil
}

// load reads a package. It returns nil after an error of syntax.
func (in *inspection) load(name string, paths []string, more ...*ast.File) *types.Package {
	var files []*ast.File
	for _, path := range paths {
		file, err := parser.ParseFile(in.positions, path, nil, 0)
		if err != nil {
			return nil
		}
		files = append(files, file)
	}
	in.files = append(in.files, files...)
	config := types.Config{Importer: in, Error: func(error) {}}
	p, _ := config.Check(name, in.positions, append(files, more...), &in.info)
	for _, initializer := range in.info.InitOrder {
		in.values[initializer.Lhs[0]] = initializer.Rhs
	}
	return p
}

// resolve finds what each name means, and reports whether the files could be parsed.
func (in *inspection) resolve(paths []string) bool {
	in.info = types.Info{Uses: make(map[*ast.Ident]types.Object), Defs: make(map[*ast.Ident]types.Object),
		Types: make(map[ast.Expr]types.TypeAndValue)}
	in.values, in.packages = make(map[types.Object]ast.Expr), make(map[string]*types.Package)
	if in.load(in.lesson.ID, paths, in.worlds) == nil {
		return false
	}
	in.uses = make(map[types.Object][]use)
	for _, file := range in.files {
		ast.PreorderStack(file, nil, func(n ast.Node, parents []ast.Node) bool {
			if name, ok := n.(*ast.Ident); ok && in.info.Uses[name] != nil {
				in.uses[in.info.Uses[name]] = append(in.uses[in.info.Uses[name]], use{name, slices.Clone(parents)})
			}
			return true
		})
	}
	return true
}

func (in *inspection) add(to *[]string, at ast.Node, what, because string) {
	if position := in.positions.Position(at.Pos()); !in.seen[what] {
		in.seen[what] = true
		*to = append(*to, fmt.Sprintf("%s:%d: %s %s.", filepath.Base(position.Filename), position.Line, what, because))
	}
}

func (in *inspection) visit(n ast.Node, parents []ast.Node) bool {
	switch n := n.(type) {
	case *ast.GoStmt:
		in.add(&in.broken, n, "a goroutine", "runs outside of the simulation. Use timers and messages")
	case *ast.SelectorExpr:
		if name, ok := n.X.(*ast.Ident); ok {
			if imported, ok := in.info.Uses[name].(*types.PkgName); ok {
				in.checkBans(n, imported)
			}
		}
	case *ast.Ident:
		switch object := in.info.Uses[n]; {
		case object == nil || object.Pkg() == nil || object.Parent() != object.Pkg().Scope():
		case in.worlds.FileStart <= object.Pos() && object.Pos() < in.worlds.FileEnd:
			in.add(&in.broken, n, n.Name, "belongs to the worlds that test your code, which can't use it")
		case in.mayChange(object, n, parents):
			in.add(&in.broken, n, "the package variable "+n.Name, "is shared by all servers and clients, and "+
				"survives their crashes, which real computers can't do. Keep state in fields, send it in messages, "+
				"and save it on the disk. For a value that never changes, use a constant or a function")
		}
	}
	return true
}

func (in *inspection) checkBans(use *ast.SelectorExpr, imported *types.PkgName) {
	importPath := string(module.Translate([]byte(`"` + imported.Imported().Path() + `"`)))
	importPath = strings.TrimPrefix(strings.Trim(importPath, `"`), module.Path+"/")
	for _, b := range bans {
		if b.names.MatchString(importPath+"."+use.Sel.Name) && (b.lesson == "" || b.lesson == in.lesson.ID) {
			to := &in.broken
			if b.note {
				to = &in.notes
			}
			in.add(to, use, imported.Name()+"."+use.Sel.Name, b.because)
		}
	}
}
