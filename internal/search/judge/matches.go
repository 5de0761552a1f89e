package judge

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
)

// Matches is what the faults of a given plan have met in some runs. A fault with a misspelled name meets nothing, and
// runs that hold then say nothing about it.
type Matches struct {
	Entries []string `json:"matched,omitempty"` // of the plan that had an effect, as text; sorted
	Sent    []string `json:"sent,omitempty"`    // types of the messages; sorted
}

// matchesOf returns the matches of a run, if it was given a plan.
func matchesOf(r *runner.Result) (m Matches) {
	if len(r.Config.Plan) == 0 {
		return m
	}
	missed := setOf(prose.Texts(r.NotInjected()))
	for _, entry := range prose.Texts(r.Plan) {
		if !missed[entry] {
			m.Entries = append(m.Entries, entry)
		}
	}
	matched := setOf(m.Entries)
	// The run has a plan in which partitions name all nodes, and a hunt knows the one that it gave.
	for i, entry := range prose.Texts(faults.WithAllNodes(r.Config.Plan, r.Servers)) {
		if matched[entry] {
			m.Entries = append(m.Entries, r.Config.Plan[i].String())
		}
	}
	m.Entries = union(m.Entries, nil)
	m.Sent = sorted.Keys(r.World.Network().SentByName())
	return m
}

func (m *Matches) add(other *Matches) {
	m.Entries, m.Sent = union(m.Entries, other.Entries), union(m.Sent, other.Sent)
}

// Keep forgets the entries that are not in plan: those that a strategy has added or changed.
func (m *Matches) Keep(plan []string) {
	given := setOf(plan)
	m.Entries = slices.DeleteFunc(m.Entries, func(entry string) bool { return !given[entry] })
}

// setOf returns the entries of a plan for looking them up. A plan that a program has written can have thousands.
func setOf(entries []string) map[string]bool {
	set := make(map[string]bool, len(entries))
	for _, entry := range entries {
		set[entry] = true
	}
	return set
}

func union(a, b []string) []string {
	return slices.Compact(sorted.From(slices.Values(slices.Concat(a, b))))
}

// untested returns why runs with these matches have not tested all of a plan, or "".
func (m *Matches) untested(plan faults.Plan) string {
	var lines []string
	misspelled := false
	matched := setOf(m.Entries)
	for i, e := range plan {
		unsent := slices.DeleteFunc(runspec.MessageTypes(e.Fault),
			func(kind string) bool { return slices.Contains(m.Sent, kind) })
		why := whyMissed(e.Fault)
		if len(unsent) > 0 {
			why, misspelled = "no message of type "+strings.Join(unsent, " or ")+" was sent", true
		} else if matched[e.String()] {
			continue
		}
		lines = append(lines, fmt.Sprintf("entry %d (%v): %s", i+1, e, why))
	}
	if len(lines) == 0 {
		return ""
	}
	text := "the plan has faults that matched nothing, so they were not tested:" + prose.List("", lines)
	if misspelled && len(m.Sent) > 0 {
		text += "\n  The types that were sent are " + strings.Join(m.Sent, ", ") + "."
	}
	return text
}

// whyMissed says why a fault is among those that were not injected.
func whyMissed(f faults.Fault) string {
	switch f.(type) {
	case faults.Point, faults.Place:
		return "the node did not get there while the entry lasted"
	case faults.DiskSlow, faults.SyncFailure, faults.SyncIgnored, faults.DiskFull, faults.BitRot, faults.Unreadable,
		faults.Misdirect, faults.PowerLoss, faults.DiskLimit:
		return "the disk was not used"
	case faults.Mute, faults.Loss, faults.Duplicate, faults.Corrupt, faults.Reorder, faults.Delay, faults.Hold:
		return "no such message was sent while the entry lasted"
	case faults.ClientPause, faults.ClientCut, faults.ClientCrash, faults.Cue:
		return `there was no client of that name; those of a workload have names such as "client 1"`
	case faults.NewAddress:
		return "no crash, kill or stop restarted the machine while the entry lasted, " +
			"or its address is static because another machine uses it without a lookup"
	case faults.NXDomain:
		return "no other server looked up the name while a crash, kill or stop kept the node down and the entry lasted"
	default:
		return "it met nothing while the entry lasted, or the run ended before it"
	}
}
