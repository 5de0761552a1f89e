package replayer

import (
	"context"
	"slices"

	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim/choice"
)

// Some stored files have the mode "zero", in which the code's own random numbers are 0 too. Correct code may fail in such a
// run, only because its IDs or its timeouts are equal. The reader of a file can't replace the zeros, since many real failures
// need the timing that those give. It takes runs to tell the two apart.

const onlyZerosFail = "its run fails while all the code's random numbers are 0, and no run near it fails with other numbers, " +
	"so the failure may need equal IDs or timeouts: remove the file, and run its seed again"

// withRandomNumbers returns the saved run with random numbers in place of its zeros. It returns r itself if the replay has
// drawn none, or if an injected bug explains the failure.
func (r savedRun) withRandomNumbers(replay *Replay) savedRun {
	if r.Choices != (choice.Mode{Benign: true}) || !replay.drewOwn || r.Mistake != "" {
		return r
	}
	random := *r.Repro
	random.Choices = choice.Calm(r.Seed).Mode()
	if r.Listed != nil {
		random.Listed = new(*r.Listed)
		random.Listed.List = withoutRandomDraws(r.Listed.List)
	}
	return savedRun{&random}
}

// withoutRandomDraws returns steps that get new random numbers when they are taken.
func withoutRandomDraws(list []steplist.Step) []steplist.Step {
	isRandom := func(d steplist.Draw) bool { return d.Domain == ofRandom }
	list = slices.Clone(list)
	for i := range list {
		list[i].Draws = slices.DeleteFunc(slices.Clone(list[i].Draws), isRandom)
	}
	return list
}

// confirm makes the verdict of a failure with zeros unknown, unless this run or one near it fails too.
func (r savedRun) confirm(ctx context.Context, how Options, withZeros *Replay) (*Replay, error) {
	how.Record, how.hasFailed = false, true
	random, err := Renew(ctx, r.Repro, how)
	if err != nil {
		return nil, err
	}
	if !random.fails() {
		withZeros.Result.SetUnknown(reason.New(reason.Stale, onlyZerosFail))
		withZeros.Result.Violations = nil
		withZeros.Stale, withZeros.SameViolation = true, false
	}
	return withZeros, nil
}

// failsNearZeros reports whether a run fails that is near the saved one, and keeps its zeros. The times of the faults fit those
// timeouts and no others, so such runs follow a change of timing best. But only a run with random numbers can fail the test.
func (r savedRun) failsNearZeros(ctx context.Context, how Options, held *Replay) (bool, error) {
	how.For = 0
	s := r.newSearch(how, held)
	err := s.run(ctx, []savedRun{r})
	return s.found != nil, err
}
