package nats

import (
	"fmt"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// inOrder checks the reads of streams. A read may be stale. But it has only messages that were sent to its stream, each
// once, and none before one that was acknowledged before it was sent.
func inOrder(h *history.History) []checkers.Violation {
	operations := h.Operations()
	sent := make(map[history.Input]history.Operation)
	for _, op := range operations {
		sent[op.Input.(history.Input)] = op
	}
	for _, op := range operations {
		if in := op.Input.(history.Input); in.F == history.Read && op.Outcome == history.OK {
			all := op.Output.(history.Output).Value
			if kind, message := misplaced(in.Key, all, sent); kind != "" {
				return []checkers.Violation{{Checker: "stream", Kind: kind, Message: fmt.Sprintf("%s %q in what a client has read: %q", kind, message, all)}}
			}
		}
	}
	return nil
}

// misplaced returns the first wrong message of a stream, and what is wrong with it. Each message begins with "+".
func misplaced(key, all string, sent map[history.Input]history.Operation) (kind, message string) {
	seen := make(map[string]bool)
	var latest uint64 // when the messages so far were sent
	for _, name := range strings.Split(all, "+")[1:] {
		message = "+" + name
		op, ok := sent[history.Input{F: history.Append, Key: key, Value: message}]
		switch {
		case !ok:
			return "unknown message", message
		case seen[message]:
			return "repeated message", message
		case op.Outcome == history.OK && op.Returned < latest:
			return "late message", message
		}
		seen[message], latest = true, max(latest, op.Invoked)
	}
	return "", ""
}

func TestMisplaced(t *testing.T) {
	sent := map[history.Input]history.Operation{
		{F: history.Append, Value: "+a"}: {Invoked: 1, Returned: 2, Outcome: history.OK},
		{F: history.Append, Value: "+b"}: {Invoked: 3, Returned: 4, Outcome: history.Unknown},
		{F: history.Append, Value: "+c"}: {Invoked: 5, Returned: 6, Outcome: history.OK},
	}
	for all, want := range map[string]string{
		"": "", "+a+b+c": "", "+a+c+b": "", "+c": "",
		"+a+d": "unknown message", "+a+b+b": "repeated message", "+b+a": "late message",
	} {
		if got, _ := misplaced("", all, sent); got != want {
			t.Errorf("misplaced(%q) = %q, want %q", all, got, want)
		}
	}
}
