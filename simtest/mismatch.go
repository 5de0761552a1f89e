package simtest

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/testverdict"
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
	const doctor = "To see where the runs begin to differ: "
	command := p.commandForDoctor()
	switch {
	case realCode: // which seedbed vet does not examine
		p.note(t, doctor+command)
	case testverdict.Wanted(): // a class waits for its grades, and has the command
		p.note(t, "seedbed vet finds most causes.")
	default:
		p.note(t, suspects(t)+"\n    "+doctor+command)
	}
}

func (p *property) commandForDoctor() string {
	return shell.Current().WithVariables([]string{doctorVariable + "=10"}, testCommand(p.test))
}

// vetted has what seedbed vet says about the package, which is the same for all its tests.
var vetted struct {
	sync.Once
	text string
}

// suspects returns the lines of the package that may make its runs differ.
func suspects(t testing.TB) string {
	vetted.Do(func() {
		ctx := t.Context()
		if deadline := deadlineOf(t); !deadline.IsZero() { // other tests need the rest of the time
			limited, stop := context.WithTimeout(ctx, time.Until(deadline)/3)
			defer stop()
			ctx = limited
		}
		const mostLines = 8
		findings, err := vetPackage(ctx)
		switch {
		case err != nil:
			vetted.text = "seedbed vet finds most causes, but could not be run: " + prose.FirstLines(err.Error(), 2)
		case len(findings) == 0:
			vetted.text = "seedbed vet finds no cause. It does not follow calls through interfaces."
		default:
			vetted.text = "seedbed vet finds:\n        " + prose.Abridge(strings.Join(findings, "\n        "), mostLines)
		}
	})
	return vetted.text
}
