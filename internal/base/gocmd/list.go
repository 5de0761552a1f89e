package gocmd

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
)

// A Package is what go list says about one. See "go help list".
type Package struct {
	ImportPath, Name, Dir, ForTest string
	Standard, DepOnly              bool
	Module                         *Module

	GoFiles, CgoFiles, IgnoredGoFiles, SFiles, CFiles, CXXFiles, HFiles, SysoFiles, EmbedFiles []string

	TestGoFiles, XTestGoFiles          []string
	Imports, TestImports, XTestImports []string
}

// A Module is what go list says about the module of a package.
type Module struct {
	Path, Version, Dir, GoMod, Sum string
	Main                           bool
	Replace                        *Module
}

// List runs go list with further flags and patterns.
func (g Go) List(ctx context.Context, args ...string) ([]Package, error) {
	// Without the names of the fields, the go command would also find out which packages are stale.
	var fields []string
	for field := range reflect.TypeFor[Package]().Fields() {
		fields = append(fields, field.Name)
	}
	output, err := g.Output(ctx, append([]string{"list", "-json=" + strings.Join(fields, ",")}, args...)...)
	if err != nil {
		return nil, err
	}
	var all []Package
	for packages := json.NewDecoder(strings.NewReader(output)); packages.More(); {
		var p Package
		if err := packages.Decode(&p); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		all = append(all, p)
	}
	return all, nil
}

// DirInModule returns the directory of a package of the main module or the workspace, or "" if it is none of theirs.
func DirInModule(ctx context.Context, importPath string) string {
	found, _ := Go{}.List(ctx, "-e", "-find", "--", importPath)
	// The go command also takes patterns and directories. Those differ from the path of the package that it finds.
	if len(found) != 1 || found[0].ImportPath != importPath || found[0].Module == nil || !found[0].Module.Main {
		return ""
	}
	return found[0].Dir
}
