package cli

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/gotest/testrun"
	"seedbed.example/internal/teach/course"
)

// findLessonFailure reports whether a repro file is a failure of a started lesson, and returns it with its test. The
// directory of a lesson lacks that test, so [app.addWorlds] must add it.
func findLessonFailure(path, scenario string) (saved savedFailure, ok bool) {
	l, pkg, ok := course.OfScenario(scenario)
	if !ok {
		return saved, false
	}
	file, _ := testrun.FindFile(path)
	if file.Dir != "" {
		file.RestoreNames(scenario)
	} else {
		// A file from elsewhere has no say in which other code is run.
		dir, err := filepath.Abs(findLessons().of(l.ID))
		if err != nil || course.ImportPath(dir) != pkg {
			return saved, false
		}
		file, err = testrun.FileOfTest(dir, path, scenario)
		if err != nil {
			return saved, false
		}
	}
	_, missing := os.Stat(filepath.Join(file.Dir, "worlds_test.go")) // a graded copy has it, and is an ordinary test
	isStarted := course.HasVersion(file.Dir) || isLessonsDir(filepath.Dir(file.Dir))
	ok = missing != nil && isStarted && course.ProgressIn(file.Dir) != course.NotStarted
	return savedFailure{test: &file, lesson: &l}, ok
}

// addWorlds makes the test of a lesson's file run as in a check. It needs a temporary directory for as long as that runs.
func (a *app) addWorlds(l *course.Lesson, file *testrun.File, scratch string) error {
	if err := course.CheckVersion(file.Dir); err != nil {
		return err
	}
	place, err := a.lessonsModule(a.ctx, file.Dir)
	if err != nil {
		return err
	}
	file.Env = []string{audience.Learner}
	if place.Alone {
		file.Env = append(file.Env, "GOWORK=off")
	}
	file.BuildFlags, err = l.BuildFlags(file.Dir, scratch)
	return err
}

// printLessonReplay prints the output of the worlds for a file as a check does. The commands in it would need the worlds.
func (a *app) printLessonReplay(file testrun.File, output string, fails bool) {
	fmt.Fprintln(a.out, course.Readable(output))
	smaller := course.SavedFailure(output, file.Dir)
	if smaller != "" {
		fmt.Fprintln(a.out, "Saved:    ", smaller)
	}
	if fails && (smaller != "" || !file.Request.Temporary) {
		a.printWhatIf(cmp.Or(smaller, file.Path))
	}
}

// printWhatIf prints the command with which a learner changes the run of a repro file.
func (a *app) printWhatIf(repro string) {
	fmt.Fprintf(a.out, "What if:   %s serve %s\n", self(), quote(repro))
}
