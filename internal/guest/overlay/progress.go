package overlay

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
)

// WaitWithProgress waits for a go command that has been started, and prints how many packages it has compiled for what.
//
// The go command reports no progress for tests, but it keeps each package that it compiles in its work directory.
func WaitWithProgress(cmd *exec.Cmd, out io.Writer, what string) error {
	compiled := func() int { return countPackages(workDirectory(cmd.Process.Pid)) }
	log := progress.Log(func(line string) { fmt.Fprintln(out, line) })
	stop := progress.New(log, progress.LogInterval).Follow(buildStatus(what, compiled))
	defer stop()
	return cmd.Wait()
}

// buildStatus has a status only when more packages have been compiled, so it has none while the tests run.
func buildStatus(what string, compiled func() int) func() progress.Status {
	const few = 5 // packages, which any change of a test compiles
	reported := few
	return func() progress.Status {
		n := compiled()
		if n <= reported {
			return progress.Status{}
		}
		reported = n
		return progress.Textf("seedbed: building %s: %s compiled", what, prose.Count(n, "package"))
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
