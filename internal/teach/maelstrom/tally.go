package maelstrom

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	properties "seedbed.example/checkers/workload"
	"seedbed.example/sim/history"
)

// A tally counts the messages and operations of a run.
type tally struct {
	operations, failures int
	leftOut              int         // operations that shrinking has removed
	requests             []*requests // by type, in the order of their first use
	serverMessages       []int       // those without a client, for each second

	stable *properties.Latency // nil unless the workload is a set
}

// requests are those of one type.
type requests struct {
	kind      string
	succeeded int
	failed    []int  // their operations, as indexes in the history
	problem   string // of the last of those
}

// countMessage counts one between servers, and returns how many there have been in its second.
func (t *tally) countMessage(at time.Duration) int {
	second := int(at / time.Second)
	t.serverMessages = append(t.serverMessages, make([]int, max(second+1-len(t.serverMessages), 0))...)
	t.serverMessages[second]++
	return t.serverMessages[second]
}

// countRequest counts a request of the operation with an index in the history.
func (t *tally) countRequest(kind string, id int, r reply) {
	i := slices.IndexFunc(t.requests, func(r *requests) bool { return r.kind == kind })
	if i < 0 {
		i, t.requests = len(t.requests), append(t.requests, &requests{kind: kind})
	}
	if of := t.requests[i]; r.outcome == history.OK {
		of.succeeded++
	} else {
		t.failures++
		of.failed, of.problem = append(of.failed, id), r.problem
	}
}

// available checks that enough operations have succeeded, and some of each type. Maelstrom requires both.
func (c *cluster) available() (checkers.Verdict, []checkers.Violation) {
	// A few requests in a row may all fail in an election or a partition, above all in a run that is being shrunk.
	const enough, spread = 10, 5 * time.Second
	all, operations := c.operations+c.leftOut, c.world.History().Operations()
	tooMany := float64(all-c.failures) < c.availability*float64(all)
	verdict := checkers.Holds
	for _, of := range c.requests {
		if len(of.failed) == 0 || !tooMany && of.succeeded > 0 {
			continue
		}
		first, last := &operations[of.failed[0]], &operations[of.failed[len(of.failed)-1]]
		node := c.nodeOf(last.Client)
		kind, reason := "no "+of.kind+" succeeds", fmt.Sprintf("%d failed, and in the last %s %s",
			len(of.failed), node, of.problem)
		switch {
		case tooMany && c.availability == 1:
			kind, reason = "an operation fails", fmt.Sprintf("all must succeed, but %s %s", node, of.problem)
		case tooMany:
			kind, reason = "too many fail", fmt.Sprintf("%.4g%% of %d operations must succeed, but %d failed; for example, "+
				"%s %s", 100*c.availability, all, c.failures, node, of.problem)
		case len(of.failed) < enough || last.Call-first.Call < spread:
			verdict, _ = c.unknown(kind + ", but there were too few to tell why: " + reason)
			continue
		}
		v := violation("availability", kind, reason, last)
		v.Message += c.blocked(node)
		return checkers.Violated, []checkers.Violation{v}
	}
	return verdict, nil
}

// blocked returns what may keep a node from answering, as further lines of a message: a mutex, or a buffer.
func (c *cluster) blocked(node string) string {
	if in := c.world.Waiting(c.addresses[node]); in != "" {
		return fmt.Sprintf("\nAt the end, a goroutine of %s waits in %s", node, strings.TrimSpace(in))
	}
	const flush = "If it prints its answers, they are still in a buffer: end each with a newline and flush the output,\n" +
		"as with print(..., flush=True) in Python, fflush(stdout) in C, or Flush of a bufio.Writer in Go."
	switch c.linesOf[node] {
	case 0:
		return fmt.Sprintf("\n%s has written no line to its standard output.\n%s", node, flush)
	case 1:
		return fmt.Sprintf("\n%s has written only one line to its standard output.\n%s", node, flush)
	}
	return ""
}

// violation returns one that some operations show. The first one is that whose answer is wrong.
func violation(checker, kind, reason string, operations ...*history.Operation) checkers.Violation {
	example := &checkers.Counterexample{Kind: kind, Reason: kind + ": " + reason, Unexplained: *operations[0]}
	for _, op := range operations {
		example.Operations = append(example.Operations, *op)
	}
	slices.SortFunc(example.Operations, func(a, b history.Operation) int { return int(a.Invoked) - int(b.Invoked) })
	var lines []string
	for line := range strings.SplitSeq(example.String(), "\n") {
		lines = append(lines, clip(line, 2*longestText)) // a read may have thousands of elements
	}
	return checkers.Violation{Checker: checker, Kind: kind, Message: strings.Join(lines, "\n"), Counterexample: example}
}
