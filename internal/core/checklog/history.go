package checklog

import "iter"

// A History has the methods of a history that only checkers and their observers call.
type History interface {
	// SetChecks says where checks are noted from now on. With nil they are not.
	SetChecks(checks *Log)

	// NoteCheck says that a check has examined the history as it is now, so that its run needs evidence from that.
	NoteCheck(c Check)

	// NoteWindows is NoteCheck for objectives.
	NoteWindows(windows []Window)

	// Telling yields the index of each operation whose answer shows the effect of another one. A system that does nothing at
	// all can give every other answer, so these are what a check of the history rests on. Preloaded says that objects may
	// have values before any operation writes them.
	Telling(preloaded bool) iter.Seq[int]

	// Updates reports whether an operation has tried to change an object, and whether one has succeeded.
	Updates() (tried, succeeded bool)
}

// Of returns those methods of a *history.History. It panics for any other type. Package history sets it when it is
// initialized, so that its users see none of them.
var Of func(h any) History
