//go:build linux && (amd64 || arm64) && (long || slow)

package maelstrom

import (
	"strings"
	"testing"

	"seedbed.example/checkers"
)

func TestWithOverlapANodeReadsSeveralMessagesAtOnce(t *testing.T) {
	first, second := newMessage("c1", "n0", "echo", fields{}), newMessage("c2", "n0", "echo", fields{})
	c := &cluster{overlaps: true, ready: true, unread: map[string]string{}}
	early := c.input("n0", first) + c.input("n0", second)
	if early != "" {
		t.Errorf("the node reads %q before its input is released", early)
	}
	for _, want := range []string{first.line() + second.line(), ""} {
		got := c.input("n0", newMessage("c0", "n0", release, fields{}))
		if got != want {
			t.Errorf("the node reads %q, want %q", got, want)
		}
	}
}

func TestOverlapAndOutagesFailOnlyWrongSolutions(t *testing.T) {
	for _, settings := range []string{"overlap=yes", "nemesis=outage"} {
		r := run(t, hunt(t, "broadcast", "", settings), 0, false)
		if r.Verdict != checkers.Holds {
			t.Errorf("with %s: %s %v", settings, r.Verdict, r.Violations)
		}
	}
	r := run(t, hunt(t, "broadcast", "no-retry", "nemesis=outage"), 0, false)
	if r.Verdict != checkers.Violated || !strings.Contains(r.Violations[0].Message, "still lacks it after 15s") {
		t.Errorf("a node that never tries again: %s %v", r.Verdict, r.Violations)
	}
}

func TestKilledNodesGetInitAgainAndPausedOnesKeepTheirState(t *testing.T) {
	const often = " nemesis-interval=2s span=30s operations=300"
	r := run(t, hunt(t, "unique-ids", "", "nemesis=kill"+often), 0, false)
	if r.Verdict != checkers.Violated || !strings.Contains(r.Violations[0].Message, `"n`) {
		t.Errorf("IDs from a counter in memory: got %s %v, want one of a named node twice", r.Verdict, r.Violations)
	}
	for workload, nemesis := range map[string]string{"unique-ids": "pause", "lin-kv": "partition,kill,pause"} {
		r := run(t, hunt(t, workload, "", "nemesis="+nemesis+often), 0, false)
		if r.Verdict != checkers.Holds || r.Injected["pause"] == 0 {
			t.Errorf("%s with %s: got %s %v after %v", workload, nemesis, r.Verdict, r.Violations, r.Injected)
		}
	}
}

func TestKilledNodeAnswersItsBacklog(t *testing.T) {
	// Each kill is far shorter than the timeout of a client, and each node has two clients.
	r := run(t, hunt(t, "echo", "", "nemesis=kill nemesis-interval=500ms span=10s operations=100"), 0, false)
	unanswered := r.Operations - r.Answered
	if r.Injected["kill"] < 5 || unanswered > 1 {
		t.Errorf("%d of %d operations have no answer after %v", unanswered, r.Operations, r.Injected)
	}
}
