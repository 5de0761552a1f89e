// Package evidence counts what the checks of runs have examined. A check that finds nothing wrong holds only by that.
package evidence

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
)

// Evidence is that of one run or of many. Its lists are sorted, so it adds up in any order.
type Evidence struct {
	Items []Item `json:"items,omitempty"`

	// Errors are a sample of those that clients got in runs that lack evidence, and likely the cause.
	Errors []Error `json:"errors,omitempty"`

	// Flaws are mistakes in a set-up that leave it without meaning, and Omissions what it leaves out, perhaps on purpose.
	Flaws     []string `json:"flaws,omitempty"`
	Omissions []string `json:"omissions,omitempty"`

	DiskExcuses []DiskExcuse `json:"diskExcuses,omitempty"`

	// Slowdowns have no bearing on the verdict.
	Slowdowns []Slowdown `json:"slowdowns,omitempty"`

	ShortSpan ShortSpan `json:"shortSpan,omitzero"`
	LateWork  LateWork  `json:"lateWork,omitzero"`

	SlowestRecovery Recovery `json:"slowestRecovery,omitzero"`

	Reached []Reach `json:"reached,omitempty"`

	// Undrawn has the kinds of [RealFaults] that the setups of some runs could not draw.
	Undrawn []string `json:"undrawn,omitempty"`

	// Finished means that runs have checked liveness: they had clients, and all of those have finished.
	Finished bool `json:"finished,omitempty"`
}

// An Item counts one kind of thing that was examined, or excused.
type Item struct {
	Check        string `json:"check,omitempty"`        // the check that does not hold if all its items count 0; none for other items
	What         string `json:"what"`                   // the words that follow the count, such as "reads returned a written value"
	Count        uint64 `json:"count"`                  // in all runs together
	AfterFault   uint64 `json:"afterFault,omitempty"`   // how many of them came after the first fault of their run had begun
	AfterRestart uint64 `json:"afterRestart,omitempty"` // and how many after a server had been started again
}

// The values of [Item.What] that Seedbed itself counts.
const (
	Reads             = "reads returned a written value"
	Answers           = "other answers depended on earlier operations"
	Measured          = "operations were measured against objectives"
	Assertions        = "assertions were evaluated"
	InvariantRuns     = "runs had an occasion to check it"
	CrashedCopies     = "nodes were started on copies of disks"
	FlippedCopies     = "nodes were started on copies with a flipped bit"
	Commits           = "commits were checked"
	Comparisons       = "reports of replicas were compared"
	OwnChecks         = "runs passed a Setup.Check that does not say what it has examined"
	Done              = "runs reached Setup.Done"
	Answered          = "runs had a message from a server to a client"
	DamagedWrites     = "runs damaged a write"
	MixedVersions     = "runs had servers with mixed versions"
	ChangedVersions   = "runs changed the version of the server"
	Sabotaged         = "acts of sabotage took effect"
	ExcusedPanics     = "panics were excused by faults of the disk"
	ExcusedAssertions = "failed assertions were excused by faults of the disk"
	ExcusedExits      = "possible crash loops were excused by faults of the disk"
	ExcusedReplicas   = "replicas did not have to catch up"
	ExcusedChanges    = "acknowledged changes were not checked, since a server ended in a way that they need not survive"
	ExcusedDeletions  = "things were not checked, since their deletion was not acknowledged"
	Requests          = "HTTP requests succeeded"
	Kept              = "acknowledged things were there in the end"
	Gone              = "deleted things were gone"
	Repeated          = "repeated creations took effect once"
	Refused           = "refused requests had no effect"
	Batches           = "batches were all or nothing"
	ReadAtOnce        = "things were read as soon as they were acknowledged"
	ExcusedAnswers    = "changes were not checked, since their answers lacked the ID"
	ExcusedReads      = "reads did not find a new thing, but may have been errors or have skipped it between pages"
	ExcusedInvalid    = "things were not checked, since an invalid request for them was not refused"
	Expired           = "checks missed data that was older than Setup.Lifetime"
	MayEnd            = "runs allowed the kind of end that the service promises to survive"
)

// Outlived returns the [Item.What] for things that were there after a server had ended in this way.
func Outlived(ending string) string { return "things were " + outlived + ending + " and read after it" }

const outlived = "acknowledged before a "

// Ending returns the argument of [Outlived], or "" for another item.
func (i Item) Ending() string {
	_, rest, _ := strings.Cut(i.What, outlived)
	ending, _, _ := strings.Cut(rest, " ")
	if i.What != Outlived(ending) {
		return ""
	}
	return ending
}

// WithinBudget returns the [Item.What] for runs in which a figure was measured, and kept to its budget.
func WithinBudget(figure string) string { return withinBudget + figure }

const withinBudget = "runs kept to the budget of "

// IsBudget reports whether the item counts such runs.
func (i Item) IsBudget() bool { return strings.HasPrefix(i.What, withinBudget) }

// reworded has what is printed for some values of [Item.What], which can't change because saved hunts have them.
var reworded = map[string]string{
	Answers:       "results of operations other than reads were checked",
	Done:          "runs reached their goal, Setup.Done",
	DamagedWrites: "runs had an injected fault that tore or lost a write",
	CrashedCopies: "trial restarts on a copy of a disk, as after a power failure, kept the invariants",
	FlippedCopies: "trial restarts with a flipped bit on the disk kept the invariants or halted",
}

var singular = map[string]string{
	Reads:             "read returned a written value",
	Answers:           "result of an operation other than a read was checked",
	Measured:          "operation was measured against objectives",
	Assertions:        "assertion was evaluated",
	CrashedCopies:     "trial restart on a copy of a disk, as after a power failure, kept the invariants",
	FlippedCopies:     "trial restart with a flipped bit on the disk kept the invariants or halted",
	Commits:           "commit was checked",
	Comparisons:       "report of a replica was compared",
	OwnChecks:         "run passed a Setup.Check that does not say what it has examined",
	Done:              "run reached its goal, Setup.Done",
	DamagedWrites:     "run had an injected fault that tore or lost a write",
	MixedVersions:     "run had servers with mixed versions",
	ChangedVersions:   "run changed the version of the server",
	ExcusedPanics:     "panic was excused by faults of the disk",
	ExcusedAssertions: "failed assertion was excused by faults of the disk",
	ExcusedExits:      "possible crash loop was excused by faults of the disk",
	ExcusedReplicas:   "replica did not have to catch up",
	ExcusedChanges:    "acknowledged change was not checked, since a server ended in a way that it need not survive",
	ExcusedDeletions:  "thing was not checked, since its deletion was not acknowledged",
	Requests:          "HTTP request succeeded",
	Kept:              "acknowledged thing was there in the end",
	Gone:              "deleted thing was gone",
	Repeated:          "repeated creation took effect once",
	Refused:           "refused request had no effect",
	Batches:           "batch was all or nothing",
	ReadAtOnce:        "thing was read as soon as it was acknowledged",
	ExcusedAnswers:    "change was not checked, since its answer lacked the ID",
	ExcusedInvalid:    "thing was not checked, since an invalid request for it was not refused",
	Expired:           "check missed data that was older than Setup.Lifetime",
	ExcusedReads:      "read did not find a new thing, but may have been an error or have skipped it between pages",
}

// Unsimulated returns the [Item.What] for runs that have used something that does not behave as in production.
func Unsimulated(thing string) string { return "runs used " + thing + unsimulated }

const unsimulated = ", which is not simulated"

// String returns a clause such as "1,204 reads returned a written value (980 after a fault, 310 after a restart)".
func (i Item) String() string {
	what := cmp.Or(reworded[i.What], i.What)
	rest, isRest := strings.CutPrefix(i.What, rested)
	if isRest {
		what = "runs idled for " + rest + " before the final check, to catch late effects"
	}
	if i.Count == 1 {
		what = cmp.Or(singular[i.What], what)
		if strings.HasSuffix(what, unsimulated) || i.IsBudget() {
			what = strings.Replace(what, "runs", "run", 1)
		}
		what = strings.Replace(what, "runs idled", "run idled", 1)
		if i.Ending() != "" {
			what = strings.Replace(what, "things were", "thing was", 1)
		}
	}
	text := prose.Large(i.Count) + " " + what
	switch {
	case i.Excused(), i.Ending() != "", i.What == DamagedWrites, i.What == CrashedCopies, i.What == FlippedCopies, i.IsTreatment(),
		i.IsBudget(), i.countsVersions():
		return text
	default:
		return text + " (" + i.shares() + ")"
	}
}

// shares says how much of the item came after a fault and after a restart. It repeats no number.
func (i Item) shares() string {
	switch {
	case i.AfterFault == 0:
		return "none after a fault"
	case i.AfterRestart == i.Count:
		return "all after a restart"
	case i.AfterRestart == i.AfterFault, i.AfterRestart > 0 && i.AfterFault == i.Count:
		return prose.Large(i.AfterRestart) + " after a restart"
	case i.AfterFault == i.Count:
		return "all after a fault, none after a restart"
	case i.AfterRestart == 0:
		return prose.Large(i.AfterFault) + " after a fault, none after a restart"
	}
	return fmt.Sprintf("%s after a fault, %s after a restart", prose.Large(i.AfterFault), prose.Large(i.AfterRestart))
}

// Excused reports whether the item counts failures that were no violations, or another reservation.
func (i Item) Excused() bool {
	if strings.HasSuffix(i.What, unsimulated) {
		return true
	}
	return slices.Contains(excuses, i.What)
}

var excuses = []string{
	ExcusedPanics, ExcusedAssertions, ExcusedExits, ExcusedReplicas, ExcusedChanges, ExcusedDeletions,
	ExcusedAnswers, ExcusedReads, ExcusedInvalid, Expired,
}

// An Error is what an operation of a client has returned, and how often.
type Error struct {
	Text  string `json:"text"`
	Count uint64 `json:"count"`
}

// mostErrors bounds the memory of a hunt whose errors all differ.
const mostErrors = 16

// Add adds other evidence. It changes no memory that a copy of e shares.
func (e *Evidence) Add(other *Evidence) {
	e.Items, e.Errors = slices.Clone(e.Items), slices.Clone(e.Errors)
	for _, item := range other.Items {
		e.AddItem(item)
	}
	for _, err := range other.Errors {
		e.AddError(err)
	}
	e.Flaws = union(e.Flaws, other.Flaws)
	e.Omissions = union(e.Omissions, other.Omissions)
	for _, x := range other.DiskExcuses {
		e.AddDiskExcuse(x)
	}
	e.Finished = e.Finished || other.Finished
	e.ShortSpan.add(other.ShortSpan)
	e.LateWork.add(other.LateWork)
	e.SlowestRecovery.add(other.SlowestRecovery)
	if len(other.Undrawn) > 0 {
		e.Undrawn = union(e.Undrawn, other.Undrawn)
	}
	e.Reached = slices.Clone(e.Reached)
	for _, reach := range other.Reached {
		e.addReach(reach)
	}
	for _, s := range other.Slowdowns {
		e.AddSlowdown(s)
	}
}

// Omit adds an omission.
func (e *Evidence) Omit(what string) { e.Omissions = union(e.Omissions, []string{what}) }

func union(a, b []string) []string {
	all := slices.Concat(a, b)
	sorted.Strings(all)
	return slices.Compact(all)
}

// AddItem adds the counts of an item. One that counts 0 declares its check.
func (e *Evidence) AddItem(item Item) {
	at, known := slices.BinarySearchFunc(e.Items, item, func(a, b Item) int {
		return cmp.Or(cmp.Compare(b.Check, a.Check), cmp.Compare(b.What, a.What)) // those without a check come last
	})
	if !known {
		e.Items = slices.Insert(e.Items, at, item)
		return
	}
	sum := &e.Items[at]
	sum.Count += item.Count
	sum.AfterFault += item.AfterFault
	sum.AfterRestart += item.AfterRestart
}

// AddError counts an error. Those that differ only in numbers of four or more digits, such as ports, count as one.
func (e *Evidence) AddError(err Error) {
	at, known := slices.BinarySearchFunc(e.Errors, shapeOf(err.Text), func(other Error, shape string) int {
		return cmp.Compare(shapeOf(other.Text), shape)
	})
	if known {
		e.Errors[at].Count += err.Count
		e.Errors[at].Text = min(e.Errors[at].Text, err.Text)
	} else if len(e.Errors) < mostErrors {
		e.Errors = slices.Insert(e.Errors, at, err)
	}
}

var longNumber = regexp.MustCompile(`\d{4,}`)

// shapeOf returns a text without its long numbers.
func shapeOf(text string) string {
	// The errors of nodes mostly have no digit, and their runs are so short that the regular expression would show.
	if !strings.ContainsAny(text, "0123456789") {
		return text
	}
	return longNumber.ReplaceAllString(text, "")
}

// Discount makes the checks count nothing, and leaves them declared. It changes no memory that a copy of e shares.
func (e *Evidence) Discount() {
	e.Items = slices.Clone(e.Items)
	for i, item := range e.Items {
		if item.Check != "" {
			e.Items[i] = Item{Check: item.Check, What: item.What}
		}
	}
}

// Unanswered reports whether there were servers and clients, and no server has ever sent anything to a client.
func (e *Evidence) Unanswered() bool {
	return slices.ContainsFunc(e.Items, func(item Item) bool { return item.What == Answered && item.Count == 0 })
}

// Count returns the sum of the items with these words.
func (e *Evidence) Count(what string) (sum uint64) {
	for _, item := range e.Items {
		if item.What == what {
			sum += item.Count
		}
	}
	return sum
}

// Lacking returns the items of the checks that have examined nothing.
func (e *Evidence) Lacking() []Item {
	var lacking []Item
	for _, item := range e.Items {
		supports := func(other Item) bool { return other.Check == item.Check && other.Count > 0 }
		if item.Check != "" && !slices.ContainsFunc(e.Items, supports) {
			lacking = append(lacking, item)
		}
	}
	return lacking
}

// CommonError returns the error that clients got most often, or "".
func (e *Evidence) CommonError() string {
	if len(e.Errors) == 0 {
		return ""
	}
	return slices.MaxFunc(e.Errors, func(a, b Error) int { return cmp.Compare(a.Count, b.Count) }).Text
}

// Summary says in one line what runs that hold have shown.
func (e *Evidence) Summary() string {
	var examined, damaged, excused []string
	for _, item := range e.Items {
		switch {
		case item.What == DamagedWrites && item.Count == 0:
			damaged = append(damaged, "no injected crash tore or lost a write, so torn records were not tested")
		case item.countsVersions(): // see versionClauses
		case item.Count == 0, item.What == Answered, item.What == MayEnd, item.What == InvariantRuns, item.countsUses(): // which are only for the judge
		case item.What == DamagedWrites, strings.HasPrefix(item.What, rested): // which are no checks
			damaged = append(damaged, item.String())
		case item.countsFaults(): // see FaultSummary
		case item.Excused():
			excused = append(excused, item.String())
		default:
			examined = append(examined, item.String())
		}
	}
	switch {
	case len(examined) > 0:
	case e.Finished:
		examined = []string{"only that the system kept running and that all clients finished in time, which is liveness"}
	default:
		examined = []string{"only that the system kept running, since no check or assertion of the world was evaluated"}
	}
	return strings.Join(slices.Concat(examined, damaged, e.versionClauses(), excused, e.SlowestRecovery.clauses()), "; ")
}

// StaysUp ends the name of the situation of each program. Saved hunts have these names as keys.
const StaysUp = " stays up"

// MachineOf returns the machine that such a situation is about.
func MachineOf(situation string) (name string, ok bool) { return strings.CutSuffix(situation, StaysUp) }
