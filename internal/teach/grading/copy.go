package grading

import (
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/teach/course"
)

// isGoCode reports whether the go command builds a file with this name, other than for tests.
func isGoCode(file string) bool {
	name := path.Base(file)
	return path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") && name[0] != '.' && name[0] != '_'
}

// isCodeOf reports whether a file is Go code in a package or directory with this name. One without a valid package
// clause may be, and the compiler says what is wrong with it.
func isCodeOf(name string, files fs.FS, file string) bool {
	if !isGoCode(file) {
		return false
	}
	parsed, err := parser.ParseFile(token.NewFileSet(), "", beginning(files, file), parser.PackageClauseOnly)
	return err != nil || parsed.Name.Name == name || path.Base(path.Dir(file)) == name
}

// beginning returns as much of a file as any package clause needs. If it can't be read, copying it reports that.
func beginning(files fs.FS, name string) []byte {
	const enough = 32 << 10
	file, err := files.Open(name)
	if err != nil {
		return []byte{}
	}
	defer file.Close()
	text, _ := io.ReadAll(io.LimitReader(file, enough))
	return text
}

// isSource reports whether a file has code in any language of the course.
func isSource(file string) bool {
	return path.Ext(file) == ".go" || path.Base(file) == "go.mod" || course.IsOtherCode(path.Base(file))
}

// module returns the directory of the go.mod around the code, or "" if there is none, and the code's import path.
func (c code) module(exercise string) (root, importPath string) {
	below := ""
	for dir := c.dir; ; dir = path.Dir(dir) {
		if text, err := c.files.readCode(path.Join(dir, "go.mod")); err == nil {
			return dir, path.Join(gocmd.ModulePath(text), below)
		}
		if dir == "." {
			return "", "lessons/" + exercise // as "learn start" has made it
		}
		below = path.Join(path.Base(dir), below)
	}
}

// copyTo copies the wanted files of the code to the directory of an exercise in a module, and with them the packages
// beside the code that it imports. The copies import each other.
func (c code) copyTo(target string, wanted func(name string) bool) error {
	root, oldPath := c.module(filepath.Base(target))
	newPath := course.ImportPath(target)
	if root == c.dir && wanted("go.mod") {
		newPath = oldPath
	}
	type job struct{ from, to string }
	jobs := []job{{c.dir, target}}
	seen := map[string]bool{path.Base(oldPath): true}
	rewrite := func(text []byte) []byte {
		text = module.Translate(text)
		if root == c.dir || c.dir == "." { // nothing is beside it
			return course.MoveImports(text, oldPath, newPath)
		}
		for _, name := range importedBelow(text, path.Dir(oldPath)) {
			from := path.Join(path.Dir(c.dir), name)
			if !seen[name] && c.files.isDir(from) {
				seen[name] = true
				jobs = append(jobs, job{from, filepath.Join(filepath.Dir(target), name)})
			}
		}
		text = course.MoveImports(text, oldPath, path.Join(path.Dir(oldPath), path.Base(newPath)))
		return course.MoveImports(text, path.Dir(oldPath), path.Dir(newPath))
	}
	for i := 0; i < len(jobs); i++ { // they become more
		if err := copyTree(c.files, jobs[i].from, jobs[i].to, wanted, rewrite); err != nil {
			return err
		}
	}
	return nil
}

// importedBelow returns the next element of each import path that begins with a parent.
func importedBelow(text []byte, parent string) (names []string) {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.ImportsOnly)
	if err != nil {
		return nil
	}
	for _, spec := range file.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value) // it was parsed
		below, ok := strings.CutPrefix(imported, parent+"/")
		if ok && fs.ValidPath(below) {
			name, _, _ := strings.Cut(below, "/")
			names = append(names, name)
		}
	}
	return names
}

// copyTree copies the wanted regular files of a directory, and rewrites those in Go. It leaves out saved failures and
// whatever else a tool has written.
func copyTree(files *tree, from, to string, wanted func(name string) bool, rewrite func([]byte) []byte) error {
	return fs.WalkDir(files, from, func(file string, e fs.DirEntry, err error) error {
		name := strings.TrimPrefix(file, from+"/")
		switch {
		case err != nil || file == from:
			return err
		case e.IsDir() && (course.IsGenerated(e.Name()) || name == "testdata/seedbed"):
			return fs.SkipDir
		case !e.Type().IsRegular() || !wanted(name):
			return nil
		}
		target, err := createCopy(to, name)
		if err != nil {
			return err
		}
		if isSource(name) && !inLibrary(name) {
			err = copySource(target, files, file, rewrite)
		} else {
			err = files.copyFile(target, file)
		}
		return errors.Join(err, target.Close())
	})
}

// inLibrary reports whether a file is in the directory of a package manager.
func inLibrary(name string) bool {
	dirs := strings.Split(path.Dir(name), "/")
	return slices.Contains(dirs, "vendor") || slices.Contains(dirs, "node_modules")
}

func copySource(to io.Writer, files *tree, file string, rewrite func([]byte) []byte) error {
	text, err := files.readCode(file)
	if err != nil {
		return err
	}
	if path.Ext(file) == ".go" {
		text = rewrite(text)
	}
	_, err = to.Write(text)
	return err
}

// createCopy creates a new file below a directory.
func createCopy(dir, name string) (*os.File, error) {
	local, err := filepath.Localize(toUTF8(name))
	if err != nil {
		return nil, fmt.Errorf("%q can't be the name of a file on this computer: want another name", name)
	}
	target := filepath.Join(dir, local)
	if err := os.MkdirAll(filepath.Dir(target), 0o777); err != nil {
		return nil, err
	}
	file, err := os.OpenFile(target, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if errors.Is(err, fs.ErrExist) { // some file systems ignore case
		return nil, fmt.Errorf("%s has the name of another file on this computer: want only one of them", name)
	}
	return file, err
}
