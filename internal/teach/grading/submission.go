package grading

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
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

// code is the directory of a submission that has the solution.
type code struct {
	files  *tree
	dir    string
	single bool      // the submission is one file, whose name is made up
	zip    io.Closer // nil unless it is in a zip file
}

func (c code) close() {
	if c.zip != nil {
		c.zip.Close()
	}
}

// openCode finds the code in a submission, which is a directory, a zip file or a single file. The caller closes it.
func openCode(file string, e Exercise, l limits) (code, error) {
	info, err := os.Stat(file)
	switch {
	case err != nil:
		return code{}, fmt.Errorf("%w: want a file or directory that can be read, or a link to one", err)
	case info.IsDir():
		return openDirectory(file, e, l)
	case !info.Mode().IsRegular():
		return code{}, fmt.Errorf("%s is neither a file nor a directory", file)
	case isZip(file):
		return openZipFile(file, e, l)
	case isArchive(file):
		return code{}, notUnpacked(info.Name())
	}
	return openSingle(file, info.Size(), e, l)
}

func openDirectory(dir string, e Exercise, l limits) (code, error) {
	files := newTree(directory(dir), l)
	found, err := findCode(files, e)
	// Learning platforms put each upload into a directory of its own, sometimes beside the student's comments.
	if errors.Is(err, errNotUnpacked) && len(files.archives) == 1 && isZip(files.archives[0]) {
		return openZipFile(filepath.Join(dir, files.archives[0]), e, l)
	}
	return found, err
}

func openZipFile(name string, e Exercise, l limits) (code, error) {
	file, err := os.Open(name)
	if err != nil {
		return code{}, err
	}
	found, err := findCodeInZip(file, e, l)
	if err != nil {
		file.Close()
		return code{}, err
	}
	found.zip = file
	return found, nil
}

func findCodeInZip(file *os.File, e Exercise, l limits) (code, error) {
	info, err := file.Stat()
	if err != nil {
		return code{}, err
	}
	files, err := openZip(file, info.Size(), l)
	if err != nil {
		return code{}, fmt.Errorf("%s: %w", info.Name(), err)
	}
	return findCode(newTree(files, l), e)
}

// singleName is that of a file that is a whole submission, without its extension. Its own name is that of a student, and
// the go command would ignore one such as ana_js.go.
const singleName = "main"

func openSingle(file string, size int64, e Exercise, l limits) (code, error) {
	name := singleName + filepath.Ext(file)
	if !isSource(name) {
		return code{}, noCode(e)
	}
	if size > l.code {
		return code{}, tooLarge(filepath.Base(file), size, 0, l.code, "of code")
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return code{}, err
	}
	found, err := findCode(newTree(fstest.MapFS{name: {Data: text}}, l), e)
	found.single = true
	return found, err
}

var (
	errNoCode      = errors.New("no code of the exercise")
	errNotUnpacked = errors.New("is an archive that is not unpacked")
)

func noCode(e Exercise) error {
	return fmt.Errorf("%w: want the files of %s in a zip file, or in a directory not called solution", errNoCode, e.name())
}

func notUnpacked(name string) error {
	return fmt.Errorf("%s %w: want the code in a directory, or directly in one zip file", name, errNotUnpacked)
}

func notFollowed(link string) error {
	return fmt.Errorf("%s is a link, which is not followed: want the files themselves", link)
}

// findCode returns the directory with code that has the name of the exercise, or else any with code. Of several it takes
// the topmost, and it never guesses between equals.
func findCode(files *tree, e Exercise) (code, error) {
	hasCode := make(map[string]bool)
	ofOtherPackage := "" // the first Go file
	err := fs.WalkDir(files, ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || file == ".":
			return err
		case entry.IsDir() && entry.Name() != e.name() && hasNoSolution(file):
			return fs.SkipDir
		case entry.Name()[0] == '.': // such as the ._ files of macOS, and the locks of editors
		case entry.Type() == fs.ModeSymlink:
			files.links = append(files.links, file)
		case !entry.Type().IsRegular():
		case isArchive(file):
			files.archives = append(files.archives, file)
		case !hasCode[path.Dir(file)] && e.isCode(files, file):
			hasCode[path.Dir(file)] = true
		case ofOtherPackage == "" && isGoCode(file):
			ofOtherPackage = file
		}
		return nil
	})
	dirs := slices.Sorted(maps.Keys(hasCode))
	switch {
	case err != nil:
		return code{}, err
	case len(dirs) > 0:
	case len(files.archives) > 1:
		return code{}, fmt.Errorf("both %s and %s are archives: want the code in a directory, or in one zip file",
			files.archives[0], files.archives[1])
	case len(files.archives) > 0:
		return code{}, notUnpacked(files.archives[0])
	case len(files.links) > 0:
		return code{}, notFollowed(files.links[0])
	case ofOtherPackage != "":
		return code{}, fmt.Errorf("%s is in another package: want package %s", ofOtherPackage, e.goPackage())
	default:
		return code{}, noCode(e)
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
	return code{files: files, dir: dirs[0]}, nil
}

// linkInCode returns a link that takes the place of a source file, or "".
func (c code) linkInCode() string {
	for _, link := range c.files.links {
		inside := c.dir == "." || strings.HasPrefix(link, c.dir+"/")
		if inside && isSource(link) {
			return link
		}
	}
	return ""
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
