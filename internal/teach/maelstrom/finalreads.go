package maelstrom

import (
	"seedbed.example/checkers"
	properties "seedbed.example/checkers/workload"
	"seedbed.example/sim/history"
)

// finalReads counts the reads after the recovery. A run that is being shrunk may have none.
type finalReads struct {
	answered   int
	unanswered string // what happened to the first of the others
}

func (f *finalReads) note(c *client, r reply) {
	if r.outcome == history.OK {
		f.answered++
	} else if f.unanswered == "" {
		f.unanswered = c.node + " " + r.problem
	}
}

// verdict is that of a run in which no final read was wrong. Changed says that there was something to read.
func (f *finalReads) verdict(c *cluster, changed bool) (checkers.Verdict, []checkers.Violation) {
	switch {
	case f.unanswered != "":
		return c.unknown("a final read is missing: " + f.unanswered)
	case f.answered == 0:
		return c.unknown("there was no final read")
	case !changed:
		return c.unknown("nothing was added, so the reads test nothing: raise --rate or --time-limit")
	}
	return checkers.Holds, nil
}

// checkProperty checks the history as the command check would.
func (c *cluster) checkProperty(p properties.Property) properties.Result {
	result, err := properties.Check(c.world.Context(), c.world.History(), p)
	if err != nil {
		panic(err) // the workload records only operations that its property is about, and has checked the replies
	}
	return result
}
