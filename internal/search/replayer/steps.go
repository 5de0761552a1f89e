package replayer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

// replayBoth makes the two runs of a repro that has a list of steps. That goes first: it is the run of the report, and so
// the one in which a debugger should stop.
//
// A list has few times in it, so it often still fails after a change of timeouts that lets the plan pass. Then its run is
// the result.
func (r savedRun) replayBoth(ctx context.Context, s *runner.Scenario, record bool) (*Replay, error) {
	config := r.Reported()
	config.Record = record
	listed, listErr := executor.Run(ctx, s, config)
	_, stuck := errors.AsType[*executor.StuckError](listErr)
	if listErr != nil && (stuck || ctx.Err() != nil || r.hasOnlyList()) {
		return nil, listErr
	}
	if r.hasOnlyList() {
		return r.compareList(listed), nil
	}

	planned, err := r.replayPlan(ctx, s, record)
	if err != nil {
		return nil, err
	}
	if listErr != nil {
		planned.SameTrace = false
		planned.AboutList = "Its list of steps no longer runs: " + listErr.Error()
		return planned, nil
	}
	replay := r.compareList(listed)
	replay.drewOwn = planned.drewOwn
	planned.SameTrace = planned.SameTrace && replay.SameTrace
	switch {
	case listed.Verdict != checkers.Violated:
		planned.AboutList = replay.AboutList
	case planned.SameViolation && replay.SameViolation:
		planned.Result.Pair(listed)
		planned.ListFails = true
	case replay.SameViolation, planned.held():
		return replay, nil
	}
	return planned, nil
}

// hasOnlyList reports whether the plan of the file says nothing. A file without a violation describes just one run.
func (r savedRun) hasOnlyList() bool { return r.Listed != nil && (r.Listed.Only || r.Violation == nil) }

// compareList is compare for the run of the list.
func (r savedRun) compareList(listed *runner.Result) *Replay {
	replay := r.compare(listed)
	replay.SameTrace = listed.Hash == r.Listed.TraceHash
	if listed.Verdict != checkers.Violated {
		replay.AboutList = Skipped(listed)
	}
	return replay
}

// Skipped says which steps of its list a run has not taken, in a sentence without its period. It returns "" if there are none.
func Skipped(r *runner.Result) string {
	if r.Config.Steps == nil {
		return ""
	}
	all := r.Config.Steps.Steps
	skipped := skippedOf(all, r)
	if len(skipped) == 0 {
		return ""
	}
	first := skipped[0]
	node := fmt.Sprint("node ", first.Node)
	if first.Node <= len(r.World.Servers())+len(r.World.Clients()) {
		node = r.World.Name(sim.NodeID(first.Node))
	}
	what := strings.TrimSpace(string(first.Do) + " " + first.Name)
	return fmt.Sprintf("Its list of steps no longer runs whole: %d of %d are skipped, the first of which is %q at %s",
		len(skipped), len(all), what, node)
}

// skippedOf returns the steps of a list that a run has not taken.
func skippedOf(list []steplist.Step, r *runner.Result) []steplist.Step {
	taken := make(map[int]bool)
	for _, t := range conduct.Of(r.World).Taken() {
		taken[t.ID] = true
	}
	return slices.DeleteFunc(slices.Clone(list), func(s steplist.Step) bool { return taken[s.ID] })
}

// withoutMistake makes a run again without its planted mistake, and also its list of steps. If only that fails, it is
// the result.
func withoutMistake(ctx context.Context, s *runner.Scenario, planted *runner.Result) (*runner.Result, error) {
	config := planted.Config
	config.Mistake, config.Parameters = "", planted.Values
	result, err := executor.Run(ctx, s, config)
	plantedList := planted.Listed()
	if err != nil || plantedList == planted {
		return result, err
	}
	listed, err := withoutMistake(ctx, s, plantedList)
	switch {
	case err != nil:
		return nil, err
	case listed.Verdict == result.Verdict:
		result.Pair(listed)
	case listed.Verdict == checkers.Violated:
		return listed, nil
	}
	return result, nil
}

// OnlyListFails reports whether the list of steps of the file has a failure that its plan has not.
func (r *Replay) OnlyListFails() bool {
	return r.Result.Config.Steps != nil && r.Result.Verdict == checkers.Violated
}
