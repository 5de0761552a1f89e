//go:build amd64 || arm64

package overlay

import (
	"io/fs"
	"strings"

	seedbed "seedbed.example"
	"seedbed.example/internal/base/module"
)

// addKernel adds a copy of the simulated Linux to the standard library. The tests of any module use its sockets, and
// their module need not require Seedbed.
func addKernel(files map[string]string) error {
	const place = "internal/seedbed/"
	return fs.WalkDir(seedbed.Kernel, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := seedbed.Kernel.ReadFile(path)
		files[place+path] = strings.ReplaceAll(string(text), `"`+module.Path+"/", `"`+place)
		return err
	})
}
