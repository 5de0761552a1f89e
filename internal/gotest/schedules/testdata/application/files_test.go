//go:build linux

// Package application has tests that use what those of applications do: files, the time of day, Unix sockets, parallel
// tests and suites. Those whose names begin with TestCorrect must never fail.
package application

import (
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// loseUpdate fails in some orders.
func loseUpdate(t *testing.T) {
	var n atomic.Int32
	var wg sync.WaitGroup
	for range 2 {
		wg.Go(func() { n.Store(n.Load() + 1) })
	}
	wg.Wait()
	if n.Load() != 2 {
		t.Error("an update is lost")
	}
}

func TestReadsEmptiedFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "settings")
	must(t, os.WriteFile(path, []byte("old"), 0o666))
	var wg sync.WaitGroup
	wg.Go(func() { os.WriteFile(path, []byte("new"), 0o666) })
	data, _ := os.ReadFile(path)
	wg.Wait()
	if len(data) == 0 {
		t.Error("the file is empty")
	}
}

func TestWritesDuringCleanup(t *testing.T) {
	go os.WriteFile(filepath.Join(t.TempDir(), "late"), nil, 0o666)
}

func TestCorrectReplacement(t *testing.T) {
	path := filepath.Join(t.TempDir(), "settings")
	must(t, os.WriteFile(path, []byte("old"), 0o666))
	var wg sync.WaitGroup
	wg.Go(func() {
		os.WriteFile(path+".new", []byte("new"), 0o666)
		os.Rename(path+".new", path)
	})
	data, _ := os.ReadFile(path)
	wg.Wait()
	if len(data) != 3 {
		t.Errorf("the file has %q", data)
	}
}

func modified(t *testing.T, path string) time.Time {
	t.Helper()
	info, err := os.Lstat(path)
	must(t, err)
	return info.ModTime()
}

func appendNothing(path string) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = file.Write(nil)
	return err
}

func TestCorrectTimesOfFiles(t *testing.T) {
	dir := t.TempDir()
	path, other := filepath.Join(dir, "a"), filepath.Join(dir, "b")
	for _, step := range []struct {
		name      string
		do        func() error
		file, dir bool // have changed
	}{
		{"create", func() error { return os.WriteFile(path, nil, 0o666) }, true, true},
		{"rewrite", func() error { return os.WriteFile(path, []byte("x"), 0o666) }, true, false},
		{"read", func() error { _, err := os.ReadFile(path); return err }, false, false},
		{"write nothing", func() error { return appendNothing(path) }, false, false},
		{"chmod", func() error { return os.Chmod(path, 0o600) }, false, false},
		{"truncate", func() error { return os.Truncate(path, 9) }, true, false},
		{"link", func() error { return os.Link(path, other) }, false, true},
		{"remove", func() error { return os.Remove(path) }, false, true},
		{"rename", func() error { return os.Rename(other, path) }, false, true},
		{"mkdir", func() error { return os.Mkdir(other+"/", 0o777) }, false, true},
	} {
		time.Sleep(10 * time.Second)
		before := time.Now()
		must(t, step.do())
		time.Sleep(5 * time.Second) // the time is that of the change, and not of the question
		for name, changed := range map[string]bool{path: step.file, dir: step.dir} {
			if name == path && step.name == "remove" {
				continue
			}
			if after := modified(t, name).Sub(before); changed != (after >= 0) || after > time.Second {
				t.Errorf("%s: the time of %s is %v after the call", step.name, filepath.Base(name), after)
			}
		}
	}
	set := time.Date(2001, 2, 3, 4, 5, 6, 7, time.UTC)
	must(t, os.Chtimes(path, set, set))
	must(t, os.Chtimes(path, time.Now(), time.Time{}))
	if got := modified(t, path); !got.Equal(set) {
		t.Errorf("after Chtimes the time is %v", got)
	}
	if binary := modified(t, os.Args[0]); !binary.Before(time.Now()) {
		t.Errorf("the test was built at %v", binary)
	}
}

func TestCorrectFileLock(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lock")
	var holders atomic.Int32
	var wg sync.WaitGroup
	for range 3 {
		wg.Go(func() {
			file, _ := os.Create(path)
			defer file.Close()
			if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX); err != nil || holders.Add(1) != 1 {
				t.Errorf("the lock is not exclusive: %v", err)
			}
			time.Sleep(time.Second)
			holders.Add(-1)
		})
	}
	wg.Wait()
}

func watch(t *testing.T, flags int) (events *os.File, dir string) {
	fd, err := syscall.InotifyInit1(flags)
	must(t, err)
	dir = t.TempDir()
	_, err = syscall.InotifyAddWatch(fd, dir, syscall.IN_CREATE|syscall.IN_ATTRIB)
	must(t, err)
	events = os.NewFile(uintptr(fd), "events")
	t.Cleanup(func() { events.Close() })
	return events, dir
}

func TestCorrectWatcher(t *testing.T) {
	for _, flags := range []int{syscall.IN_NONBLOCK, 0} {
		events, dir := watch(t, flags)
		var wg sync.WaitGroup
		wg.Go(func() {
			time.Sleep(time.Minute)
			os.WriteFile(filepath.Join(dir, "new"), []byte("x"), 0o666)
		})
		n, err := events.Read(make([]byte, 4096))
		if n != syscall.SizeofInotifyEvent+16 { // so the virtual time of the file has caused no event
			t.Errorf("got %d bytes of events, %v", n, err)
		}
		wg.Wait()
	}
}

func TestWatcherReadsTooEarly(t *testing.T) {
	events, dir := watch(t, syscall.IN_NONBLOCK)
	path := filepath.Join(dir, "new")
	var wg sync.WaitGroup
	defer wg.Wait()
	wg.Go(func() { os.WriteFile(path, []byte("x"), 0o666) })
	events.Read(make([]byte, 4096))
	if data, _ := os.ReadFile(path); len(data) == 0 {
		t.Error("nothing is written yet")
	}
}

// The test of the search sets SHARED_DIRECTORY. Two processes must not use it at once.
func TestCorrectUseOfSharedFile(t *testing.T) {
	path := filepath.Join(os.Getenv("SHARED_DIRECTORY"), "only-one")
	must(t, os.Mkdir(path, 0o777))
	var wg sync.WaitGroup
	for range 20 {
		wg.Go(func() { os.Stat(path) })
	}
	wg.Wait()
	must(t, os.Remove(path))
}

func TestLeavesFileIfStopped(t *testing.T) {
	path := filepath.Join(os.Getenv("SHARED_DIRECTORY"), "busy")
	must(t, os.Mkdir(path, 0o777))
	runProgram(t)
	must(t, os.Remove(path))
}
