package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"sync/atomic"

	"seedbed.example/checkers"
)

// sharedByWorkers is what the workers of a hunt with machines tell each other and the report.
type sharedByWorkers struct {
	machines  atomic.Bool            // this process runs worlds with machines
	unstarted atomic.Pointer[string] // why a worker process could not start
	unsent    atomic.Bool            // a run could not be given to a worker process

	unconfirmed atomic.Pointer[string] // a note about a failure in a worker process that could not be repeated
}

func (s *sharedByWorkers) notes() (notes []string) {
	if why := s.unstarted.Load(); why != nil {
		notes = append(notes, "A worker process could not start, so the hunt used fewer cores: "+*why)
	}
	if s.unsent.Load() {
		notes = append(notes, "Runs with machines whose choices the strategy records were made on one core.")
	}
	if note := s.unconfirmed.Load(); note != nil {
		notes = append(notes, *note)
	}
	return notes
}

// notRepeated is the reason for a run that fails in one process and holds in another.
const notRepeated = "the run failed in a worker process, and held when it was repeated: " +
	"it depends on something outside of its world"

// work executes jobs until there are no more. If the scenario has machines, only one worker
// runs it in this process, and the others start theirs.
func (h Hunt) work(ctx context.Context, process *exec.Cmd, jobs <-chan job, outcomes chan<- outcome,
	shared *sharedByWorkers,
) error {
	var elsewhere *remote
	here := process == nil // no matter whether there are machines
	defer func() {
		if elsewhere != nil {
			elsewhere.close()
		}
	}()
	for job := range jobs {
		config := job.config
		config.Guard = config.Guard || job.number-h.From < h.Guarded
		var failedElsewhere *checkers.Violation
		if elsewhere != nil {
			sent := job
			sent.config = config
			o, ok, err := elsewhere.run(h.Scenario.ID, sent)
			switch {
			case ctx.Err() != nil:
				return nil
			case err != nil && elsewhere.answered:
				return err
			case err != nil: // it cannot even start, for example because a port is in use
				shared.unstarted.Store(new(strings.TrimSpace(err.Error())))
				elsewhere, here = nil, true
			case ok && o.Verdict == checkers.Holds:
				outcomes <- o
				continue
			case !remotable(&config):
				shared.unsent.Store(true)
			}
			if ok && o.Verdict == checkers.Violated {
				failedElsewhere = &o.result().Violations[0]
			}
		}
		result, err := run(ctx, h.Scenario, config, cmp.Or(h.StuckAfter, DefaultStuckAfter))
		var stuck *StuckError
		switch {
		case errors.As(err, &stuck):
			outcomes <- stuckOutcome(job, stuck)
			continue
		case ctx.Err() != nil: // the run may have ended early
			return nil
		case err != nil && stuckWith(ctx): // the stuck run is reported only after all earlier ones
			unknown := summary{Tally: Tally{Runs: 1}, Verdict: checkers.Unknown, Reason: err.Error()}
			if failedElsewhere != nil {
				shared.unconfirmed.CompareAndSwap(nil, new(fmt.Sprintf(
					"Run seed %d alone: it failed in a worker process, and could not be repeated here. %s: %s",
					config.Seed, failedElsewhere.Checker, failedElsewhere.Message)))
			}
			outcomes <- outcome{job: job, summary: unknown}
			continue
		case err != nil:
			return err
		}
		if len(result.Violations) > 0 && result.Violations[0].Guarded() {
			job.config.Guard = true
		}
		if failedElsewhere != nil && result.Verdict == checkers.Holds {
			result.Verdict, result.Reason = checkers.Unknown, notRepeated
		}
		if h.Observe != nil {
			h.Observe(result)
		}
		outcomes <- outcome{job: job, summary: summaryOf(result), violations: result.Violations, places: result.Places}
		if !here && elsewhere == nil && result.World.HasMachines() {
			if here = !shared.machines.Swap(true); here {
				continue
			}
			if elsewhere, err = startRemote(process); err != nil {
				if ctx.Err() != nil { // the hunt has ended
					return nil
				}
				return err
			}
		}
	}
	return nil
}
