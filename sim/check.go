package sim

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim/history"
)

// Always asserts that a property holds now. If ok is false, that is a violation.
func (w *World) Always(property string, ok bool) { w.engine().Always(property, ok) }

// Never asserts that something, such as "two leaders", is not the case now. If bad
// is true, that is a violation.
func (w *World) Never(what string, bad bool) { w.engine().Never(what, bad) }

// Eventually asserts that a property holds at least once in the run. If ok was
// false in all calls for the property, [World.End] reports a violation. It does
// not report properties for which Eventually was never called.
func (w *World) Eventually(property string, ok bool) { w.engine().Eventually(property, ok) }

// End checks the assertions made with [World.Eventually], unless there is a
// violation already. Call it at the end of a run. It reports whether the run
// has no violation.
func (w *World) End() bool { return w.engine().End() }

// Sometimes records whether a state that some run should reach holds now.
func (w *World) Sometimes(situation string, ok bool) { w.engine().Sometimes(situation, ok) }

// Optional names invariants and conditions of [World.Sometimes] that this world may never reach, such as a fast path that
// takes five servers, in a world of three. If no run reaches one, the test lists it as not tested, and its verdict is not
// unknown for that reason. An invariant that a run does reach must still hold. Call Optional when the world is built.
func (w *World) Optional(names ...string) {
	if slices.Contains(names, "") {
		panic(`sim: Optional(""): want the name of an invariant, or of a condition of Sometimes`)
	}
	watch.Examined(w.engine()).MakeOptional(names)
}

// AfterEach calls f after each event of the runs that follow: after each message,
// timer, start and fault. Use it for invariants of the whole cluster, with
// [World.Always] or [World.Never]. A violation stops the run at that event.
func (w *World) AfterEach(f func()) { watch.AfterEach(w.engine(), f) }

// Examined says that a check of the test has examined n more things. What has the words that follow their number:
//
//	w.Examined("paid orders were compared with the ledger", len(paid))
//
// A test that passes prints the sum of all its runs. If that is 0, the check has tested nothing, and the verdict is
// unknown. For a check that may never be reached, also call Examined with 0 when the world is built.
func (w *World) Examined(what string, n int) {
	if what == "" || n < 0 {
		panic(fmt.Sprintf("sim: Examined(%q, %d): want words that say what was examined, and a number from 0", what, n))
	}
	watch.Examined(w.engine()).Count(strconv.Quote(what), what, uint64(n))
}

// History returns the operations that clients have recorded with
// [Process.Invoke].
func (w *World) History() *history.History { return w.engine().History() }

// A Violation is a failure detected during a run.
type Violation struct {
	Checker string        // what detected the violation, such as "always" or "panic"
	Kind    string        // the property, if the checker checks several
	About   string        // the name of what is affected, such as a key, or ""
	Message string        // what is wrong
	At      time.Duration // the virtual time at which the violation was detected
}

// Violate records a violation, which stops the run. Kind is the violated
// property, if the checker checks several.
func (w *World) Violate(checker, kind, format string, args ...any) {
	w.engine().Violate(checkname.Name(checker), kind, format, args...)
}

// ViolateAbout is like [World.Violate], with the name of what the violation is
// about, such as a key. An explanation of the run includes the log messages and
// operations that mention it.
func (w *World) ViolateAbout(name, checker, kind, format string, args ...any) {
	w.engine().ViolateAbout(name, checkname.Name(checker), kind, format, args...)
}

// Violations returns the violations so far, in the order in which they were
// detected.
func (w *World) Violations() []Violation {
	var all []Violation
	for _, v := range w.engine().Violations() {
		all = append(all, Violation(v))
	}
	return all
}
