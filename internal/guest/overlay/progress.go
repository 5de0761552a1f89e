package overlay

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"time"

	"seedbed.example/internal/base/prose"
)

// progressInterval is the time between two lines of progress. A build from a warm cache prints none.
const progressInterval = 5 * time.Second

// WaitWithProgress waits for a go command that has been started, and prints how many packages it has compiled for what.
//
// The go command reports no progress for tests, but it keeps each package that it compiles in its work directory.
func WaitWithProgress(cmd *exec.Cmd, out io.Writer, what string) error {
	ticker, done := time.NewTicker(progressInterval), make(chan struct{})
	defer ticker.Stop()
	var reporting sync.WaitGroup
	defer reporting.Wait()
	defer close(done)
	compiled := func() int { return countPackages(workDirectory(cmd.Process.Pid)) }
	reporting.Go(func() { reportProgress(compiled, out, what, ticker.C, done) })
	return cmd.Wait()
}

func reportProgress(compiled func() int, out io.Writer, what string, ticks <-chan time.Time, done <-chan struct{}) {
	const few = 5 // packages, which any change of a test compiles
	for reported := few; ; {
		select {
		case <-done:
			return
		case <-ticks:
		}
		if n := compiled(); n > reported {
			reported = n
			fmt.Fprintf(out, "seedbed: building %s: %s compiled\n", what, prose.Count(n, "package"))
		}
	}
}

// workDirectory returns that of a go command, which the arguments of its tools name. It is "" if none is running.
func workDirectory(process int) string {
	inWork := regexp.MustCompile(`\x00(/[^\x00]*/go-build\d+)/b\d+/`)
	tasks := fmt.Sprintf("/proc/%d/task/", process)
	threads, _ := os.ReadDir(tasks)
	for _, thread := range threads {
		children, _ := os.ReadFile(tasks + thread.Name() + "/children")
		for _, child := range strings.Fields(string(children)) {
			arguments, _ := os.ReadFile("/proc/" + child + "/cmdline")
			if found := inWork.FindSubmatch(arguments); found != nil {
				return string(found[1])
			}
		}
	}
	return ""
}

// countPackages counts the compiled packages in the work directory of a go command.
func countPackages(work string) (n int) {
	actions, _ := os.ReadDir(work)
	for _, action := range actions {
		if _, err := os.Stat(work + "/" + action.Name() + "/_pkg_.a"); err == nil {
			n++
		}
	}
	return n
}
