package miniatures

import (
	"errors"
	"io/fs"
	"log"
	"os"
	"strings"
	"sync"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

const (
	savedInPlace Bug = "saved-in-place" // the file is truncated and written again, as in the finding inbucket-empty-index
	unsyncedName Bug = "unsynced-name"  // the directory is not synced after a rename, as in etcd-snapshot-rename
	firstStart   Bug = "first-start"    // a crash during the first start leaves a file without a header, as in bbolt-create
)

// snapshotWorld has a service that saves all its names after each change.
func snapshotWorld(w *sim.World, bug Bug) scenarios.Setup {
	w.Machine("api", func() {
		s := openSnapshot(bug)
		serveNames(s.add, s.list)
	})
	return web.Service{Create: createName, List: listNames}.Setup(w)
}

const (
	snapshotPath   = "/snapshot"
	snapshotHeader = "names, version 1\n"
)

// A snapshot is a file with a header, and then a name on each line.
type snapshot struct {
	bug  Bug
	mu   sync.Mutex
	text string
}

func openSnapshot(bug Bug) *snapshot {
	s := &snapshot{bug: bug, text: snapshotHeader}
	text, err := os.ReadFile(snapshotPath)
	isNew := errors.Is(err, fs.ErrNotExist)
	switch {
	case isNew && bug == firstStart:
		s.saveInPlace()
	case isNew:
		replaceFile(snapshotPath, []byte(s.text))
	case err != nil:
		log.Fatal(err)
	case !strings.HasPrefix(string(text), snapshotHeader):
		log.Fatal("the snapshot has no header")
	default:
		s.text = string(text)
	}
	return s
}

func (s *snapshot) add(name string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.text += name + "\n"
	switch s.bug {
	case savedInPlace:
		s.saveInPlace()
	case unsyncedName:
		exitOn(os.WriteFile(snapshotPath+".new", []byte(s.text), 0o600))
		syncPath(snapshotPath + ".new")
		exitOn(os.Rename(snapshotPath+".new", snapshotPath))
	default:
		replaceFile(snapshotPath, []byte(s.text))
	}
	return nil
}

func (s *snapshot) saveInPlace() {
	exitOn(os.WriteFile(snapshotPath, []byte(s.text), 0o600))
	syncPath(snapshotPath)
	syncPath("/")
}

func (s *snapshot) list() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.text
}
