//go:build linux && (amd64 || arm64) && slow

package linux

import (
	"bufio"
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

var only = flag.String("only", "", "run the tests of the standard library that match, and show their output")

// leastPassing is how many tests of the standard library must pass.
const leastPassing = 1085

const exceptionsFile = "testdata/exceptions.txt"

// A result is what the guest prints for a test.
type result struct{ Outcome, Output string }

// TestStandardLibrary runs Go's own tests with -short, each on a machine.
func TestStandardLibrary(t *testing.T) {
	binary, source, names := buildGuest(t)
	reasons := readExceptions(t)
	pattern, err := regexp.Compile(*only)
	check(t, err)
	names = slices.DeleteFunc(names, func(name string) bool { return !pattern.MatchString(name) })
	counts := make(map[string]int)
	total := len(names)
	names = slices.DeleteFunc(names, func(name string) bool { return strings.HasPrefix(reasons[name], "Not run") })
	for done := 0; done < len(names); {
		for _, r := range runGuest(t, binary, source, names[done:]) {
			name := names[done]
			done++
			counts[r.Outcome]++
			switch excused := reasons[name] != ""; {
			case r.Outcome != "passes" && !excused:
				t.Errorf("%s %s, and is not in %s:\n%.4000s", name, r.Outcome, exceptionsFile, r.Output)
			case r.Outcome == "passes" && excused:
				t.Logf("%s passes, though it is in %s", name, exceptionsFile)
			case *only != "":
				t.Logf("%s %s:\n%.4000s", name, r.Outcome, r.Output)
			}
		}
	}
	t.Logf("%d of %d tests pass, %d skip, %d fail, %d hang, and %d are not run",
		counts["passes"], total, counts["skips"], counts["fails"], counts["hangs"], total-len(names))
	if *only == "" && counts["passes"] < leastPassing {
		t.Errorf("fewer than %d tests pass", leastPassing)
	}
}

// runGuest runs tests in one process. The last result is that of the test that has ended it.
func runGuest(t *testing.T, binary, source string, names []string) (results []result) {
	cmd := exec.CommandContext(t.Context(), binary, append([]string{"-source", source}, names...)...)
	var problems bytes.Buffer
	cmd.Stderr = &problems
	output, err := cmd.StdoutPipe()
	check(t, err)
	check(t, cmd.Start())
	const patience = time.Minute // for a test that spins
	watchdog := time.AfterFunc(patience, func() { cmd.Process.Kill() })
	defer watchdog.Stop()
	lines := bufio.NewReader(output)
	var unfinishedLog string
	for {
		r, err := readResult(lines)
		if err == io.EOF {
			unfinishedLog = r.Output
			break
		}
		check(t, err)
		results = append(results, r)
		watchdog.Reset(patience)
	}
	if err := cmd.Wait(); len(results) == 0 || err != nil && len(results) < len(names) {
		ending := fmt.Sprintf("the process has ended: %v\n%s", err, &problems)
		// The ending comes first, because a failure is printed only up to a limit and the log may be long.
		results = append(results, result{"fails", ending + unfinishedLog})
	}
	return results
}

// readResult reads the result of the next test. The test's log comes before it, since what package testing prints on a
// machine goes to the real standard output. If the output ends before the result, it returns the log with the error.
func readResult(lines *bufio.Reader) (result, error) {
	var testLog strings.Builder
	for {
		line, err := lines.ReadString('\n')
		if err != nil {
			return result{Output: testLog.String() + line}, err
		}
		if !strings.HasPrefix(line, "{") {
			testLog.WriteString(line)
			continue
		}
		var r result
		err = json.Unmarshal([]byte(line), &r)
		r.Output = testLog.String() + r.Output
		return r, err
	}
}

// readExceptions returns the reasons why tests do not pass, by their names.
func readExceptions(t *testing.T) map[string]string {
	text, err := os.ReadFile(exceptionsFile)
	check(t, err)
	reasons, reason := make(map[string]string), ""
	for line := range strings.Lines(string(text)) {
		switch name := strings.TrimSpace(line); {
		case name == "" || name[0] == '#':
		case line[0] == '\t':
			reasons[name] = reason
		default:
			reason = name
		}
	}
	return reasons
}
