package course

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/gocmd"
)

// ofOneStage has what is in the directory of a stage and says nothing about the next.
var ofOneStage = []string{"README.md", "repros", finishedName, versionName, buildName, ".git"}

// copyStage copies the learner's files into an existing directory beside theirs. The copy imports its own packages.
func copyStage(from, to string) error {
	old := ImportPath(from)
	return fs.WalkDir(os.DirFS(from), ".", func(name string, e fs.DirEntry, err error) error {
		source, target := filepath.Join(from, name), filepath.Join(to, name)
		switch skipped := slices.Contains(ofOneStage, name); {
		case err != nil:
			return err
		case skipped && e.IsDir():
			return fs.SkipDir
		case skipped:
			return nil
		case e.IsDir():
			return os.MkdirAll(target, 0o777)
		case e.Type() == fs.ModeSymlink:
			link, err := os.Readlink(source)
			if err != nil {
				return err
			}
			return os.Symlink(link, target)
		case !e.Type().IsRegular():
			return nil
		}
		info, err := e.Info()
		if err != nil {
			return err
		}
		text, err := os.ReadFile(source)
		if err != nil {
			return err
		}
		if old != "" && path.Ext(name) == ".go" {
			text = MoveImports(text, old, path.Join(path.Dir(old), filepath.Base(to)))
		}
		return os.WriteFile(target, text, info.Mode().Perm())
	})
}

// ImportPath returns the path of a directory in the module around it, or "" if it is a module itself or in none.
func ImportPath(dir string) string {
	dir, _ = filepath.Abs(dir)
	root, goMod := gocmd.FindModule(dir)
	module := gocmd.ModulePath(goMod)
	if root == dir || module == "" {
		return ""
	}
	return path.Join(module, filepath.ToSlash(strings.TrimPrefix(dir, root)))
}

// MoveImports changes the imports of a package and of those below it.
func MoveImports(code []byte, from, to string) []byte {
	file, err := parser.ParseFile(token.NewFileSet(), "", code, parser.ImportsOnly)
	if err != nil {
		return code
	}
	for _, spec := range slices.Backward(file.Imports) {
		if name, _ := strconv.Unquote(spec.Path.Value); strings.HasPrefix(name+"/", from+"/") {
			code = slices.Replace(code, int(spec.Path.Pos()-file.FileStart), int(spec.Path.End()-file.FileStart),
				[]byte(strconv.Quote(to+name[len(from):]))...)
		}
	}
	return code
}
