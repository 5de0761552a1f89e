package invariant

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/watch"
)

// Pairs declares a rule about any two messages of a type, whichever servers send them, and in spite of crashes. For example,
// of two commands that conflict, the one that is decided for the later time depends on the other. The function is called
// with each pair in both orders, and must return true for both.
//
// If a server sends equal messages, as in a broadcast or a retry, they count as one. Each message is compared with the last
// 1,000 others, and a test says if a run had more. The rule has examined nothing until there are two messages.
func Pairs[M, S any](g *Group[S], name string, holds func(a, b M) bool) {
	r := &pairRule[M]{rule: g.newRule("Pairs", name, holds == nil), holds: holds}
	atSends(g, r.rule, func(s send, m M, _ S) { r.check(s, m) })
}

// pairWindow is with how many earlier messages each one is compared, so that the cost of a long run stays linear.
const pairWindow = 1000

// A pairRule is a rule of [Pairs].
type pairRule[M any] struct {
	*rule
	holds        func(a, b M) bool
	window       []sentMessage[M] // the oldest first; no two have the same sender and fingerprint
	fingerprints watch.Fingerprints
	overflowed   bool // a message has left the window
}

// A sentMessage is a message in the window.
type sentMessage[M any] struct {
	send
	message     M
	fingerprint uint64 // when it was sent
}

// check compares a message with those in the window, and adds it.
func (r *pairRule[M]) check(s send, m M) {
	latest := sentMessage[M]{s, m, r.fingerprints.Of(m)}
	repeated := r.find(&latest)
	switch {
	case repeated < 0:
	case r.isForgotten(r.window[repeated].send): // so it has not been compared with all that came later
		r.window = slices.Delete(r.window, repeated, repeated+1)
	default:
		if !s.toItself {
			r.window[repeated].toItself = false
		}
		return
	}

	if r.compare(&latest) {
		r.count()
	}
	r.add(latest)
}

// find returns the index of an equal message of the same sender, or -1. That is mostly the last one.
func (r *pairRule[M]) find(m *sentMessage[M]) int {
	for i := len(r.window) - 1; i >= 0; i-- {
		if r.window[i].fingerprint == m.fingerprint && r.window[i].from == m.from {
			return i
		}
	}
	return -1
}

// compare checks each pair that a new message makes, and reports whether there was any.
func (r *pairRule[M]) compare(latest *sentMessage[M]) (compared bool) {
	for i := range r.window {
		earlier := &r.window[i]
		if r.isForgotten(earlier.send) {
			continue
		}
		compared = true
		if r.holds(earlier.message, latest.message) && r.holds(latest.message, earlier.message) {
			continue
		}

		// The rule keeps a message for longer than its receivers do, and a server may have reused its memory by now.
		if r.fingerprints.Of(earlier.message) != earlier.fingerprint {
			r.world.Examined.Omit(fmt.Sprintf("the invariant %q for messages whose memory was reused", r.name))
			continue
		}
		r.violate("%s, which does not agree with the %s that %s sent at %v\nnow:     %s\nearlier: %s",
			r.says(latest.send), earlier.kind, r.world.Name(earlier.from), earlier.at.Round(time.Microsecond),
			record.Describe(latest.message), record.Describe(earlier.message))
		break
	}
	return compared
}

// add adds a message to the window, in place of the oldest if that is full.
func (r *pairRule[M]) add(m sentMessage[M]) {
	if len(r.window) == pairWindow {
		if !r.overflowed {
			r.world.Examined.Omit(fmt.Sprintf("the invariant %q for two messages that are more than %s apart",
				r.name, prose.LargeCount(pairWindow, "message")))
		}
		r.overflowed = true
		r.window = r.window[1:]
	}
	r.window = append(r.window, m)
}
