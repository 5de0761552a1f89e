package gobuild

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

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
	args := []string{"list", "-deps", fmt.Sprint("-test=", t.Test), "-json=" + inputFields}
	for _, flag := range t.Flags {
		if slices.Contains([]string{"tags", "race", "mod", "modfile"}, goflags.Name(flag)) { // which select files
			args = append(args, flag)
		}
	}
	listed, err := b.Go(ctx, append(args, t.Packages...)...)
	if err != nil {
		return nil, err
	}
	var paths []string
	for packages := json.NewDecoder(strings.NewReader(listed)); packages.More(); {
		var p inputPackage
		if err := packages.Decode(&p); err != nil {
			return nil, fmt.Errorf("go list %s: %w", t.About, err)
		}
		paths = append(paths, p.inputs()...)
	}
	for dir := b.Dir; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		paths = append(paths, filepath.Join(dir, "go.mod"), filepath.Join(dir, "go.work"))
	}
	sorted.Strings(paths)
	return slices.Compact(paths), nil
}

const inputFields = "Dir,Standard,Module,GoFiles,CgoFiles,IgnoredGoFiles,SFiles,CFiles,CXXFiles,HFiles,SysoFiles,EmbedFiles"

// An inputPackage is what go list prints for these fields.
type inputPackage struct {
	Dir      string
	Standard bool
	Module   struct{ Dir, GoMod, Sum string }

	GoFiles, CgoFiles, IgnoredGoFiles, SFiles, CFiles, CXXFiles, HFiles, SysoFiles, EmbedFiles []string
}

func (p *inputPackage) inputs() (paths []string) {
	inModuleCache := p.Module.Sum != "" && p.Module.Dir != "" // a vendored module has no directory
	if p.Standard || inModuleCache {
		return nil
	}
	paths = append(paths, p.Dir)
	if p.Module.GoMod != "" {
		paths = append(paths, p.Module.GoMod)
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
