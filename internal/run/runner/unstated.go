package runner

import (
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
)

// Unstated has the claims about which a test has said nothing, and on which the verdict of one of its runs may rest.
type Unstated struct {
	Core     int           // the number of servers that count for [Setup.Core], if the run has stalled without some of them
	Lifetime time.Duration // that data has had at least, if it has vanished without faults
	Survives bool          // a ready workload takes it that data survives a loss of power
}

// Unstated returns those of a run that no test has driven.
func (r *Result) Unstated() Unstated {
	run, _ := runOf(r.World)
	open := Unstated{Lifetime: run.lackingLifetime, Survives: run.setup.ready.AssumesSurvival}
	hasStalled := r.Verdict == checkers.Violated && checkname.Is(r.Violations[0].Checker, checkname.Liveness)
	if hasStalled && run.claims.Core == 0 && run.setup.Groups == nil && !run.claims.RestDown && run.injector.HasLastingFaults() {
		_, counted := run.cluster.dependencies()
		open.Core = len(counted)
	}
	return open
}
