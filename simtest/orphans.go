package simtest

import (
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/store"
)

// This file finds the saved failures that no test reads, since their test or subtest was renamed.

var orphansChecked sync.Once

// checkOrphans fails the first test that calls it if repro files belong to a test that the package no longer has.
func (p *property) checkOrphans(t testing.TB) {
	t.Helper()
	var dirs []string
	orphansChecked.Do(func() { dirs = orphans(p.test) })
	for _, dir := range dirs {
		t.Errorf("the saved failures in %s are unknown: the package has no test %s. "+
			"If it was renamed, rename the directory too; otherwise remove it", userPath(dir), filepath.Base(dir))
	}
}

// orphans returns the directories with repro files whose name is in no source file of tests. It returns none if the
// test binary runs where its source is not.
func orphans(running string) (dirs []string) {
	sources, _ := filepath.Glob("*_test.go")
	candidates, _ := filepath.Glob(filepath.Join("testdata", "seedbed", "*"))
	if len(sources) == 0 || len(candidates) == 0 {
		return nil
	}
	// The source of the running test may be in an overlay, as the worlds of a lesson are.
	function, _, _ := strings.Cut(running, "/")
	named := map[string]bool{savedDir(function): true}
	version, _ := os.ReadFile(".version")
	if strings.Contains(string(version), `"seedbed-lesson"`) { // a learner runs an own test beside a failure of those worlds
		named[savedDir("TestWorlds")] = true
	}
	name := regexp.MustCompile(`\b(?:Test|Fuzz)[\pL\pN_]*`)
	for _, source := range sources {
		text, err := os.ReadFile(source)
		if err != nil {
			return nil
		}
		for _, test := range name.FindAllString(string(text), -1) {
			named[savedDir(test)] = true
		}
	}
	return slices.DeleteFunc(candidates, func(dir string) bool { return named[dir] || !hasRepros(dir) })
}

func hasRepros(dir string) (found bool) {
	_ = filepath.WalkDir(dir, func(path string, _ fs.DirEntry, _ error) error {
		found = found || isRepro(path)
		return nil
	})
	return found
}

func isRepro(path string) bool {
	return strings.HasSuffix(strings.TrimSuffix(path, ".gz"), store.ReproSuffix)
}

// watchedTests has each running test that has looked for its saved failures, and each test around one. Its value says
// whether the test has looked for its own.
var watchedTests sync.Map // from its address to an *atomic.Bool

// watchSubtests has t and each test around it fail, at its end, if saved failures below its directory belong to no
// subtest. The source does not tell the names of subtests, so they are known only then.
func watchSubtests(t *testing.T) {
	if testing.Short() || executor.Served() != "" { // tables often have fewer rows with -short
		return
	}
	for test := failer(t); parentOf(test) != nil; test = parentOf(test) { // the last one stands for the whole binary
		around, ok := test.(testing.TB)
		if !ok {
			return
		}
		key := reflect.ValueOf(test).UnsafePointer() // as a parent, a test has another type
		value, isWatched := watchedTests.LoadOrStore(key, new(atomic.Bool))
		readsOwn := value.(*atomic.Bool)
		if test == failer(t) {
			readsOwn.Store(true)
		}
		if isWatched {
			continue
		}
		around.Cleanup(func() {
			watchedTests.Delete(key)
			checkUnread(t, around, readsOwn.Load())
		})
	}
}

// checkUnread fails a test for each of its directories that nothing reads. The test has ended, and is t or encloses it.
func checkUnread(t *testing.T, test testing.TB, readsOwn bool) {
	if test.Failed() || test.Skipped() { // it may not have come to all its subtests
		return
	}
	subtests, ok := subtestsOf(t, test.Name())
	if !ok {
		return
	}
	for _, dir := range unreadDirs(test.Name(), subtests, readsOwn) {
		test.Errorf("the saved failures in %s are unknown: no test reads them. If their subtest was renamed, move them to the "+
			"directory of its new name. If it does not always run, start it anyway and call t.Skip in it. Otherwise remove them",
			userPath(dir))
	}
}

// unreadDirs returns the directories of a test that have repro files, apart from those of its subtests, which answer for
// themselves.
func unreadDirs(test string, subtests []string, readsOwn bool) (dirs []string) {
	var claimed []fs.FileInfo // and not names, in which a file system may ignore the case
	for _, subtest := range subtests {
		for _, dir := range savedDirs(subtest) {
			if info, err := os.Stat(dir); err == nil {
				claimed = append(claimed, info)
			}
		}
	}
	isClaimed := func(dir string) bool {
		info, err := os.Stat(dir)
		return err == nil && slices.ContainsFunc(claimed, func(other fs.FileInfo) bool { return os.SameFile(info, other) })
	}
	for _, own := range savedDirs(test) {
		_ = filepath.WalkDir(own, func(path string, entry fs.DirEntry, err error) error {
			dir := filepath.Dir(path)
			switch {
			case err != nil: // most tests have no directory
			case entry.IsDir() && isClaimed(path):
				return fs.SkipDir
			case isRepro(path) && (dir != own || !readsOwn) && !slices.Contains(dirs, dir):
				dirs = append(dirs, dir)
			}
			return nil
		})
	}
	return dirs
}
