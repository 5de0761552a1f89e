package grading

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"seedbed.example/internal/base/filename"
	"seedbed.example/internal/teach/course"
)

var (
	// noPartOfName matches all but letters and digits of any script, their accents, and the joiners of Persian and Indic words.
	noPartOfName = regexp.MustCompile(`[^\pL\pM\pN_\x{200c}\x{200d}]+`)
	// notInImportPath matches what is left then, and the go command refuses.
	notInImportPath = regexp.MustCompile(`[^\w-]`)
)

// longestDirName leaves room for a number in the 255 bytes that file systems allow.
const longestDirName = 240

// makeDirFor makes the directory for the files of a row, which has the name of its submission without punctuation.
func (c Class) makeDirFor(submission string) (string, error) {
	name := noPartOfName.ReplaceAllString(submission, "-")
	name = strings.ToValidUTF8(name[:min(len(name), longestDirName)], "") // the cut may be inside a character
	name = cmp.Or(strings.Trim(name, "-"), "submission")
	return makeNewDir(filepath.Join(c.Out, filename.Portable(name)))
}

// makeDirForCode returns the directory in which the code of a row is checked, which is usually that of the row. But inside
// a module its name becomes a part of an import path, which must be ASCII.
func (c Class) makeDirForCode(rowDir string) (string, error) {
	_, own := c.Exercise.(ownExercise) // it is built in the teacher's directory
	if own || !notInImportPath.MatchString(filepath.Base(rowDir)) || course.ImportPath(rowDir) == "" {
		return rowDir, nil
	}
	return makeNewDir(filepath.Join(c.Out, "code.of.row")) // the directory of no row has a dot
}

// makeNewDir makes a directory, with a number after its name if that is taken. The file system decides that, since some
// ignore case and the ways to write an accent.
func makeNewDir(base string) (string, error) {
	dir := base
	for n := 2; ; n++ {
		if err := os.Mkdir(dir, 0o777); !errors.Is(err, fs.ErrExist) {
			return dir, err
		}
		dir = fmt.Sprint(base, "-", n)
	}
}
