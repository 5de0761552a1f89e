//go:build linux

package outside

import (
	"path/filepath"
	"strings"
	"testing"
)

// lab loses a vote in some orders, and has a log that is turned off.
const lab = `package lab

import (
	"log"
	"sync/atomic"
	"testing"
	"time"
)

const debug = false

func TestElection(t *testing.T) {
	var votes atomic.Int32
	for range 2 {
		go func() {
			seen := votes.Load()
			if debug {
				log.Printf("%d votes so far", seen)
			}
			votes.Store(seen + 1)
			select {}
		}()
	}
	time.Sleep(5 * time.Minute)
	if votes.Load() != 2 {
		t.Error("a vote is lost")
	}
}
`

func searchesLab(t *testing.T, dir, command string) {
	write(t, filepath.Join(dir, "lab_test.go"), lab)
	run(t, dir, "go mod init lab; mkdir tmp; TMPDIR=$PWD/tmp "+command, 1, `TestElection +[1-9]\d* of \d+ .*a vote is lost`)
}

func replaysLab(t *testing.T, dir, command string) {
	searchesLab(t, dir, "seedbed test -seeds 100 -keep-going")
	write(t, filepath.Join(dir, "lab_test.go"), strings.Replace(lab, "debug = false", "debug = true", 1))
	run(t, dir, command, 1, "0 votes so far", "a vote is lost", "schedule: testdata")
}
