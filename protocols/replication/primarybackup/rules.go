package primarybackup

// Rules are the decisions on which the safety of the store rests. The rest of
// the package is mechanism. A planted mistake replaces one rule.
type Rules struct {
	// Enough reports whether answers from that many of the view's backups are
	// enough to acknowledge an update.
	// The next view must have a member that has every acknowledged update
	// (Alsberg and Day 1976: two hosts must have an update before the user gets
	// an answer).
	Enough func(mode Mode, backups, answered int) bool

	// WaitForAcknowledgement makes the view service keep a view until its
	// primary has acknowledged it. Before that, new backups may lack
	// acknowledged updates (6.824, lab 2).
	WaitForAcknowledgement bool

	// MayRemove reports whether the next view may keep only some of the
	// members, with the current primary or without it. One of them must have
	// every acknowledged update.
	MayRemove func(mode Mode, members, remaining int, withPrimary bool) bool

	// MustGather reports whether a new primary must ask the backups for entries
	// that it lacks: if updates are acknowledged that only some backups have.
	MustGather func(mode Mode) bool

	// AcceptsView reports whether a replica in view own accepts a message of
	// another view number: of its own view only. Otherwise a replaced primary
	// could still get its updates acknowledged (PacificA: configurations have
	// versions).
	AcceptsView func(message, own uint64) bool

	// LogEndAfterRestart returns the index up to which a restarted replica
	// keeps its log: the last one. Its high watermark can be lower than the
	// entries that it has acknowledged. It truncates its log later, where the
	// log differs from the primary's (KIP-101).
	LogEndAfterRestart func(highWatermark, last uint64) uint64

	// OnlyViewServicePromotes prevents a backup from promoting itself when it
	// does not hear from the primary, which may be up and serve others.
	OnlyViewServicePromotes bool

	// ConfirmBeforeRead makes a primary ask its backups whether they are still
	// in its view before it answers a read. It may have been replaced.
	ConfirmBeforeRead bool
}

// Correct returns the correct rules.
func Correct() *Rules {
	return &Rules{
		Enough:                  isEnough,
		WaitForAcknowledgement:  true,
		MayRemove:               mayRemove,
		MustGather:              func(mode Mode) bool { return mode == SemiSync },
		AcceptsView:             func(message, own uint64) bool { return message == own },
		LogEndAfterRestart:      func(_, last uint64) uint64 { return last },
		OnlyViewServicePromotes: true,
		ConfirmBeforeRead:       true,
	}
}

func isEnough(mode Mode, backups, answered int) bool {
	return answered >= [...]int{Sync: backups, SemiSync: min(1, backups), Async: 0}[mode]
}

// The primary has every acknowledged update, and in mode sync each member has.
// In mode semi-sync one backup has, so that without the primary all backups
// must remain.
func mayRemove(mode Mode, members, remaining int, withPrimary bool) bool {
	if mode == SemiSync && !withPrimary {
		return remaining >= max(1, members-1)
	}
	return remaining >= 1
}
