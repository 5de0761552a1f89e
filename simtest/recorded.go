package simtest

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
)

// A recorded run has a trace and, if it fails, the neighbors that its explanation and its page compare it with.
type recorded struct {
	*runner.Result
	neighbors []explain.Neighbor
}

// withNeighbors makes the runs that explain a recorded one.
func (p *property) withNeighbors(t testing.TB, r *runner.Result) recorded {
	ctx, stop := p.contextForReport(t)
	defer stop()
	return recorded{r, triage.Neighbors(ctx, p.scenario, r)}
}

// contextForReport returns a context that ends while the test still has the time to print a report.
func (p *property) contextForReport(t testing.TB) (context.Context, context.CancelFunc) {
	deadline := deadlineOf(t)
	if deadline.IsZero() {
		return context.WithCancel(p.ending.ctx)
	}
	const forReport = time.Second // half of which the watchdog may give a run to stop
	return context.WithDeadline(p.ending.ctx, deadline.Add(-forReport))
}

func (p *property) writePage(ctx context.Context, w io.Writer, r recorded) error {
	return triage.Page(p.scenario, r.Result, r.neighbors...).Write(ctx, w)
}

// exports counts the failures whose disks this process has written.
var exports atomic.Int32

// writeDisks writes the disks of a failing run to the directory that the environment names, and returns the line of the
// report that says so, or "".
func (p *property) writeDisks(t testing.TB, r *runner.Result) string {
	t.Helper()
	dir := os.Getenv(disksVariable)
	if dir == "" {
		return ""
	}
	if r.Config.Source != nil {
		return "\nDisks:     not written, since only rapid can repeat this run"
	}
	earlier := exports.Load()
	if earlier > 0 {
		dir = filepath.Join(dir, fmt.Sprint("failure-", earlier+1))
	}
	if err := triage.WriteDisks(t.Context(), p.scenario, r, dir); err != nil {
		return "\nDisks:     not written: " + readable(err.Error())
	}
	exports.Add(1)
	return "\nDisks:     " + dir
}
