package schedules

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A leftover is a goroutine that is still there some time after its test has ended.
type leftover struct {
	start     string // identifies the go statement
	lost      bool   // nothing can wake it any more
	idle      bool   // it waits for work, at the top of a loop
	pool      bool   // and it has had work, or has colleagues
	stoppable bool   // and only what it waits for can end its loop
	signature string // how it waits: see [Schedule]
}

// An ending is what a run has left.
type ending struct {
	seed       uint64
	draw       draw
	cut        bool     // its goroutines were stopped early, and might have started others
	starts     []string // the go statements that have run
	goroutines []leftover
}

// lacks reports whether the run shows that a leak can be avoided. An idle worker is avoided only if it is told to stop:
// a pool that starts its workers on demand may need none, and one with too many may let some go.
func (e *ending) lacks(leak leftover) bool {
	if leak.idle && !leak.stoppable {
		return false
	}
	if !slices.Contains(e.starts, leak.start) {
		return !leak.idle && !e.cut
	}
	return !slices.ContainsFunc(e.goroutines, func(g leftover) bool {
		return g.start == leak.start && (leak.idle || !g.idle)
	})
}

// leftovers are the different endings of the runs of a test.
type leftovers struct {
	endings []*ending
	known   map[string]bool
	judged  int // endings
}

// add reads the notes of a process. Those of its first run alone are enough if all had the same choices.
func (l *leftovers) add(r *result, sources *sources, firstOnly bool) {
	for _, e := range readEndings(r, sources) {
		if key := fmt.Sprint(e.cut, e.starts, e.goroutines); !l.known[key] {
			if l.known == nil {
				l.known = make(map[string]bool)
			}
			l.known[key], l.endings = true, append(l.endings, e)
		}
		if firstOnly {
			break
		}
	}
}

// always reports whether each run has left a goroutine from the same go statement.
func (l *leftovers) always(g leftover) bool {
	return !slices.ContainsFunc(l.endings, func(e *ending) bool {
		return !slices.ContainsFunc(e.goroutines, func(other leftover) bool { return other.start == g.start })
	})
}

func readEndings(r *result, sources *sources) (endings []*ending) {
	for _, note := range r.notes {
		switch {
		case note[0] == "left" && len(note) >= 3:
			seed, _ := strconv.ParseUint(note[1], 10, 64)
			starts := slices.Sorted(slices.Values(note[3:]))
			endings = append(endings, &ending{seed: seed, draw: r.draw, cut: note[2] == "true", starts: starts})
		case note[0] == "goroutine" && len(note) >= 7 && len(endings) > 0:
			e := endings[len(endings)-1]
			wait, busy, stack := note[2], note[4] == "true", note[7:]
			g := leftover{start: note[1], lost: note[3] == "true", signature: note[6]}
			if !busy && slices.Contains([]string{"receive", "select", "cond", "send", "lock"}, wait) {
				g.idle, g.stoppable = sources.idles(wait, stack)
			}
			g.pool = g.idle && (note[5] == "true" || len(stack) == 0)
			for i := range e.goroutines {
				if other := &e.goroutines[i]; g.idle && other.idle &&
					(other.start == g.start || other.signature == g.signature) {
					other.pool, g.pool = true, true
				}
			}
			e.goroutines = append(e.goroutines, g)
		}
	}
	return endings
}

// judgeLeftovers holds a leak against the test if only some orders cause it, or if any leak counts.
func (t *testSearch) judgeLeftovers(ctx context.Context) error {
	if !t.looksForLeaks() {
		return nil
	}
	l := &t.left
	known := l.judged
	l.judged = len(l.endings)
	for i, e := range l.endings {
		for _, leak := range e.goroutines {
			if !leak.lost {
				continue
			}
			others := l.endings
			if i < known {
				others = others[known:]
			}
			var without *ending
			if j := slices.IndexFunc(others, func(other *ending) bool { return other.lacks(leak) }); j >= 0 {
				without = others[j]
			}
			if !t.nested && (without != nil || t.Leaks && !leak.idle) {
				return t.confirmLeak(ctx, e, leak, without)
			}
		}
	}
	return nil
}

// confirmLeak repeats a run with a leak, and one without it if there is one, each in a new process.
func (t *testSearch) confirmLeak(ctx context.Context, with *ending, leak leftover, without *ending) error {
	failed, err := t.leaking(ctx, with, leak)
	if err != nil {
		return err
	}
	confirmed := failed.testFailed()
	if confirmed && without != nil {
		clean, err := t.attempt(ctx, t.request(without.seed, without.draw))
		if err != nil {
			return err
		}
		endings := readEndings(clean, &t.sources)
		confirmed = len(endings) > 0 && endings[0].lacks(leak)
	}
	switch {
	case confirmed:
		return t.holdLeak(ctx, failed)
	case t.apart:
		t.leakDoubt = fmt.Sprintf("it leaked a goroutine with seed %d, but what it leaves depends on more than the "+
			"order", with.seed)
	default: // earlier runs have made the difference
		t.runs.Add(-int64(t.Runs))
		t.apart, t.Runs, t.left = true, 0, leftovers{}
	}
	return nil
}

// leaking repeats a run so that it fails if it has a leak.
func (t *testSearch) leaking(ctx context.Context, e *ending, leak leftover) (*result, error) {
	r := t.request(e.seed, e.draw)
	r.keep, r.schedule.leak = mostEvents, leak.signature
	return t.attempt(ctx, r)
}

// concludeLeaks reports a leak that every order has. Whether a worker is part of a pool may show only in some orders.
func (t *testSearch) concludeLeaks(ctx context.Context) error {
	pools := make(map[string]bool)
	for _, e := range t.left.endings {
		for _, g := range e.goroutines {
			pools[g.start] = pools[g.start] || g.pool
		}
	}
	for _, e := range t.left.endings {
		i := slices.IndexFunc(e.goroutines, func(g leftover) bool {
			return g.lost && !(g.idle && (pools[g.start] || !t.left.always(g)))
		})
		if i < 0 {
			continue
		}
		if t.nested { // the bubbles that are left out might have ended it
			if t.Leaks {
				t.LeftOut = "it leaks a goroutine"
			}
			break
		}
		if !t.Leaks {
			t.constant = &constantLeak{e, e.goroutines[i]}
			break
		}
		failed, err := t.leaking(ctx, e, e.goroutines[i])
		if err != nil || !strings.Contains(failed.output, leakMessage) {
			return err
		}
		return t.holdLeak(ctx, failed)
	}
	return nil
}

// A constantLeak is one that every order has, in one of the runs.
type constantLeak struct {
	*ending
	leftover
}

// noteLeaks sets the reports of such leaks. Each costs a run, so tests whose goroutines wait at the same places share one.
func noteLeaks(ctx context.Context, searches []*testSearch) error {
	reports := make(map[string]string)
	for _, t := range searches {
		if t.constant == nil || t.Failure != nil {
			continue
		}
		for _, g := range t.constant.goroutines {
			if g.lost && !slices.Contains(t.LeakPlaces, g.signature) {
				t.LeakPlaces = append(t.LeakPlaces, g.signature)
			}
		}
		slices.Sort(t.LeakPlaces)
		places := strings.Join(t.LeakPlaces, "\n")
		if reports[places] == "" {
			failed, err := t.leaking(ctx, t.constant.ending, t.constant.leftover)
			if err == errOver {
				return nil
			}
			if err != nil {
				return err
			}
			_, report, _ := strings.Cut(failed.output, leakMessage)
			_, report, _ = strings.Cut(report, "\n")
			report, _, _ = strings.Cut(report, "\nFAIL\n")
			reports[places] = strings.Trim(tidy(report), "\n")
		}
		t.Leak = reports[places]
	}
	return nil
}

// ignoreLeaks is the setting with which a test binary neither looks for leaks nor repeats their saved schedules.
const ignoreLeaks = "SEEDBED_INTERNAL_IGNORE_LEAKS=yes"

// looksForLeaks reports whether a leak could still change the result. Tests that run together were checked alone.
func (t *testSearch) looksForLeaks() bool {
	return !t.together() && t.Failure == nil && t.leak == nil && t.leakDoubt == ""
}

// A heldLeak fails its test at the end of the search, unless that finds another failure. Many leaks are harmless.
type heldLeak struct {
	search testSearch // as it was then
	run    *result
	draft  *Failure
}

// holdLeak saves a recorded run that fails for a leak.
func (t *testSearch) holdLeak(ctx context.Context, failed *result) error {
	if failed.kind() != Leak {
		return t.explain(ctx, failed)
	}
	draft, err := t.draft(ctx, failed)
	if err != nil {
		return err
	}
	draft.Runs = max(1, min(t.Runs, failed.Seed-t.From+1))
	t.leak = &heldLeak{*t, failed, draft}
	t.announce(draft)
	return nil
}

// reportLeaks settles the tests whose only failure is a leak.
func (s *Search) reportLeaks(ctx context.Context, searches []*testSearch) error {
	seen := make(map[string]bool)
	for _, t := range searches {
		if t.Failure == nil && t.LeftOut == "" {
			t.LeftOut = t.leakDoubt
		}
		if t.Failure != nil || t.leak == nil {
			continue
		}
		budget := leakBudget
		if seen[t.leak.draft.Leak] {
			budget = sameLeakBudget
		}
		seen[t.leak.draft.Leak] = true
		err := t.leak.search.refine(ctx, t.leak.run, t.leak.draft, budget)
		if err == errOver {
			t.LeftOut = endedByFailFast
		} else if err != nil && ctx.Err() == nil {
			return err
		}
		s.settle(t.Test)
	}
	return ctx.Err()
}
