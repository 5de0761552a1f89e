package gobuild

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/base/variables"
)

// Variables are those of the environment that can change a program without changing the test that runs it.
var Variables = []string{
	"GOFLAGS", "GOWORK", "GOTOOLCHAIN", "GOENV", "CC", "CXX", "PKG_CONFIG_PATH",
	"CGO_ENABLED", "CGO_CFLAGS", "CGO_CPPFLAGS", "CGO_CXXFLAGS", "CGO_LDFLAGS", variables.LikeAMD64,
}

// Inputs returns the files and directories whose change can give a target another binary, apart from the toolchain and
// the module cache. It returns none if the result of this process is not cached anyway.
func (b Builder) Inputs(ctx context.Context, t Target) ([]string, error) {
	if !testinputs.Wanted() {
		return nil, nil
	}
	args := []string{"-deps", fmt.Sprint("-test=", t.Test)}
	for _, flag := range t.Flags {
		if slices.Contains([]string{"tags", "race", "mod", "modfile"}, goflags.Name(flag)) { // which select files
			args = append(args, flag)
		}
	}
	packages, err := b.Go().List(ctx, append(args, t.Packages...)...)
	if err != nil {
		return nil, err
	}
	var paths []string
	for _, p := range packages {
		paths = append(paths, inputsOf(p)...)
	}
	for dir := b.Dir; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		paths = append(paths, filepath.Join(dir, "go.mod"), filepath.Join(dir, "go.work"))
	}
	sorted.Strings(paths)
	return slices.Compact(paths), nil
}

func inputsOf(p gocmd.Package) (paths []string) {
	m := cmp.Or(p.Module, new(gocmd.Module))
	inModuleCache := m.Sum != "" && m.Dir != "" // a vendored module has no directory
	if p.Standard || inModuleCache {
		return nil
	}
	paths = append(paths, p.Dir)
	if m.GoMod != "" {
		paths = append(paths, m.GoMod)
	}
	files := slices.Concat(p.GoFiles, p.CgoFiles, p.IgnoredGoFiles, p.SFiles, p.CFiles, p.CXXFiles, p.HFiles,
		p.SysoFiles, p.EmbedFiles)
	for _, name := range files {
		// A directory of embedded files changes when one is added. The generated main file of a test is not local.
		for ; name != "." && filepath.IsLocal(name); name = filepath.Dir(name) {
			paths = append(paths, filepath.Join(p.Dir, name))
		}
	}
	return paths
}
