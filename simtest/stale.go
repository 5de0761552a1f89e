package simtest

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

// staleFiles are the saved failures of a test, each with the message that it no longer applies, or "" if it does. A
// test can call Run with several worlds, and a file does not say which one saved it. So it is unknown only at the end
// of the test, if it applied to none.
type staleFiles struct {
	mutex    sync.Mutex
	messages map[string]string
}

// staleByTest has the staleFiles of each running test.
var staleByTest sync.Map

func staleFilesOf(t *testing.T) *staleFiles {
	value, known := staleByTest.LoadOrStore(t, &staleFiles{messages: make(map[string]string)})
	files := value.(*staleFiles)
	if !known {
		t.Cleanup(func() {
			staleByTest.Delete(t)
			for _, file := range slices.Sorted(maps.Keys(files.messages)) {
				if message := files.messages[file]; message != "" {
					t.Error(message)
				}
			}
		})
	}
	return files
}

func (s *staleFiles) note(file, message string) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if _, noted := s.messages[file]; !noted || message == "" {
		s.messages[file] = message
	}
}

func staleMessage(file, conclusion string) string {
	return fmt.Sprintf("%s %s\nIf you have fixed its bug, remove the file: rm %s",
		userPath(file), readable(conclusion), quote(userPath(file)))
}

var orphansChecked sync.Once

// checkOrphans fails the first test that calls it if repro files belong to a test that the package no longer has.
func checkOrphans(t testing.TB) {
	t.Helper()
	var dirs []string
	orphansChecked.Do(func() { dirs = orphans() })
	for _, dir := range dirs {
		t.Errorf("the saved failures in %s are unknown: the package has no test %s. "+
			"If it was renamed, rename the directory too; otherwise remove it", userPath(dir), filepath.Base(dir))
	}
}

// orphans returns the directories with repro files whose name is in no source file of tests. It returns none if the
// test binary runs where its source is not.
func orphans() (dirs []string) {
	sources, _ := filepath.Glob("*_test.go")
	candidates, _ := filepath.Glob(filepath.Join("testdata", "seedbed", "*"))
	if len(sources) == 0 || len(candidates) == 0 {
		return nil
	}
	named := make(map[string]bool)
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
		found = found || strings.HasSuffix(strings.TrimSuffix(path, ".gz"), ".repro.json")
		return nil
	})
	return found
}
