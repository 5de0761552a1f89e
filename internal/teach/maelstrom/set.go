package maelstrom

import (
	"fmt"
	"slices"
	"strconv"

	"seedbed.example/checkers"
	properties "seedbed.example/checkers/workload"
	"seedbed.example/sim/history"
)

// set is the workloads broadcast and g-set, which differ in their names.
type set struct {
	cluster           *cluster
	add, element, all string // the type of a request, its field, and that of the reply to a read
	next              int
	acknowledged      bool // any element
	finals            finalReads
}

func (s *set) operate(c *client) {
	if c.draw(2) == 1 {
		s.read(c)
		return
	}
	element := s.next
	s.next++
	r := c.do(s.add, history.Input{F: history.Insert, Value: strconv.Itoa(element)}, func() (reply, history.Output) {
		return c.call(s.add, fields{s.element: element}), history.Output{}
	})
	s.acknowledged = s.acknowledged || r.outcome == history.OK
}

func (s *set) read(c *client) reply {
	return c.do("read", history.Input{F: history.Read}, func() (reply, history.Output) {
		r := c.call("read", nil, arrayField(s.all))
		all, _ := elements(r.object[s.all])
		texts := make([]string, len(all))
		for i, raw := range all {
			texts[i] = canonical(raw)
		}
		return r, history.Elements(texts...)
	})
}

func (s *set) finish(c *client) { s.finals.record(c, s.read) }

func (s *set) check() (checkers.Verdict, []checkers.Violation) {
	c := s.cluster
	result, err := properties.Check(c.world.Context(), c.world.History(), properties.SetFull{Duplicates: true})
	if err != nil {
		panic(err) // the history has only inserts and reads
	}
	if i := slices.IndexFunc(result.Latencies, func(l properties.Latency) bool { return l.Name == "stable" }); i >= 0 {
		c.stable = &result.Latencies[i]
	}
	// That property calls an element lost if the last read of all lacks it. Here each node has a final read, and no other
	// read counts.
	found := slices.DeleteFunc(result.Violations, func(v checkers.Violation) bool { return v.Kind == "lost" })
	if found = append(found, s.lost()...); len(found) > 0 {
		return checkers.Violated, found
	}
	return s.finals.verdict(c, s.acknowledged)
}

// lost returns a violation for the first element that a final read lacks, although it was known before the recovery.
func (s *set) lost() []checkers.Violation {
	if len(s.finals.answered) == 0 {
		return nil
	}
	operations := s.cluster.world.History().Operations()
	witnesses := make([]*history.Operation, s.next)
	mark := func(op *history.Operation, in []*history.Operation) {
		texts := []string{op.Input.(history.Input).Value}
		if texts[0] == "" {
			texts, _ = history.ParseElements(op.Output.(history.Output).Value) // Elements has formatted them
		}
		for _, text := range texts {
			if n, err := strconv.Atoi(text); err == nil && 0 <= n && n < len(in) && in[n] == nil {
				in[n] = op
			}
		}
	}
	for i := range operations[:s.finals.first] {
		if operations[i].Outcome == history.OK {
			mark(&operations[i], witnesses)
		}
	}
	for _, id := range s.finals.answered {
		read, has := &operations[id], make([]*history.Operation, s.next)
		mark(read, has)
		for element, witness := range witnesses {
			if witness != nil && has[element] == nil {
				reason := fmt.Sprintf("%s had the %s %d, but %s still lacks it after %v without faults",
					s.cluster.nodeOf(witness.Client), s.element, element, s.cluster.nodeOf(read.Client), recovery)
				return []checkers.Violation{violation("set-full", "lost", reason, read, witness)}
			}
		}
	}
	return nil
}

// finalReads are the reads after the recovery.
type finalReads struct {
	sent       int
	first      int // as indexes in the history
	answered   []int
	unanswered string // what happened to the first of the others
}

func (f *finalReads) record(c *client, read func(*client) reply) {
	id := c.cluster.world.History().Len()
	if f.sent++; f.sent == 1 {
		f.first = id
	}
	if r := read(c); r.outcome == history.OK {
		f.answered = append(f.answered, id)
	} else if f.unanswered == "" {
		f.unanswered = c.node + " " + r.problem
	}
}

// verdict is that of a run in which no final read was wrong. Changed says that there was something to read.
func (f *finalReads) verdict(c *cluster, changed bool) (checkers.Verdict, []checkers.Violation) {
	switch {
	case f.unanswered != "":
		return c.unknown("a final read is missing: " + f.unanswered)
	case f.sent == 0:
		return c.unknown("there was no final read")
	case !changed:
		return c.unknown("nothing was added, so the reads test nothing: raise --rate or --time-limit")
	}
	return checkers.Holds, nil
}
