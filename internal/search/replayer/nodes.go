package replayer

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Faults and steps have the numbers of their nodes, which change when the world gets another node before them.

// A numbering has today's number for each node of a file. Its index 0 is unused.
type numbering []int

// of returns a number that no node has for a node that is gone.
func (n numbering) of(saved int) int {
	if saved <= 0 || saved >= len(n) {
		return saved
	}
	return n[saved]
}

// renumberings returns the saved run with each likely numbering of its nodes in a world, the most likely first.
func (r savedRun) renumberings(ctx context.Context, how Options, w *engine.World) (all []savedRun) {
	if r.Nodes == nil { // the file has no names
		return []savedRun{r}
	}
	today := runspec.NodeNames(w)
	for _, n := range numberingsByName(r.Nodes, today) {
		all = append(all, r.renumbered(n, today).withSavedDraws(ctx, how, r.oldNames(n, today)))
	}
	return all
}

// oldNames returns the name in the file of each node that has been renamed since.
func (r savedRun) oldNames(n numbering, today []string) map[string]string {
	old := make(map[string]string)
	for i, name := range r.Nodes {
		number := n.of(i + 1)
		if !slices.Contains(today, name) && number <= len(today) {
			old[today[number-1]] = name
		}
	}
	return old
}

// withSavedDraws gives renamed nodes the random numbers that the seed has given them under their old names. It takes a run to
// learn which they draw, and each right number may lead to further draws.
func (r savedRun) withSavedDraws(ctx context.Context, how Options, oldNames map[string]string) savedRun {
	const rounds, mostDraws = 3, 1000
	if len(oldNames) == 0 {
		return r
	}
	other := *r.Repro
	other.Overrides = slices.Clone(r.Overrides)
	answered := make(map[choice.Key]bool)
	for _, o := range r.Overrides {
		answered[o.Key] = true
	}
	source := r.Choices.Source(r.Seed)
	for range rounds {
		config := other.Reported()
		config.Decisions = new(choicelog.Recorder)
		if _, err := how.executor().Try(ctx, config); err != nil {
			break
		}
		for _, d := range config.Decisions.Decisions() {
			subject, isRenamed := withOldName(d.Subject, oldNames)
			if !d.Own || !isRenamed || answered[d.Key] || len(answered) >= len(r.Overrides)+mostDraws {
				continue
			}
			topic := choice.NewTopic(d.Domain, subject)
			answered[d.Key] = true
			other.Overrides = append(other.Overrides, choice.Override{Key: d.Key, Value: source.Choose(&topic, d.Index, d.N)})
		}
	}
	return savedRun{&other}
}

// withOldName returns the subject that a choice of a renamed node has had.
func withOldName(subject string, oldNames map[string]string) (old string, isRenamed bool) {
	// One name may be the beginning of another, so the longest is tried first.
	for end := strings.LastIndexByte(subject, ' '); end > 0; end = strings.LastIndexByte(subject[:end], ' ') {
		name, ok := oldNames[subject[:end]]
		if ok {
			return name + subject[end:], true
		}
	}
	return subject, false
}

// numberingsByName finds the nodes by their names. Those whose names are gone get the new names, in their order, and a
// further numbering leaves out each new name that may belong to an added node.
func numberingsByName(saved, today []string) (all []numbering) {
	var gone, added []int
	known := make(numbering, 1+len(saved))
	for i, name := range saved {
		known[i+1] = slices.Index(today, name) + 1
		if known[i+1] == 0 {
			gone = append(gone, i+1)
		}
	}
	for i, name := range today {
		if !slices.Contains(saved, name) {
			added = append(added, i+1)
		}
	}

	with := func(successors []int) numbering {
		n := slices.Clone(known)
		for i, old := range gone {
			n[old] = len(today) + 1 + i
			if i < len(successors) {
				n[old] = successors[i]
			}
		}
		return n
	}
	all = []numbering{with(added)}
	surplus := len(added) - len(gone)
	for first := 0; surplus > 0 && first < len(gone); first++ {
		all = append(all, with(slices.Concat(added[:first], added[first+surplus:])))
	}
	return all
}

// renumbered returns the saved run for nodes with today's names. It returns r itself if nothing changes.
func (r savedRun) renumbered(n numbering, today []string) savedRun {
	if slices.Equal(r.Nodes, today) {
		return r
	}
	// The subject of a choice begins with the name of its node, or with the numbers of a link.
	subject := func(key choice.Key) string {
		if flow, ok := runspec.ParseFlow(key); ok {
			return fmt.Sprintf("%d->%d %s", n.of(flow.From), n.of(flow.To), flow.Kind)
		}
		for i, name := range r.Nodes {
			purpose, ok := strings.CutPrefix(key.Subject, name+" ")
			if ok && !slices.Contains(today, name) && n.of(i+1) <= len(today) {
				return today[n.of(i+1)-1] + " " + purpose
			}
		}
		return key.Subject
	}

	other := *r.Repro
	other.Plan, other.Overrides = n.plan(r.Plan), slices.Clone(r.Overrides)
	other.LimitPlan = true // which leaves out the faults of nodes that are gone
	for i, o := range other.Overrides {
		other.Overrides[i].Subject = subject(o.Key)
	}
	if r.Listed != nil {
		other.Listed = new(*r.Listed)
		other.Listed.Plan, other.Listed.List = n.plan(r.Listed.Plan), slices.Clone(r.Listed.List)
		for i := range other.Listed.List {
			s := &other.Listed.List[i]
			s.Node, s.From, s.Draws = n.of(s.Node), n.of(s.From), slices.Clone(s.Draws)
			for j, d := range s.Draws {
				s.Draws[j].Subject = subject(choice.Key{Domain: d.Domain, Subject: d.Subject})
			}
		}
	}
	return savedRun{&other}
}

func (n numbering) plan(saved faults.Plan) faults.Plan {
	plan := append(faults.Plan{}, saved...)
	for i, e := range plan {
		plan[i].Fault = runspec.MapNodes(e.Fault, func(node sim.NodeID) sim.NodeID { return sim.NodeID(n.of(int(node))) })
	}
	return plan
}
