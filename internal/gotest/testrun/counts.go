package testrun

import (
	"bytes"
	"fmt"
	"os/exec"

	"seedbed.example/internal/base/prose"
)

// Counts are the numbers of tests in a search.
type Counts struct {
	Passed, Failed, LeftOut int
	Leaking                 int // of those that have passed, in every order
	Subtests                int // of those that have passed, which skip themselves
}

// Add adds those of another package.
func (c *Counts) Add(other Counts) {
	c.Passed, c.Failed, c.LeftOut = c.Passed+other.Passed, c.Failed+other.Failed, c.LeftOut+other.LeftOut
	c.Leaking, c.Subtests = c.Leaking+other.Leaking, c.Subtests+other.Subtests
}

// String returns the summary of a search.
func (c Counts) String() string {
	text := fmt.Sprintf("%s: %d without a failure, %d with one, %d not searched.",
		prose.LargeCount(c.Passed+c.Failed+c.LeftOut, "test"), c.Passed, c.Failed, c.LeftOut)
	if c.Subtests > 0 {
		text += fmt.Sprintf(" %s skipped.", prose.LargeCount(c.Subtests, "subtest"))
	}
	if c.Leaking > 0 {
		text += fmt.Sprintf(" %s with a leak in every order.", prose.LargeCount(c.Leaking, "test"))
	}
	return text
}

const counter = "seedbed-counts-packages"

// CountFlags make go test only print the commands that it would run.
var CountFlags = []string{"-n", "-exec=" + counter}

// CountPackages returns how many packages with tests such a command has. If it fails, so will the real one.
func CountPackages(cmd *exec.Cmd) int {
	output, _ := cmd.CombinedOutput()
	return bytes.Count(output, []byte(counter+" "))
}
