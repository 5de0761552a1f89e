package simtest

import (
	"fmt"
	"maps"
	"slices"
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

// misfitMessage is the message for a file whose run the world has refused.
func misfitMessage(file string, refusal error) string {
	return staleMessage(file, "can no longer be run: it does not fit the world: "+withKnownNames(refusal).Error())
}
