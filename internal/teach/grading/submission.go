package grading

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing/fstest"

	"seedbed.example/internal/teach/course"
)

// submissionsIn returns the names of all submissions. A file of any type is one, so that no student is left out unseen.
func submissionsIn(dir string) (names []string, err error) {
	const want = "want a directory that has a directory, a zip file or a source file for each student"
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("%w: %s", err, want)
	}
	for _, e := range entries {
		if e.Name()[0] != '.' && e.Name() != "__MACOSX" {
			names = append(names, e.Name())
		}
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("%s is empty: %s", dir, want)
	}
	return names, nil
}

// openSubmission returns the files of a directory or a zip file, or a single file.
func openSubmission(file string) (fs.FS, error) {
	info, err := os.Stat(file)
	switch {
	case err != nil:
		return nil, err
	case info.IsDir():
		// Learning platforms put each upload into a directory of its own.
		inside, _ := submissionsIn(file)
		if len(inside) == 1 && isZip(inside[0]) {
			return openSubmission(filepath.Join(file, inside[0]))
		}
		return os.DirFS(file), nil
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%s is neither a file nor a directory", file)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if isZip(file) {
		return openZip(data)
	}
	// Its own name is that of a student, and the go command would ignore one such as ana_js.go.
	return fstest.MapFS{"main" + filepath.Ext(file): {Data: data}}, nil
}

func openZip(data []byte) (fs.FS, error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, err
	}
	// Tools of Windows write backslashes and old encodings. Package zip lists such names, but can't open them.
	for _, file := range archive.File {
		file.Name = strings.ToValidUTF8(strings.ReplaceAll(file.Name, `\`, "/"), "_")
	}
	return archive, nil
}

func isZip(name string) bool { return strings.EqualFold(filepath.Ext(name), ".zip") }

// code is the directory of a submission that has the solution.
type code struct {
	files fs.FS
	dir   string
}

var errNoCode = errors.New("no code of the exercise")

// findCode returns the directory with code that has the name of the exercise, or else any with code. Of several it takes
// the topmost, and it never guesses between equals.
func findCode(files fs.FS, e Exercise) (code, error) {
	var dirs []string
	err := fs.WalkDir(files, ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || file == ".":
			return err
		case entry.IsDir() && entry.Name() != e.name() && hasNoSolution(file):
			return fs.SkipDir
		case entry.Type().IsRegular() && !slices.Contains(dirs, path.Dir(file)) && e.isCode(files, file):
			dirs = append(dirs, path.Dir(file))
		}
		return nil
	})
	if err != nil {
		return code{}, err
	}
	if len(dirs) == 0 {
		return code{}, fmt.Errorf("%w: want the files of %s in a zip file, or in a directory not called solution",
			errNoCode, e.name())
	}
	named := slices.DeleteFunc(slices.Clone(dirs), func(dir string) bool { return path.Base(dir) != e.name() })
	if len(named) > 0 {
		dirs = named
	}
	depth := func(dir string) int { return strings.Count(path.Join("top", dir), "/") }
	slices.SortStableFunc(dirs, func(a, b string) int { return depth(a) - depth(b) })
	if len(dirs) > 1 && depth(dirs[0]) == depth(dirs[1]) {
		return code{}, fmt.Errorf("both %s and %s have code of the exercise: remove one", dirs[0], dirs[1])
	}
	return code{files, dirs[0]}, nil
}

// hasNoSolution reports whether a directory is that of a tool, a library or some exercise of the course.
func hasNoSolution(dir string) bool {
	name := path.Base(dir)
	lesson, _ := course.Find(name)
	challenge, isChallenge := course.FindChallenge(name)
	ofAnExercise := lesson.ID == name || isChallenge && challenge.Name() == name
	// A student who works in Seedbed's clone or archive may hand in all of it, with the bundled solutions.
	bundled := strings.HasSuffix(dir, "internal/teach")
	return ofAnExercise || bundled || course.IsGenerated(name) ||
		slices.Contains([]string{"testdata", "vendor", "node_modules"}, name)
}
