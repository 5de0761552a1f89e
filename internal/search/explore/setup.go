package explore

import (
	"context"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/internal/search/diagnosis"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
)

// Diagnose runs the first seed of the hunt without any fault, and returns what is wrong with the set-up. It is always
// that seed, so a start that fails only with a later one is a failure like any other.
func (h *Hunt) Diagnose(ctx context.Context) diagnosis.Diagnosis {
	config := h.Config
	config.Seed = h.From
	result, err := h.executor().RunForDiagnosis(ctx, config)
	if err != nil {
		return diagnosis.Diagnosis{} // the runs of the hunt report what concerns them too
	}
	if result.Verdict == checkers.Violated && judge.Known(h.Ignore, result.Violations) {
		return diagnosis.Diagnosis{}
	}
	return diagnosis.Of(result)
}

// BrokenSetup returns the report of a hunt whose set-up does not work, and otherwise nil. It is for a hunt whose runs
// will be made elsewhere.
func (h *Hunt) BrokenSetup(ctx context.Context) *Report {
	report := newReport(*h)
	report.Diagnosis = h.Diagnose(ctx)
	if !report.Diagnosis.Mistake.Exists() {
		return nil
	}
	report.finish(ctx)
	return report
}

// A setupCheck has the set-up of a hunt diagnosed when a run gives cause for that, and at most once.
type setupCheck struct {
	hunt   *Hunt
	report *Report
	pool   *executor.Pool

	wanted bool                 // the hunt is one that a diagnosis may end
	found  *diagnosis.Diagnosis // nil until it has been made
}

func (h *Hunt) newSetupCheck(report *Report) *setupCheck {
	return &setupCheck{hunt: h, report: report, wanted: !h.isPart && h.Sabotage == "" && h.Strategy != "replay"}
}

// startPool returns the pool of the hunt. Its runs hurry until the set-up is known to work.
func (c *setupCheck) startPool(ctx context.Context) *executor.Pool {
	c.pool = c.hunt.executor().Start(ctx)
	if c.wanted {
		c.pool.SetPurpose(surroundings.Screening)
	}
	return c.pool
}

func (c *setupCheck) diagnose(ctx context.Context) diagnosis.Diagnosis {
	if c.found == nil {
		c.found = new(c.hunt.Diagnose(ctx))
	}
	return *c.found
}

// screen returns the outcome that counts for the next run, or nil if the hunt ends before it.
func (c *setupCheck) screen(ctx context.Context, o *executor.Outcome) *executor.Outcome {
	if !c.wanted || o.Err != nil || o.Stuck {
		return o
	}
	if (o.Unstarted || o.Hurried) && len(c.report.Failures) == 0 && c.diagnose(ctx).Mistake.Exists() {
		c.report.Diagnosis = *c.found
		return nil
	}
	// A mistake would show in the first run. But the service has worked, so the failure stands.
	if o.Lacking && c.report.Runs == 0 && !judge.Known(c.hunt.Ignore, o.Violations) && c.diagnose(ctx).Fails {
		c.report.Diagnosis.Hint = c.found.Hint
	}
	if o.Hurried {
		c.pool.SetPurpose(surroundings.Verdict)
		return c.pool.RunOne(o.Config)
	}
	return o
}

// conclude is called at the end of the hunt. If that has tested nothing, it adds what is wrong without faults.
func (c *setupCheck) conclude(ctx context.Context) {
	r := c.report
	if !c.wanted || !c.pool.HadMachines() || r.Stuck {
		return
	}
	verdict, why := r.Facts().Verdict()
	if verdict == checkers.Unknown && why.Kind == reason.Untested {
		r.Diagnosis = c.diagnose(ctx)
	}
}
