package schedules

import (
	"regexp"
	"slices"
	"strings"
)

// This file makes the output of a test binary that was stopped with SIGQUIT read like that of go test -timeout.

var (
	quitHeader = regexp.MustCompile(`(?m)^SIGQUIT: quit\nPC=.*\n`)
	registers  = regexp.MustCompile(`(?m)^(\w+ +0x[0-9a-f]+\n){8,}`)
	addresses  = regexp.MustCompile(`(?m)^(goroutine \d+) gp=.*?( \[)`)
)

// stoppedBecause returns such an output with the reason before its goroutines, and without those that have no call of
// the user's. It reports false if the output has no goroutines.
func (s *Search) stoppedBecause(reason, output string) (string, bool) {
	at := quitHeader.FindStringIndex(output)
	if at == nil {
		return "", false
	}
	paragraphs := strings.SplitAfter(registers.ReplaceAllString(output[at[1]:], ""), "\n\n")
	if slices.ContainsFunc(paragraphs, s.hasCallOfUser) {
		paragraphs = slices.DeleteFunc(paragraphs, func(p string) bool { return call.MatchString(p) && !s.hasCallOfUser(p) })
	}
	goroutines := strings.TrimLeft(strings.Join(paragraphs, ""), "\n")
	return output[:at[0]] + reason + "\n\n" + addresses.ReplaceAllString(goroutines, "$1$2"), true
}

func (s *Search) hasCallOfUser(stack string) bool {
	return slices.ContainsFunc(call.FindAllStringSubmatch(stack, -1), func(c []string) bool { return !s.isStandard(c) })
}
