package maelstrom

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	properties "seedbed.example/checkers/workload"
	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// A tally counts the messages and operations of a run.
type tally struct {
	operations, failures int
	requests             []*requests // by type, in the order of their first use
	messages             int
	serverMessages       []int // those without a client, for each second

	stable *properties.Latency // nil unless the workload is a set
}

// requests are those of one type.
type requests struct {
	kind      string
	succeeded int
	failed    int    // the first one that did not succeed, as an index in the history
	problem   string // of that
}

func (t *tally) countMessage(at time.Duration, betweenServers bool) {
	t.messages++
	if betweenServers {
		second := int(at / time.Second)
		t.serverMessages = append(t.serverMessages, make([]int, max(second+1-len(t.serverMessages), 0))...)
		t.serverMessages[second]++
	}
}

// countRequest counts a request of the operation with an index in the history.
func (t *tally) countRequest(kind string, id int, r reply) {
	i := slices.IndexFunc(t.requests, func(r *requests) bool { return r.kind == kind })
	if i < 0 {
		i, t.requests = len(t.requests), append(t.requests, &requests{kind: kind})
	}
	of := t.requests[i]
	if r.outcome == history.OK {
		of.succeeded++
		return
	}
	if t.failures++; of.problem == "" {
		of.failed, of.problem = id, r.problem
	}
}

// unavailable returns a violation if too few operations have succeeded, or none of some type. Maelstrom requires both.
func (c *cluster) unavailable() *checkers.Violation {
	succeeded := c.operations - c.failures
	tooFew := float64(succeeded) < c.availability*float64(c.operations)
	for _, of := range c.requests {
		kind, reason := "too few succeed", fmt.Sprintf("%d of %s succeeded, but %.4g%% must", succeeded,
			prose.Count(c.operations, "operation"), 100*c.availability)
		if of.problem == "" || !tooFew && of.succeeded > 0 {
			continue
		} else if !tooFew {
			kind, reason = "none succeeds", fmt.Sprintf("no %s succeeded", of.kind)
		}
		op := &c.world.History().Operations()[of.failed]
		node := c.nodeOf(op.Client)
		v := violation("availability", kind, fmt.Sprintf("%s: %s %s", reason, node, of.problem), op)
		v.Message += c.blocked(node)
		return &v
	}
	return nil
}

// blocked returns where goroutines of a node wait for a mutex, as further lines of a message.
func (c *cluster) blocked(node string) string {
	if in := c.world.Waiting(c.addresses[node]); in != "" {
		return fmt.Sprintf("\nAt the end, a goroutine of %s waits in %s", node, strings.TrimSpace(in))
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
