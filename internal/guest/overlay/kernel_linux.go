//go:build amd64 || arm64

package overlay

import (
	"errors"
	"io/fs"
	"strings"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/module"
)

// addKernel adds a copy of the simulated Linux to the standard library. The tests of any module use its sockets, and
// their module need not require Seedbed.
func addKernel(files map[string]string) error {
	const place = "internal/seedbed/"
	// Package linux and those that it imports fill friend.Sources. The command simtest would compile them in vain.
	if _, ok := friend.Sources["internal/guest/linux"]; !ok {
		return errors.New("a program that calls overlay.Prepare must import internal/guest/linux")
	}
	for dir, source := range friend.Sources {
		entries, err := fs.ReadDir(source, ".")
		if err != nil {
			return err
		}
		for _, entry := range entries {
			text, err := fs.ReadFile(source, entry.Name())
			if err != nil {
				return err
			}
			if entry.Name() != "source_linux.go" {
				files[place+dir+"/"+entry.Name()] = strings.ReplaceAll(string(text), `"`+module.Path+"/", `"`+place)
			}
		}
	}
	return nil
}
