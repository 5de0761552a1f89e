package overlay

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"

	"seedbed.example/internal/base/prose"
)

// progressInterval is the time between two lines of progress. A build from a warm cache prints none.
const progressInterval = 5 * time.Second

// ShowProgress prints how many packages a go command has compiled for what, until stop is called. Call it after
// setting cmd.Env, and before starting cmd.
//
// The go command reports no progress for tests, but it keeps each package that it compiles in its work directory.
func (t *Toolchain) ShowProgress(cmd *exec.Cmd, out io.Writer, what string) (stop func()) {
	work, err := os.MkdirTemp(t.temporary, "sb")
	if err != nil { // the go command will say what is wrong with that directory
		return func() {}
	}
	cmd.Env = append(cmd.Env, "GOTMPDIR="+work)
	ticker, done := time.NewTicker(progressInterval), make(chan struct{})
	var reporting sync.WaitGroup
	reporting.Go(func() { reportProgress(work, out, what, ticker.C, done) })
	return func() {
		ticker.Stop()
		close(done)
		reporting.Wait()
		os.RemoveAll(work)
	}
}

func reportProgress(work string, out io.Writer, what string, ticks <-chan time.Time, done <-chan struct{}) {
	const few = 5 // packages, which any change of a test compiles
	for reported := few; ; {
		select {
		case <-done:
			return
		case <-ticks:
		}
		entries, _ := os.ReadDir(work)
		compiled := 0
		for _, entry := range entries {
			compiled += countPackages(filepath.Join(work, entry.Name()))
		}
		if compiled > reported {
			reported = compiled
			fmt.Fprintf(out, "seedbed: building %s: %s compiled\n", what, prose.Count(compiled, "package"))
		}
	}
}

// countPackages counts the compiled packages in the work directory of one go command.
func countPackages(work string) (n int) {
	actions, _ := os.ReadDir(work)
	for _, action := range actions {
		if _, err := os.Stat(filepath.Join(work, action.Name(), "_pkg_.a")); err == nil {
			n++
		}
	}
	return n
}
