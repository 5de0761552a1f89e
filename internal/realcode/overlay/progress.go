package overlay

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strconv"
	"strings"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
)

// WaitWithProgress waits for a go command that has been started, and prints how many packages it has compiled for what.
func WaitWithProgress(cmd *exec.Cmd, out io.Writer, what string) error {
	log := progress.Log(func(line string) { fmt.Fprintln(out, line) })
	stop := progress.New(log, progress.LogInterval).Follow(BuildStatus(cmd, what))
	defer stop()
	return cmd.Wait()
}

// BuildStatus returns a function that says how many packages a running go command has compiled for what.
//
// The go command reports no progress for tests, but it keeps each package that it compiles in its work directory. That
// can't be chosen with GOTMPDIR here, since tests read the variable, and go test would then cache no result.
func BuildStatus(cmd *exec.Cmd, what string) func() progress.Status {
	tools := toolsInProc
	if runtime.GOOS != "linux" {
		tools = toolsOfPS
	}
	work := ""
	return buildStatus(what, func() int {
		if work == "" {
			work = workDirectory(tools(cmd.Process.Pid))
		}
		return countPackages(work)
	})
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

// inWork matches a file in the work directory of a go command, among the arguments of one of its tools.
var inWork = regexp.MustCompile(` -o (/.*?/go-build\d+)/b\d+/`)

// workDirectory returns the one that the command lines of some tools name, or "".
func workDirectory(tools []string) string {
	for _, line := range tools {
		if found := inWork.FindStringSubmatch(line); found != nil {
			return found[1]
		}
	}
	return ""
}

// toolsInProc returns the command lines of the children of a process. It needs Linux, but no other program.
func toolsInProc(process int) (lines []string) {
	tasks := fmt.Sprintf("/proc/%d/task/", process)
	threads, _ := os.ReadDir(tasks)
	for _, thread := range threads {
		children, _ := os.ReadFile(tasks + thread.Name() + "/children")
		for _, child := range strings.Fields(string(children)) {
			arguments, _ := os.ReadFile("/proc/" + child + "/cmdline")
			lines = append(lines, strings.ReplaceAll(string(arguments), "\x00", " "))
		}
	}
	return lines
}

// toolsOfPS is toolsInProc for macOS.
func toolsOfPS(process int) (lines []string) {
	table, _ := exec.Command("ps", "-A", "-ww", "-o", "ppid=", "-o", "args=").Output() // a build works without progress
	for line := range strings.Lines(string(table)) {
		parent, arguments, _ := strings.Cut(strings.TrimSpace(line), " ")
		if parent == strconv.Itoa(process) {
			lines = append(lines, arguments)
		}
	}
	return lines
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
