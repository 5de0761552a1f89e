package main

import (
	"bytes"
	"fmt"
	"go/format"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
)

const (
	// frozen has files as releases wrote them. They open under any path, because of those in pathsFile.
	frozen = "testdata/released/"
	// pathsFile lists all paths that the module has had.
	pathsFile = "internal/base/module/paths.txt"
)

// rename changes the module path in the files that git tracks, and in their names.
func (r *repository) rename(to string) error {
	if err := module.CheckPath(to); err != nil {
		return fmt.Errorf("%w; want a path such as example.com/you/seedbed", err)
	}
	if _, major, _ := module.SplitPathVersion(to); major != "" {
		return fmt.Errorf("%s ends in a major version: want a path without one, for the nested modules", to)
	}
	if to == r.path {
		return fmt.Errorf("the module path is %s already", to)
	}
	if err := r.checkClean(); err != nil { // so git can undo it
		return err
	}
	names, err := r.git("ls-files", "-z")
	if err != nil {
		return err
	}
	// The path must not be a part of a longer one.
	old := regexp.MustCompile(regexp.QuoteMeta(r.path) + `([^\w-]|$)`)
	replacement := []byte(to + "${1}")
	files := 0
	for name := range strings.SplitSeq(strings.TrimSuffix(names, "\x00"), "\x00") {
		file := filepath.Join(r.root, filepath.FromSlash(name))
		if info, err := os.Lstat(file); err != nil || !info.Mode().IsRegular() || strings.HasPrefix(name, frozen) {
			continue
		}
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		changed := text
		if name == pathsFile {
			changed = fmt.Appendf(nil, "%s%s\n", text, to)
		} else if !bytes.Contains(text, []byte{0}) && old.Match(text) {
			changed = reformat(name, text, old.ReplaceAll(text, replacement))
		}
		if !bytes.Equal(changed, text) {
			files++
			if err := os.WriteFile(file, changed, 0); err != nil {
				return err
			}
		}
		if moved := string(old.ReplaceAll([]byte(name), replacement)); moved != name { // as in a GOPATH of testdata
			if err := r.move(name, moved); err != nil {
				return err
			}
		}
	}
	fmt.Fprintf(r.out, "%s is %s in %d files. Test the result and commit it, or undo it with: git reset --hard\n",
		r.path, to, files)
	return nil
}

// reformat sorts and aligns a changed file again. Test data that was not formatted before stays as it is.
func reformat(name string, before, after []byte) []byte {
	if path.Base(name) == "go.mod" {
		if f, err := modfile.Parse(name, after, nil); err == nil {
			f.SortBlocks()
			return modfile.Format(f.Syntax)
		}
	}
	if path.Ext(name) == ".go" {
		original, _ := format.Source(before)
		if formatted, err := format.Source(after); err == nil && bytes.Equal(original, before) {
			return formatted
		}
	}
	return after
}

func (r *repository) move(from, to string) error {
	if err := os.MkdirAll(filepath.Join(r.root, filepath.FromSlash(path.Dir(to))), 0o777); err != nil {
		return err
	}
	if _, err := r.git("mv", "--", from, to); err != nil {
		return err
	}
	for dir := path.Dir(from); os.Remove(filepath.Join(r.root, filepath.FromSlash(dir))) == nil; { // while it is empty
		dir = path.Dir(dir)
	}
	return nil
}
