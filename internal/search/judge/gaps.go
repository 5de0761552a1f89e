package judge

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
)

// NeverHeld returns the situations that nodes asked about with Sometimes and
// that never occurred. The hunt has not tested them.
func (t *Tally) NeverHeld() []string {
	var names []string
	for _, s := range t.Situations {
		if s.Held == 0 {
			names = append(names, s.Name)
		}
	}
	return names
}

// NeverCalled reports whether no run has called Sometimes with a name, and the world has not said that this may be so.
func (f *Facts) NeverCalled(situation string) bool {
	isCalled := slices.ContainsFunc(f.Covered.Situations, func(s engine.Situation) bool { return s.Name == situation })
	optional := evidence.Request{Field: evidence.Optional, Name: strconv.Quote(situation)}
	return !isCalled && !slices.Contains(f.Basis.Evidence.Unused(), optional)
}

// MostlyLate returns how many faults there were, if more than half of them began when all
// clients had finished, and so tested little.
func (t *Tally) MostlyLate() (faults uint64, ok bool) {
	for _, kind := range sorted.Keys(t.Injected) {
		faults += uint64(t.Injected[kind])
	}
	return faults, 2*t.Late > faults
}

// NeverInjected returns the kinds of fault that were never injected, although at least
// this many runs could have drawn them. The hunt has not tested them.
func (t *Tally) NeverInjected(runs int) []string {
	var kinds []string
	for _, kind := range sorted.Keys(t.Injected) {
		if t.Injected[kind] == 0 && t.Missed[kind] >= runs {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// The numbers of runs after which it is no longer bad luck if something has not happened.
const (
	CoverageRuns = 100 // for a situation or a kind of fault
	survivalRuns = 10  // for any operation to succeed under faults
)

// A gap is something that the runs were meant to test, and have not.
type gap struct {
	text    string
	advice  string
	certain bool // there were enough runs for it to make the verdict unknown
}

func (f *Facts) gaps() []gap {
	t, b := &f.Covered, &f.Basis
	enough := t.Runs >= CoverageRuns
	var all []gap
	if b.Tried > 0 && b.Survived == 0 && f.Plan == nil { // a given plan may stop the system on purpose
		all = append(all, gap{
			"no operation succeeded before the faults had ended",
			"If the servers need that long to start, make Setup.Span longer" + b.errorHint(),
			f.Runs >= survivalRuns,
		})
	}
	if b.Evidence.Unanswered() { // never certain, since a test may look at its servers directly
		all = append(all, gap{text: "no server has ever sent anything to a client"})
	}
	for _, request := range b.Evidence.Unused() {
		g, essential := essentialGap(request)
		if essential && !f.General {
			g.certain = t.Runs > 0 // a single run that a user has asked for covers nothing
			all = append(all, g)
		}
	}
	for _, item := range b.Evidence.Items {
		if item.Ending() != "" && item.Count == 0 {
			all = append(all, f.durabilityGap(item.Ending()))
		}
	}
	for _, situation := range t.NeverHeld() {
		all = append(all, situationGap(situation, t.Runs))
	}
	faults, late := t.MostlyLate()
	if late {
		all = append(all, gap{
			fmt.Sprintf("%d of %d faults began when all clients had finished, and tested little", t.Late, faults),
			"Let clients do more, or make Setup.Span shorter",
			enough,
		})
	}
	for _, kind := range t.NeverInjected(CoverageRuns) {
		all = append(all, gap{
			fmt.Sprintf("no %s fault occurred in %d runs, although the profile may draw it or Setup.With has it",
				kind, t.Missed[kind]),
			"Make Setup.Span longer, or choose another profile as Setup.Faults",
			enough,
		})
	}
	return all
}

// essentialGap returns the gap for a request that no run has used, if the test does not do what it says without that. For
// other requests, see [Facts.Unused].
func essentialGap(request evidence.Request) (g gap, essential bool) {
	switch request.Field {
	case evidence.SetupCheck:
		g.text = "nothing has judged the answers that the clients got"
		g.advice = `Give the Setup a Check, such as scenarios.Linearizable(w, "register"), or assert something with Always`
	case evidence.MadeCheck:
		g.text = "the test has made a check with " + request.Name + ", and nothing has called it"
		g.advice = "Make it the Check of the Setup, or call it and look at its result. If it is not wanted, don't make it, or give the Setup another Check"
	case evidence.MessageKind:
		g.text = "no message of the kind " + request.Name + " was sent, although the test names it"
		g.advice = "See whether that is the name of its type, without the package; or let clients do more, or run more seeds"
	}
	return g, g.text != ""
}

// Unchecked returns a reason if the runs have left out a check of the test altogether. It is for a script or a benchmark, which
// need not show as much as a search.
func (f *Facts) Unchecked() reason.Reason {
	examined := &f.Basis.Evidence
	if len(examined.Flaws) > 0 {
		return reason.New(reason.Untested, strings.Join(examined.Flaws, "\n"))
	}
	for _, request := range examined.Unused() {
		if request.Field == evidence.MadeCheck && !f.General {
			g, _ := essentialGap(request)
			return reason.New(reason.Untested, g.text+". "+g.advice)
		}
	}
	return reason.Reason{}
}

// durabilityGap is for a service of which no thing was put to the test by the ending that it promises to survive.
func (f *Facts) durabilityGap(ending string) gap {
	examined := &f.Basis.Evidence
	g := gap{
		text:   fmt.Sprintf("no thing was acknowledged before a %s and read after it, so durability was not shown", ending),
		advice: "Run more seeds",
		// A single run that a user has asked for covers nothing, and a test may leave out those faults on purpose.
		certain: f.Covered.Runs > 0 && examined.Count(evidence.MayEnd) > 0,
	}
	switch {
	case f.Basis.Ignored > 0 && f.Covered.Injected[ending] > 0: // the test knows that these runs fail
		g.certain = false
	case examined.Count(evidence.ExcusedChanges) > 0:
		g.advice += ", or see why changes were excused: SavesWithin may be too long for Setup.Span"
	case f.Covered.Injected[ending] == 0 && len(examined.Omissions) > 0:
		g.advice = "No " + ending + " has occurred in " + prose.Count(f.Runs, "run")
	}
	g.advice += f.Basis.omissionHint()
	return g
}

func situationGap(situation string, runs uint64) gap {
	g := gap{
		fmt.Sprintf("Sometimes(%q) was never true in %s", situation, prose.Count(runs, "run")),
		"Let clients do more, choose a harsher fault profile or a longer Setup.Span; or remove the call. " +
			"If only other worlds can reach it, pass its name to World.Optional",
		runs >= CoverageRuns,
	}
	if machine, ok := evidence.MachineOf(situation); ok {
		g.text = fmt.Sprintf("%s never stayed up in %s", machine, prose.Count(runs, "run"))
		g.advice = fmt.Sprintf("If the program of %s keeps exiting, it may lack a peer that has ended: "+
			"see its output in the trace of a seed. If that is intended, list it in Setup.MayExit", machine)
	}
	return g
}

// uncovered returns a reason with all gaps that are certain.
func (f *Facts) uncovered() reason.Reason {
	var lines []string
	for _, g := range f.gaps() {
		if g.certain && !f.General {
			lines = append(lines, g.text+". "+g.advice)
		}
	}
	if len(lines) == 0 {
		return reason.Reason{}
	}
	return reason.New(reason.Untested, strings.Join(lines, "\n  "))
}

// Settled reports whether the runs hold, and have no gap that further runs could make certain.
func (f *Facts) Settled() bool {
	verdict, _ := f.Verdict()
	return verdict == checkers.Holds && len(f.gaps()) == 0
}

// NotTested returns what the runs have left out without a change of their verdict.
func (f *Facts) NotTested() []string {
	all := slices.Concat(f.Basis.Evidence.Omissions, f.Basis.Evidence.ExcusedByDisks())
	// A system that draws its timeouts may have long ones in a few runs.
	short := f.Basis.Evidence.ShortSpan
	if short.Runs > f.Runs/2 {
		all = append(all, short.String())
	}
	late := f.Basis.Evidence.LateWork
	if late.IsOutOfReach() {
		all = append(all, late.String())
	}
	all = append(all, f.Unused()...)
	for _, name := range f.Basis.Evidence.NeverTaken() {
		all = append(all, "the fault "+name+", which the code offers. No run has injected it; the profiles mix, swarm and "+
			"chaos do, unless Setup.Without has buggify")
	}
	for _, g := range f.gaps() {
		if !g.certain || f.General {
			all = append(all, g.text)
		}
	}
	return all
}
