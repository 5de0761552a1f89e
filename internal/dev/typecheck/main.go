// Command typecheck checks that the modules in some directories, with their tests, have no type errors on other
// platforms. It works from the source, which takes a tenth of the time of compiling all dependencies for each platform.
//
//	go run ./internal/dev/typecheck windows/amd64,darwin/arm64 . fleet
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"golang.org/x/tools/go/packages"
)

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "usage: typecheck GOOS/GOARCH[,...] DIRECTORY...")
		os.Exit(2)
	}
	debug.SetGCPercent(400) // nearly all that it allocates stays in use
	for platform := range strings.SplitSeq(os.Args[1], ",") {
		for _, dir := range os.Args[2:] {
			n, err := check(platform, dir)
			if err != nil {
				fmt.Fprintf(os.Stderr, "%s, %s: %v\n", platform, dir, err)
				os.Exit(1)
			}
			fmt.Printf("%s, %s: %d packages\n", platform, dir, n)
		}
	}
}

// check prints the errors of a module, and returns the number of its packages.
func check(platform, dir string) (int, error) {
	system, architecture, _ := strings.Cut(platform, "/")
	dir, err := filepath.Abs(dir)
	if err != nil {
		return 0, err
	}
	loaded, err := packages.Load(&packages.Config{
		Mode: packages.NeedName | packages.NeedImports | packages.NeedDeps | packages.NeedTypes |
			packages.NeedTypesSizes | packages.NeedModule,
		Dir: dir, Tests: true, Env: append(os.Environ(), "GOOS="+system, "GOARCH="+architecture, "CGO_ENABLED=0"),
		ParseFile: func(files *token.FileSet, name string, source []byte) (*ast.File, error) {
			file, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
			// The generated main files of tests are in the build cache, under other names.
			ofDependency := strings.HasSuffix(name, ".go") && !strings.HasPrefix(name, dir+string(filepath.Separator))
			if err == nil && ofDependency {
				dropBodies(file)
			}
			return file, err
		},
	}, "./...")
	if err != nil {
		return 0, err
	}
	packages.Visit(loaded, nil, func(p *packages.Package) {
		// Without their bodies, the files of dependencies have unused imports.
		if (p.Module == nil || !p.Module.Main) && len(p.TypeErrors) > 0 {
			p.Errors = nil
		}
	})
	if n := packages.PrintErrors(loaded); n > 0 || len(loaded) == 0 {
		return 0, fmt.Errorf("%d errors in %d packages", n, len(loaded))
	}
	return len(loaded), nil
}

// dropBodies leaves only the signatures of a file's functions. They are all that its importers need.
func dropBodies(file *ast.File) {
	for _, declaration := range file.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok {
			function.Body = nil
		}
	}
}
