package simtest

import (
	"fmt"
	"testing"

	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/search/explore"
)

// noReplay is the consequence of two runs that differ.
const noReplay = "so neither a seed nor a saved failure is sure to give the same run again"

// noteMismatch says that a run which has held was another one when it was repeated. The test fails unless that has
// held too.
func (p *property) noteMismatch(t testing.TB, m *explore.Mismatch) {
	t.Helper()
	if m == nil {
		return
	}
	p.noteNondeterminism(t, fmt.Sprintf("two runs of seed %d differ", m.Seed), m.RealCode)
	held := fmt.Sprintf("seed %d has held at first, and ", m.Seed)
	switch {
	case m.Violation != nil:
		p.failWith(t, held+"failed when it was repeated: "+headline(*m.Violation))
	case m.Unknown != "":
		p.failWith(t, held+"was unknown when it was repeated: "+readable(m.Unknown))
	case m.Err != nil:
		p.failWith(t, held+"had no verdict when it was repeated: "+readable(m.Err.Error()))
	}
}

// noteNondeterminism says what has shown that the code is not deterministic, and where to look for the cause.
func (p *property) noteNondeterminism(t testing.TB, sign string, realCode bool) {
	t.Helper()
	p.note(t, "not deterministic: "+sign+", "+noReplay)
	command := shell.Current().WithVariables([]string{doctorVariable + "=10"}, testCommand(p.test))
	advice := "To see where the runs begin to differ: " + command
	if !realCode { // which seedbed vet does not examine
		advice = "seedbed vet finds most causes. " + advice
	}
	p.note(t, advice)
}
