package invariant

import (
	"cmp"
	"fmt"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/sim"
)

// Unique declares that a key has one value, whichever server says so, and in spite of crashes. For example, a term has one
// leader. The function calls say for each key of which a message tells.
func Unique[M, S any, K, V comparable](g *Group[S], name string, claims func(m M, sender S, say func(key K, value V))) {
	r := g.newRule("Unique", name, claims == nil)
	compareClaims(g, r, claims, func(earlier, later V) bool { return earlier == later })
}

// Grows declares that the number for a key never goes back, whichever server says it, and in spite of crashes. For example,
// each fencing token of a lock is at least as high as the one before. For a number of each server, such as its term, make
// that server a part of the key.
func Grows[M, S any, K comparable, V cmp.Ordered](g *Group[S], name string, claims func(m M, sender S, say func(key K, number V))) {
	r := g.newRule("Grows", name, claims == nil)
	compareClaims(g, r, claims, func(earlier, later V) bool { return earlier <= later })
}

// A claim is what a server has said of a key.
type claim[V any] struct {
	value V
	send
}

// A claimBook has the latest claims for each key. Nothing ranges over its maps.
type claimBook[K, V comparable] struct {
	told    map[K]claim[V] // to another node
	private map[K]claim[V] // that a server has since sent to itself, and may forget
}

// latest returns the last claim for a key that still binds the group.
func (b *claimBook[K, V]) latest(c *checker, key K) (claim[V], bool) {
	private, ok := b.private[key]
	if ok && !c.isForgotten(private.send) {
		return private, true
	}
	told, ok := b.told[key]
	return told, ok
}

// add adds a claim. Of several with the same value, reports name the first.
func (b *claimBook[K, V]) add(key K, latest claim[V]) {
	told, isTold := b.told[key]
	switch {
	case isTold && told.value == latest.value:
	case latest.toItself:
		b.private[key] = latest
	default:
		b.told[key] = latest
		delete(b.private, key)
	}
}

// compareClaims checks that each value of a key may follow the one before.
func compareClaims[M, S any, K, V comparable](g *Group[S], r *rule, claims func(M, S, func(K, V)), mayFollow func(earlier, later V) bool) {
	book := claimBook[K, V]{told: make(map[K]claim[V]), private: make(map[K]claim[V])}
	var current send
	compared := false // a key has been said twice
	say := func(key K, value V) {
		earlier, known := book.latest(g.checker, key)
		book.add(key, claim[V]{value, current})
		// In a correct system a key may well be said only once, as a vote is. That is worth a note, and no failure.
		if !r.examined || known && !compared {
			compared = known
			g.world.Examined.CountUse(evidence.Claims, r.name, known)
		}
		r.count()
		if known && !mayFollow(earlier.value, value) {
			describe := record.Describe
			r.violate("%s, which gives the key %s the value %s, but %s gave it the value %s at %v",
				g.says(current), describe(key), describe(value),
				g.world.Name(earlier.from), describe(earlier.value), earlier.at.Round(time.Microsecond))
		}
	}
	atSends(g, r, func(s send, m M, sender S) {
		current = s
		claims(m, sender, say)
	})
}

// GrowsWhileUp declares that a server's number for a key never goes back until that server restarts, as its commit index
// must not. The function is called after each handler, and calls say for each key.
func GrowsWhileUp[S any, K comparable, V cmp.Ordered](g *Group[S], name string, numbers func(state S, say func(key K, number V))) {
	r := g.newRule("GrowsWhileUp", name, numbers == nil)
	type life struct {
		number  uint32
		highest map[K]V // nothing ranges over it
	}
	lives := make(map[sim.NodeID]*life)
	var server sim.NodeID
	var current *life
	say := func(key K, number V) {
		highest, known := current.highest[key]
		if !known || number != highest {
			current.highest[key] = number
		}
		if !known {
			return
		}
		r.count()
		if number < highest {
			describe := record.Describe
			r.violate("at %s, the number for %s goes back from %s to %s",
				g.world.Name(server), describe(key), describe(highest), describe(number))
		}
	}
	g.world.Observe(engine.HandlerReturns, engine.ObserverFunc(func(e engine.Event) {
		id := e.Actor.ID()
		state, ok := g.memory(id)
		if !ok {
			return
		}
		server, current = id, lives[id]
		number := g.world.Actor(id).Life()
		if current == nil || current.number != number {
			current = &life{number, make(map[K]V)}
			lives[id] = current
		}
		defer r.catchPanic(id)
		numbers(state, say)
	}))
}

// RoundTrip declares that an operation succeeds only after news of it has reached this many servers, and has come back
// from each of them, by any chain of messages. A linearizable store needs that for its quorum, even for a read.
//
// Don't declare it for a system that answers by a lease, or from a value that never changes. Neither does it fit clients
// that record the retry of a request as a new operation, which the server then answers from its memory.
func RoundTrip(w *sim.World, servers int) {
	const mostServers = 64
	if servers < 1 || len(w.Servers()) > mostServers {
		panic(fmt.Sprintf("invariant.RoundTrip: a quorum of %d among %d servers: want at least 1, among at most %d",
			servers, len(w.Servers()), mostServers))
	}
	r := checkerOf(w).newRule("RoundTrip", "each answer needs a round trip to a quorum", false)
	atAnswers(r.world.World, func(client sim.NodeID, reached int) {
		r.count()
		if reached < servers {
			r.violate("%s gets an answer after a round trip to only %s, and a quorum is %d",
				w.Name(client), prose.Count(reached, "server"), servers)
		}
	})
}
