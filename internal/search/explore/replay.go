package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A Replay is the result of running a repro again.
type Replay struct {
	// Result is the run. Its verdict is unknown if it held without having tested what the repro describes.
	Result        *scenarios.Result
	SameTrace     bool // the trace hash is that of the repro: it is exactly the same run
	SameViolation bool // the run has the expected violation, or none if none is expected
	OtherVersions bool // the run has machines, whose programs were built with other versions of Go or of modules

	Stale   bool   // the run held, but that says nothing about the saved failure, so its verdict is unknown
	Renewal string // how [Repro.Renew] came to a run that fails again; "" if Result is the run of the file
	Nearby  int    // number of runs near that of the file that [Repro.Renew] has tried

	oldDisk []string // see [Repro.oldDiskStates]
}

// Replay runs the repro again, with a structured trace if record is set. It
// returns an error if the run is not possible, for example because the scenario
// does not have a parameter or the planted mistake.
func (r *Repro) Replay(ctx context.Context, scenario *scenarios.Scenario, record bool) (*Replay, error) {
	config := r.Config()
	config.Record, config.Decisions = record, new(choice.Recorder)
	result, err := Run(ctx, scenario, config)
	if err != nil {
		return r.replayRefused(ctx, scenario, record, err)
	}
	result.Config.Decisions = nil
	replay := r.compare(result)
	if result.Verdict != checkers.Holds {
		return replay, nil
	}
	missed := result.NotInjected()
	if len(missed) > 0 && (replay.SameTrace || r.drawsItsPlan(ctx, scenario)) { // then the saved run missed some too
		missed = nil
	}
	if why := r.whyStale(replay, missed, config.Decisions.Decisions()); why != "" {
		result.Verdict, result.Reason = checkers.Unknown, why
		replay.Stale, replay.SameViolation = true, false
	}
	return replay, nil
}

// replayRefused returns a stale replay if the scenario has refused the run only because of the name of a point or an
// alternative that it no longer declares. Otherwise it returns refusal.
func (r *Repro) replayRefused(ctx context.Context, s *scenarios.Scenario, record bool, refusal error) (*Replay, error) {
	config := r.Config()
	config.Record, config.Plan = record, withoutNames(config.Plan)
	if stuck := (*StuckError)(nil); errors.As(refusal, &stuck) || len(config.Plan) == len(r.Plan) ||
		s.Check(r.Config()) != nil {
		return nil, refusal
	}
	result, err := Run(ctx, s, config)
	if err != nil {
		return nil, refusal
	}
	if result.Verdict == checkers.Violated {
		return r.compare(result), nil
	}
	result.Verdict, result.Reason = checkers.Unknown, noLongerApply+"\n  "+refusal.Error()
	replay := r.compare(result)
	replay.Stale = true
	return replay, nil
}

// withoutNames returns a plan without the faults that name a point or an alternative of the code.
func withoutNames(plan faults.Plan) faults.Plan {
	return slices.DeleteFunc(slices.Clone(plan), func(e faults.Entry) bool {
		point, _ := e.Fault.(faults.Point)
		_, buggify := e.Fault.(faults.Buggify)
		return buggify || point.Passes != ""
	})
}

const noLongerApply = "faults or choices of the saved run no longer apply"

// compare compares a run with the saved one.
func (r *Repro) compare(result *scenarios.Result) *Replay {
	now := currentVersions(result)
	return &Replay{
		Result: result, SameTrace: result.Hash == r.TraceHash,
		SameViolation: r.matches(result.Verdict, result.Violations),
		OtherVersions: now.Modules != "" && (now.Go != r.Versions.Go || now.Modules != r.Versions.Modules) ||
			!now.samePrograms(r.Versions),
		oldDisk: r.oldDiskStates(result.World.HasMachines()),
	}
}

// matches reports whether a run ended as the repro expects.
func (r *Repro) matches(verdict checkers.Verdict, violations []checkers.Violation) bool {
	if r.Violation == nil {
		return verdict == checkers.Holds
	}
	return slices.ContainsFunc(violations, func(v checkers.Violation) bool {
		return v.SameKind(r.Violation)
	})
}

// drawsItsPlan reports whether the plan is the one that the scenario draws from the seed today, as in a run that was
// not shrunk. Such a plan has only names that exist, and some of its faults had no effect in the saved run either.
func (r *Repro) drawsItsPlan(ctx context.Context, s *scenarios.Scenario) bool {
	config := r.Config()
	config.Plan = nil
	drawn, err := Run(ctx, s, config)
	return err == nil && slices.Equal(texts(drawn.Plan), texts(r.Plan))
}

// whyStale returns why a replay that holds has not tested what the repro describes, or "". The run has missed
// these faults, and made these choices.
func (r *Repro) whyStale(replay *Replay, missed faults.Plan, made []choice.Decision) string {
	details := list("not injected: ", texts(missed)) + list("not used: ", lostChoices(replay.Result, made))
	switch {
	case r.Violation != nil && r.Mistake != "":
		return fmt.Sprintf("mistake %s is still planted, but the saved run no longer triggers it", r.Mistake) + details
	case r.Violation != nil && r.Violation.Kind == "calls C code" && !hasCgo():
		return "the saved run called C code, and this binary was built without cgo"
	case details != "":
		return noLongerApply + details
	default:
		return ""
	}
}

// lostChoices returns the keys of the overrides that no longer apply to a run.
//
// A fix changes what a run does after its faults, so it often leaves overrides unused: data that is synced now can't
// be torn, and a message that is no longer sent can't be slow. If there are faults, an override is therefore lost only
// if the run has nothing that it could be about. Without faults, the overrides are all that made the run fail.
func lostChoices(r *scenarios.Result, made []choice.Decision) (lost []string) {
	for _, o := range r.UnusedOverrides() {
		applies := false
		switch _, kind, _ := strings.Cut(o.Subject, " "); {
		case len(r.Plan) == 0:
		case strings.HasPrefix(o.Domain, "disk "), o.Domain == "machine pause":
			applies = true
		case isNetwork(o.Domain):
			applies = r.World.HasSent(kind)
		default:
			applies = slices.ContainsFunc(made, func(d choice.Decision) bool {
				return d.Domain == o.Domain && d.Subject == o.Subject
			})
		}
		if !applies {
			lost = append(lost, o.Key.String())
		}
	}
	return lost
}

// Fixed reports whether the expected violation is gone: the faults of the file have occurred, and the run holds.
func (r *Replay) Fixed() bool { return r.Result.Verdict == checkers.Holds && !r.SameViolation }

// Conclusion says what is known about the saved failure if the replay has no violation. It begins with "fixed" or
// "unknown".
func (r *Replay) Conclusion() string {
	if r.Result.Verdict == checkers.Unknown {
		return "unknown: " + r.Result.Reason + r.aboutOldDisk("\n  ")
	}
	text := "fixed: its faults occurred, and the run holds"
	if len(r.Result.Plan) == 0 {
		text = "fixed: it needed no faults, and the run holds"
	}
	if r.Nearby > 0 {
		text += fmt.Sprintf(". None of %d runs near it has the violation either", r.Nearby)
	}
	if r.OtherVersions {
		text += ". Its machines have other versions of Go or of modules than the file names, " +
			"and may run in another order"
	}
	return text + r.aboutOldDisk(". ")
}

// aboutOldDisk returns a separator and why the saved failure may be gone without a fix, or "".
func (r *Replay) aboutOldDisk(separator string) string {
	if len(r.oldDisk) == 0 {
		return ""
	}
	return separator + "If the code is unchanged, the failure rested on a state that ext4 can't have: the file was " +
		"saved with an earlier model of the disk, which could " + strings.Join(r.oldDisk, ", and could ")
}

// list returns a line for each of the first items.
func list(what string, items []string) string {
	const shown = 10
	text := ""
	for _, item := range items[:min(shown, len(items))] {
		text += "\n  " + what + item
	}
	if more := len(items) - shown; more > 0 {
		text += fmt.Sprintf("\n  %s%d more", what, more)
	}
	return text
}
