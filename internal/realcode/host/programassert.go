//go:build linux && (amd64 || arm64)

package host

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strings"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/assertion"
)

// listenForAssertions serves the file to which the program writes its assertions. The command may be nil.
func (p *linuxProgram) listenForAssertions(c *Command) {
	path := assertion.Path
	if c != nil {
		for _, setting := range c.Env {
			if value, ok := strings.CutPrefix(setting, assertion.Variable+"="); ok {
				path = value
			}
		}
	}
	if path != "" {
		p.kernel.Listen(path, p.readAssertion)
	}
}

// connectSDK is called in the first goroutine of a machine. It does for the machine's copy of the SDK what the initialization
// of the SDK does in a program.
func (p *inProcess) connectSDK() {
	if p.host.sdk.listener == nil {
		return
	}
	assertion.Rearm()
	//seedbed:allow the file and the variable are those of the machine
	file, _ := os.OpenFile(os.Getenv(assertion.Variable), os.O_WRONLY, 0) // nil if the command turns assertions off
	assertion.Redirect(file)
}

func (p *linuxProgram) readAssertion(line []byte) {
	w := p.host
	a, event, err := assertion.Parse(line)
	switch {
	case err != nil:
		p.violateOnce(checkname.Assertion, "malformed", fmt.Sprintf("%s has written a malformed line to $%s: %v\n  %.1000q",
			p.Name, assertion.Variable, err, bytes.TrimSpace(line)))
	case event != "":
		p.Log("%s", event)
	case a == nil:
	case a.Kind == assertion.Sometimes:
		w.Sometimes(a.Message, a.Reached && a.Holds)
	default:
		if checked := a.Message + " is checked"; !a.Reached && a.Required || w.HasSituation(checked) {
			w.Sometimes(checked, a.Reached)
		}
		if a.Reached {
			w.CountAssertion(a.Message)
		}
		if a.Reached && !a.Holds {
			p.failAssertion(a)
		}
	}
}

// failAssertion reports an assertion that has failed. Programs assert that their disk works, for the same reason for
// which they panic when it does not. Any other assertion is a check of the test. Corrupt data can lead to any error, but a
// disk that has only returned errors does not explain one with other words.
func (p *linuxProgram) failAssertion(a *assertion.Assertion) {
	disk := p.diskFaults()
	if a.AboutError() && (disk.Corrupt || disk.Failed && !a.AboutOtherError()) {
		p.Log("the assertion %q has failed, which the faults of the disk excuse", a.Message)
		p.excuse(evidence.ExcusedAssertions, "a failed assertion", a.Brief(), disk)
		p.rearmAssertions(a)
		return
	}
	checker, how := checkname.Always, "does not hold"
	if a.Kind == assertion.Unreachable {
		checker, how = checkname.Never, "happened"
	}
	where := fmt.Sprintf("%s (node %v)", p.Name, p.ID())
	if a.Place != "" {
		where += ", " + a.Place
	}
	p.violateOnce(checker, a.Message, fmt.Sprintf("%q %s at %s%s", a.Message, how, where, a.Details()))
}

// rearmAssertions makes the program report the next failure of an assertion that was excused, which may be a real one.
func (p *linuxProgram) rearmAssertions(excused *assertion.Assertion) {
	binary, ok := p.program.(*inChild)
	if !ok {
		if p.host.sdk.listener != nil { // otherwise other code has written the line
			assertion.Rearm()
		}
		return
	}
	//seedbed:allow it only changes the memory of the child
	if err := binary.life.RearmAssertions(); err != nil {
		p.host.Unsupported("assertions",
			"the faults of the disk excuse that %q has failed at %s, but a later failure would go unseen: %v",
			excused.Message, p.Name, err)
	}
}

// violateOnce reports a violation, unless the program has done so earlier in its turn.
func (p *linuxProgram) violateOnce(checker checkname.Name, kind, message string) {
	w := p.host
	if !slices.ContainsFunc(w.Violations(), func(v engine.Violation) bool { return checkname.Is(v.Checker, checker) && v.Kind == kind }) {
		w.Violate(checker, kind, "%s", message)
	}
}
