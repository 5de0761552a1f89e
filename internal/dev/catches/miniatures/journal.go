package miniatures

import (
	"fmt"
	"hash/crc32"
	"os"
	"strings"
	"sync"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

const (
	tornTail   Bug = "torn-tail"   // new records follow a torn one, as in the finding rosedb-wal-torn-write
	shortWrite Bug = "short-write" // new records follow one that a full disk has cut short, as in rosedb-wal-full-disk
	failedRead Bug = "failed-read" // a read that fails counts as one without data, as in pebble-failed-read
	lateSync   Bug = "late-sync"   // a record is acknowledged before it is synced, as with Redis's appendfsync everysec
)

// journalWorld has a service that appends each name to a file.
func journalWorld(w *sim.World, bug Bug) scenarios.Setup {
	w.Machine("api", func() {
		j := openJournal(bug)
		serveNames(j.append, func() string { return strings.Join(j.all(), "\n") })
	})
	return web.Service{Create: createName, List: listNames}.Setup(w)
}

// A journal is a file of records, each on a line with its checksum.
type journal struct {
	bug     Bug
	mu      sync.Mutex
	file    *os.File
	records []string
}

func lineOf(record string) string {
	return fmt.Sprintf("%s %08x\n", record, crc32.ChecksumIEEE([]byte(record)))
}

func openJournal(bug Bug) *journal {
	const path = "/journal"
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	exitOn(err)
	j := &journal{bug: bug, file: file}

	text, err := os.ReadFile(path)
	if bug != failedRead {
		exitOn(err)
	}
	valid := 0
	for line := range strings.Lines(string(text)) {
		record, _, _ := strings.Cut(line, " ")
		if line != lineOf(record) {
			break
		}
		j.records = append(j.records, record)
		valid += len(line)
	}

	if bug != tornTail {
		exitOn(file.Truncate(int64(valid)))
	}
	exitOn(file.Sync()) // after a kill, what was read may be only in the page cache
	syncPath("/")
	return j
}

func (j *journal) append(record string) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	_, err := j.file.WriteString(lineOf(record))
	if err != nil && j.bug == shortWrite {
		return err
	}
	exitOn(err)

	if j.bug == lateSync {
		time.AfterFunc(10*time.Millisecond, func() { exitOn(j.file.Sync()) })
	} else {
		exitOn(j.file.Sync())
	}
	j.records = append(j.records, record)
	return nil
}

// all returns the records so far. Later ones don't change the slice.
func (j *journal) all() []string {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.records
}
