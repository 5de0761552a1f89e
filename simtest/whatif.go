package simtest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/whatif"
)

// answerPlayground lets the command serve change the run of a file, if that belongs to this world.
func (p *property) answerPlayground(t testing.TB, repro *store.Repro) error {
	replay, err := replayer.Exact(t.Context(), repro, p.scenario, false)
	if err != nil {
		return err
	}
	if !replay.SameViolation && !requested(t).AnyWorld {
		return nil
	}
	reported := p.asList(t, replay.Result.Listed())
	session, err := whatif.Open(t.Context(), p.scenario, repro, reported, p.pathOfChangedRun)
	if err != nil {
		return err
	}
	return session.Serve(t.Context(), os.Stdin, console.Real(os.Stdout))
}

// pathOfChangedRun returns a file among the saved failures of the test.
func (p *property) pathOfChangedRun(r *store.Repro) string {
	name := fmt.Sprintf("holds-%.8s%s", r.TraceHash.String(), store.ReproSuffix)
	if r.Violation != nil {
		name = reproName(r)
	}
	return filepath.Join(packageDir, savedDir(p.test), name)
}
