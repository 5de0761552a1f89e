package historycheck

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/historyfile"
	"seedbed.example/sim/history"
)

// adviseInitial returns a sentence with the flags --initial under which a violated history holds, or "" if it finds none.
// Without them, a value that was there from the beginning looks like one that is read too early, or that nobody has written.
func (q *Question) adviseInitial(ctx context.Context, r *historyfile.Recording, within limit) string {
	setter, ok := q.setter()
	if !ok || q.hasInitial {
		return ""
	}
	// The verdict is known, and must not wait long for advice, nor miss its budget.
	const longest = 5 * time.Second
	budget := longest
	if within.budget > 0 {
		budget = max(min(longest, within.left()/2), 1)
	}
	ownLimit := limit{time.Now(), budget}
	for _, flags := range initialFlags(firstSights(r.History, setter)) {
		initial, err := parseInitial(flags, q, r)
		if err != nil {
			continue
		}
		other := *q
		other.initial = initial
		j, err := inBothOrders(ctx, r, &other, ownLimit)
		if err == nil && j.Verdict == checkers.Holds {
			return describeFlags(flags)
		}
	}
	return ""
}

func describeFlags(flags []string) string {
	const most = 10
	var words []string
	for _, flag := range flags[:min(len(flags), most)] {
		words = append(words, "--initial", shell.Current().Word(flag))
	}
	if len(flags) > most {
		words = append(words, "and so on for "+strconv.Itoa(len(flags)-most)+" more keys")
	}
	return "The check assumes that all is empty at the beginning. If it was not, say so: the history holds with " +
		strings.Join(words, " ")
}

// A sight is the value that an object seems to have had at the beginning.
type sight struct{ name, value string }

// initialFlags returns the values of --initial that would explain the sights, the simplest first.
func initialFlags(sights []sight) (choices [][]string) {
	if len(sights) == 0 {
		return nil
	}
	if !slices.ContainsFunc(sights, func(s sight) bool { return s.value != sights[0].value }) {
		choices = append(choices, []string{sights[0].value})
	}
	var byName []string
	for _, s := range sights {
		byName = append(byName, s.name+"="+s.value)
	}
	return append(choices, byName)
}

// firstSights returns for each object the first value that a client has seen before any update could have put it there.
func firstSights(h *history.History, setter history.Function) (sights []sight) {
	operations := h.Operations()
	firstWrite := make(map[sight]uint64)
	firstUpdate := make(map[string]uint64)
	for _, op := range slices.Backward(operations) { // so that the earliest call stays
		if op.Outcome == history.Failed {
			continue
		}
		for _, written := range updatesOf(inputOf(op)) {
			firstWrite[written], firstUpdate[written.name] = op.Invoked, op.Invoked
		}
	}
	known := make(map[string]bool)
	for _, op := range operations {
		for _, seen := range sightsOf(op) {
			// A write replaces the value. Other updates build on it, so only a read before all of them shows it.
			update, updated := firstUpdate[seen.name]
			if setter == history.Write || setter == history.Txn {
				update, updated = firstWrite[seen]
			}
			if !known[seen.name] && (!updated || op.Returned < update) {
				known[seen.name] = true
				sights = append(sights, seen)
			}
		}
	}
	return sights
}

// updatesOf returns the objects that a request changes, with the values that it gives them.
func updatesOf(in history.Input) (updates []sight) {
	if in.F != history.Txn && in.F != history.Read {
		return []sight{{in.Key, in.Value}}
	}
	for _, step := range in.Steps() {
		if step.F != history.Read {
			updates = append(updates, sight{step.Key, step.Value})
		}
	}
	return updates
}

// sightsOf returns the values that an operation has found.
func sightsOf(op history.Operation) (sights []sight) {
	in := inputOf(op)
	out, ok := op.Output.(history.Output)
	switch {
	case !ok || op.Outcome != history.OK:
	case in.F == history.Read && out.Found:
		return []sight{{in.Key, out.Value}}
	case in.F == history.CAS && out.Applied:
		return []sight{{in.Key, in.Old}}
	case in.F == history.Txn:
		for _, step := range out.Steps() {
			if step.F == history.Read && step.Found {
				sights = append(sights, sight{step.Key, step.Value})
			}
		}
	}
	return sights
}
