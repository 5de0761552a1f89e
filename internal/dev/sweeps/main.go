// Sweeps prints the tests that do more with the build tag "slow" than with "long". The others need not run again with
// that tag. For each package of a module that has such tests, it prints a line with the directory and a pattern for
// go test -run:
//
//	go run ./internal/dev/sweeps DIRECTORY
package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: go run ./internal/dev/sweeps DIRECTORY")
		os.Exit(2)
	}
	if err := printSweeps(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "sweeps:", err)
		os.Exit(2)
	}
}

func printSweeps(root string) error {
	return filepath.WalkDir(root, func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		if dir != root && isOutsideOfModule(dir) {
			return filepath.SkipDir
		}
		tests, err := sweepsOf(os.DirFS(dir))
		if err != nil {
			return fmt.Errorf("%s: %w", dir, err)
		}
		if len(tests) > 0 {
			fmt.Printf("%s ^(%s)$\n", dir, strings.Join(tests, "|"))
		}
		return nil
	})
}

func isOutsideOfModule(dir string) bool {
	name := filepath.Base(dir)
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return err == nil || name == "testdata" || strings.HasPrefix(name, ".")
}
