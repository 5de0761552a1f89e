package replayer

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/origin"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
)

// A Replay is the result of running a repro again.
type Replay struct {
	// Result is the run. Its verdict is unknown if it held without having tested what the repro describes.
	Result        *runner.Result
	SameTrace     bool // the trace hash is that of the repro: it is exactly the same run
	SameViolation bool // the run has the expected violation, or none if none is expected
	ListFails     bool // the list of steps of the file has the violation too
	OtherVersions bool // the run has machines, whose programs were built with other versions of Go or of modules

	OtherFiles []string // of native programs, that differ from those that the repro names

	savedPostgres string // the version that the repro names, or ""

	Stale   bool   // the run held, but that says nothing about the saved failure, so its verdict is unknown
	Renewal string // how [Renew] came to a run that fails again; "" if Result is the run of the file
	Nearby  int    // number of runs near that of the file that [Renew] has tried

	// IsOtherBug says that the saved violation is gone, and that Result is a run near it which another checker fails.
	IsOtherBug bool

	// AboutList is a sentence without its period, if the list of steps of the file no longer runs as it was saved.
	AboutList string

	// Outworn is a sentence without its period, if most steps of the file apply in no way to today's code.
	Outworn string

	searched searched
	void     string         // why the saved run says nothing about the code, although it may fail; or ""
	drewOwn  bool           // the code has drawn random numbers in the run of the plan
	older    bool           // the file has the format of an older release
	foreign  *origin.Origin // see [savedRun.foreignOrigin]
}

// A savedRun is a repro that is being replayed.
type savedRun struct{ *store.Repro }

// Exact runs the repro again, with a structured trace if record is set. It
// returns an error if the run is not possible, for example because the scenario
// does not have a parameter or the planted mistake.
func Exact(ctx context.Context, repro *store.Repro, scenario *runner.Scenario, record bool) (*Replay, error) {
	if err := CheckDomains(ctx, repro, scenario); err != nil {
		return nil, err
	}
	r := savedRun{repro}
	if r.Listed == nil {
		return r.replayPlan(ctx, scenario, record)
	}
	return r.replayBoth(ctx, scenario, record)
}

func (r savedRun) replayPlan(ctx context.Context, scenario *runner.Scenario, record bool) (*Replay, error) {
	config := r.Config()
	config.Record, config.Decisions = record, new(choicelog.Recorder)
	result, err := executor.Run(ctx, scenario, config)
	if err != nil {
		return r.replayRefused(ctx, scenario, record, err)
	}
	result.Config.Decisions = nil
	replay := r.compare(result)
	replay.drewOwn = slices.ContainsFunc(config.Decisions.Decisions(), func(d choicelog.Decision) bool { return d.Own })
	if result.Verdict != checkers.Holds {
		return replay, nil
	}
	missed := result.NotInjected()
	if len(missed) > 0 && (replay.SameTrace || r.drawsItsPlan(ctx, scenario)) { // then the saved run missed some too
		missed = nil
	}
	if r.looksUnshrunk() { // likewise, but a name in its plan may be gone
		missed = slices.DeleteFunc(missed, lacksNames)
	}
	if why := r.whyStale(replay, missed, config.Decisions.Decisions()); why != "" {
		result.SetUnknown(reason.New(reason.Stale, why))
		replay.Stale, replay.SameViolation = true, false
	}
	return replay, nil
}

// replayRefused returns a stale replay if the scenario has refused the run only because of the name of a point, an
// alternative or an action that it no longer declares. Otherwise it returns refusal.
func (r savedRun) replayRefused(ctx context.Context, s *runner.Scenario, record bool, refusal error) (*Replay, error) {
	config := r.Config()
	config.Record, config.Plan = record, withoutNames(config.Plan)
	if stuck := (*executor.StuckError)(nil); errors.As(refusal, &stuck) || len(config.Plan) == len(r.Plan) ||
		s.Check(r.Config()) != nil {
		return nil, refusal
	}
	result, err := executor.Run(ctx, s, config)
	if err != nil {
		return nil, refusal
	}
	if result.Verdict != checkers.Holds {
		return r.compare(result), nil
	}
	result.SetUnknown(reason.New(reason.Stale, noLongerApply+"\n  "+refusal.Error()))
	replay := r.compare(result)
	replay.Stale = true
	return replay, nil
}

// withoutNames returns a plan without the faults that name a point, an alternative or an action of the code.
func withoutNames(plan faults.Plan) faults.Plan {
	return slices.DeleteFunc(slices.Clone(plan), func(e faults.Entry) bool {
		point, _ := e.Fault.(faults.Point)
		_, buggify := e.Fault.(faults.Buggify)
		_, action := e.Fault.(faults.Action)
		return buggify || action || point.Passes != ""
	})
}

const noLongerApply = "faults or choices of the saved run no longer apply"

// compare compares a run with the saved one.
func (r savedRun) compare(result *runner.Result) *Replay {
	now := store.VersionsOf(result)
	return &Replay{
		Result: result, SameTrace: result.Hash == r.TraceHash,
		SameViolation: r.matches(result.Verdict, result.Violations),
		OtherVersions: now.Modules != "" && (now.Go != r.Versions.Go || now.Modules != r.Versions.Modules) ||
			!now.SamePrograms(r.Versions),
		OtherFiles: now.OtherNativeFiles(r.Versions),
		older:      r.HasOlderFormat(),
		foreign:    r.foreignOrigin(result, now),

		savedPostgres: r.Versions.Postgres,
	}
}

// matches reports whether a run ended as the repro expects.
func (r savedRun) matches(verdict checkers.Verdict, violations []checkers.Violation) bool {
	if r.Violation == nil {
		return verdict == checkers.Holds
	}
	saved := r.Violation
	return slices.ContainsFunc(violations, func(v checkers.Violation) bool {
		return v.SameKind(saved) || v.Checker == saved.Checker && redact.Matches(saved.Kind, v.Kind)
	})
}

// drawsItsPlan reports whether the plan is the one that the scenario draws from the seed today, as in a run that was
// not shrunk. Such a plan has only names that exist, and some of its faults had no effect in the saved run either.
func (r savedRun) drawsItsPlan(ctx context.Context, s *runner.Scenario) bool {
	config := r.Config()
	config.Plan = nil
	drawn, err := executor.Run(ctx, s, config)
	return err == nil && slices.Equal(prose.Texts(drawn.Plan), prose.Texts(r.Plan))
}

// looksUnshrunk reports whether the run is as a search has found it, although its seed may give another plan today.
func (r savedRun) looksUnshrunk() bool {
	const mostAfterShrinking = 12 // faults
	seeded := !r.Choices.Benign && len(r.Overrides) == 0
	return seeded && (len(r.Plan) > mostAfterShrinking || slices.ContainsFunc(r.Plan, runspec.IsReaction))
}

// lacksNames reports whether a fault names nothing in the code, such as a point or a type of message.
func lacksNames(e faults.Entry) bool {
	return len(namesIn(runner.Config{Plan: faults.Plan{e}})) == 0
}

// whyStale returns why a replay that holds has not tested what the repro describes, or "". The run has missed
// these faults, and made these choices.
func (r savedRun) whyStale(replay *Replay, missed faults.Plan, made []choicelog.Decision) string {
	details := prose.List("not injected: ", prose.Texts(missed)) + prose.List("not used: ", lostChoices(replay.Result, made))
	switch {
	case r.Violation != nil && r.Mistake != "":
		return fmt.Sprintf("the bug %s is still injected, but the saved run no longer triggers it", r.Mistake) + details
	case r.lacksCgo():
		return "the saved run called C code, and this binary was built without cgo"
	case r.needsItsPlatform(replay):
		return replay.foreign.NotRepeated(origin.Platform()) + details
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
func lostChoices(r *runner.Result, made []choicelog.Decision) (lost []string) {
	for _, o := range r.UnusedOverrides() {
		applies := false
		switch _, kind, _ := strings.Cut(o.Subject, " "); {
		case len(r.Plan) == 0:
		case strings.HasPrefix(o.Domain, "disk "), o.Domain == "machine pause":
			applies = true
		case runspec.IsNetwork(o.Domain):
			applies = r.World.HasSent(kind)
		default:
			applies = slices.ContainsFunc(made, func(d choicelog.Decision) bool {
				return d.Domain == o.Domain && d.Subject == o.Subject
			})
		}
		if !applies {
			lost = append(lost, o.Key.String())
		}
	}
	return lost
}

// CheckRepeats reports whether the run is the same when it is made again. If not, its difference from the saved one says
// nothing about changes of the code, and so it no longer holds.
func (r *Replay) CheckRepeats(ctx context.Context, scenario *runner.Scenario) bool {
	if r.SameTrace {
		return true
	}
	config := r.Result.Config
	config.Record = false
	again, err := executor.Run(ctx, scenario, config)
	if err != nil || again.Hash == r.Result.Hash {
		return true
	}
	if r.Result.Verdict == checkers.Holds {
		r.Result.SetUnknown(reason.New(reason.NotRepeatable, "the code is not deterministic"))
	}
	return false
}

// Passes reports whether the expected violation is gone: the run holds, and it or a search near it has had the faults
// of the file.
func (r *Replay) Passes() bool { return r.Result.Verdict == checkers.Holds && !r.SameViolation }

// Fixed reports whether the replay passes, and that is due to the code: not to another platform, a new limit or a
// flaw of the file.
func (r *Replay) Fixed() bool { return r.Passes() && r.foreign == nil && !r.SaysLittle() }

// SaysLittle reports whether the replay passes, although the file may no longer guard against its bug.
func (r *Replay) SaysLittle() bool { return r.Passes() && (r.void != "" || r.Outworn != "") }

// Conclusion continues a sentence that begins with the name of the file, if the replay has no violation. It begins with
// "passes" or "can no longer be run".
func (r *Replay) Conclusion() string {
	if r.Result.Verdict == checkers.Unknown {
		return "can no longer be run: " + r.Result.Reason
	}
	sentences := []string{"passes: " + r.searched.String()}
	if r.void != "" {
		sentences = append(sentences, "But "+r.void)
	}
	if r.Outworn != "" {
		sentences = append(sentences, r.Outworn)
	}
	if r.foreign != nil {
		sentences = append(sentences, "Its failure is "+r.foreign.Unconfirmed(origin.Platform()))
	}
	if r.older {
		sentences = append(sentences, "It was saved by an older release, which may have simulated another run")
	}
	if r.OtherVersions {
		sentences = append(sentences, "Its machines have other versions of Go or of modules than the file names, "+
			"and may run in another order")
	}
	return strings.Join(sentences, ". ")
}

// String says which runs have no violation.
func (s searched) String() string {
	var others []string
	if s.guesses > 0 {
		others = append(others, prose.LargeCount(s.guesses, "other way")+" to take its steps")
	}
	if s.nearby > 0 {
		others = append(others, prose.LargeCount(s.nearby, "run")+" near its faults")
	}
	if len(others) == 0 {
		return "its run holds, and no other was tried"
	}
	return "its run holds, and there is no violation in " + strings.Join(others, " or in ")
}

// AboutSoftware says which files of native programs and which PostgreSQL differ from those of the saved run, or returns "".
func (r *Replay) AboutSoftware() string {
	var sentences []string
	if len(r.OtherFiles) > 0 {
		sentences = append(sentences, "These files are not the ones that the saved run had: "+strings.Join(r.OtherFiles, ", ")+".")
	}
	postgres := store.VersionsOf(r.Result).Postgres
	if r.savedPostgres != "" && postgres != "" && postgres != r.savedPostgres {
		sentences = append(sentences, "The saved run had PostgreSQL "+r.savedPostgres+", and this one has "+postgres+".")
	}
	return strings.Join(sentences, " ")
}

// lacksCgo reports whether the saved failure needs C code, which this program does not have.
func (r savedRun) lacksCgo() bool {
	return r.Violation != nil && r.Violation.Kind == "calls C code" && !hasCgo()
}

// hasCgo reports whether this program was built with cgo. The second build for machines has none, so it can have other
// code than the first.
func hasCgo() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "CGO_ENABLED", Value: "1"})
}
