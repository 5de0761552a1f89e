package cli

import (
	"os"
	"path/filepath"
	"slices"
	"time"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/teach/course"
)

// lessonsName is that of the directory in which learners have their code.
const lessonsName = "lessons"

// A lessonsDir is the directory with the lessons and challenges of a learner. It need not exist yet.
type lessonsDir struct {
	path    string
	current string // the lesson or challenge in which the command runs, or ""
}

// findLessons returns the directory lessons below the current one, unless the command runs somewhere inside of one.
func findLessons() lessonsDir {
	below := lessonsDir{path: lessonsName}
	here, err := os.Getwd()
	if err != nil || isLessonsDir(below.path) {
		return below
	}
	// A link may lead into the lessons, and then only the real path has them. If a lesson is itself a link to another
	// place, only the path of the shell has them.
	resolved, err := filepath.EvalSymlinks(here)
	if err != nil {
		resolved = here
	}
	for _, start := range []string{resolved, here} {
		if found, ok := lessonsAround(start); ok {
			return found
		}
	}
	return below
}

// lessonsAround looks for the lessons in an absolute directory and in those above it. The path that it returns is
// absolute too, since after a link ".." means one thing to the system and another one to the go command.
func lessonsAround(dir string) (found lessonsDir, ok bool) {
	child := ""
	for !isLessonsDir(dir) {
		if dir == filepath.Dir(dir) {
			return found, false
		}
		child = filepath.Base(dir)
		dir = filepath.Dir(dir)
	}
	found.path = dir
	if slices.Contains(exerciseDirs(), child) {
		found.current = child
	}
	return found, true
}

// isLessonsDir reports whether a lesson or challenge was started in a directory. Names such as log and disk are common,
// so they count only in a directory with the right name, or with the version that "learn start" writes.
func isLessonsDir(dir string) bool {
	named := filepath.Base(dir) == lessonsName
	goMod, _ := os.ReadFile(filepath.Join(dir, "go.mod"))
	if named && gocmd.ModulePath(goMod) == lessonsName { // even if the learner has removed all lessons to begin again
		return true
	}
	return slices.ContainsFunc(exerciseDirs(), func(name string) bool {
		exercise := filepath.Join(dir, name)
		return course.HasVersion(exercise) || named && course.ProgressIn(exercise) != course.NotStarted
	})
}

// exerciseDirs returns the names of the directories of all lessons and challenges.
func exerciseDirs() (names []string) {
	for _, l := range course.Lessons() {
		names = append(names, l.ID)
	}
	for _, c := range course.Challenges() {
		names = append(names, c.Name())
	}
	return names
}

// of returns the directory of a lesson or challenge.
func (d lessonsDir) of(name string) string { return filepath.Join(d.path, name) }

// implied returns the lesson or challenge that a command without a name means: the one in which it runs, or else the
// one in which a file has changed last. It is "" if none is started.
func (d lessonsDir) implied() (name string) {
	if d.current != "" {
		return d.current
	}
	var latest time.Time
	for _, exercise := range exerciseDirs() {
		entries, _ := os.ReadDir(d.of(exercise)) // most are not started
		for _, entry := range entries {
			info, err := os.Stat(filepath.Join(d.of(exercise), entry.Name()))
			if err == nil && info.ModTime().After(latest) {
				name, latest = exercise, info.ModTime()
			}
		}
	}
	return name
}
