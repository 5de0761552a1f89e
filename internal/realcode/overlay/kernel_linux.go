//go:build amd64 || arm64

package overlay

import (
	"io/fs"
	"strings"

	_ "seedbed.example" // which sets module.Kernel
	"seedbed.example/internal/base/module"
)

// addKernel adds a copy of the simulated Linux to the standard library. The tests of any module use its sockets, and
// their module need not require Seedbed.
func addKernel(files map[string]string) error {
	const place = "internal/seedbed/"
	return fs.WalkDir(module.Kernel, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(module.Kernel, path)
		files[place+path] = strings.ReplaceAll(string(text), `"`+module.Path+"/", `"`+place)
		return err
	})
}
