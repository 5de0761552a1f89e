package seedbed_test

import (
	"go/build"
	"io/fs"
	"path"
	"slices"
	"testing"

	_ "seedbed.example"
	"seedbed.example/internal/base/module"
)

func TestKernelHasAllThatTheSimulatedLinuxImports(t *testing.T) {
	for dirs := []string{"internal/realcode/linux"}; len(dirs) > 0; dirs = dirs[1:] {
		linux := build.Default
		linux.GOOS, linux.GOARCH = "linux", "amd64"
		p, err := linux.ImportDir(dirs[0], 0)
		if err != nil {
			t.Fatal(err)
		}
		tests := slices.Concat(p.TestGoFiles, p.XTestGoFiles)
		for _, name := range slices.Concat(p.GoFiles, tests) {
			file := path.Join(dirs[0], name)
			_, err := fs.Stat(module.Kernel, file)
			if embedded := err == nil; embedded == slices.Contains(tests, name) {
				t.Errorf("%s: embedded is %t", file, embedded)
			}
		}
		dirs = append(dirs, own(p.Imports)...)
	}
}
