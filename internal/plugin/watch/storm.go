package watch

import (
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
)

// Messages multiply if handlers answer one with several, again and again. Other things fill a network too, and each of these
// limits tells one of them apart.
const (
	leastRises  = 32   // handlers have made more messages be in flight than ever. A large batch takes only one
	leastOnLink = 2000 // messages of the kind have gone over one link. A broadcast to many nodes has few on each

	// They are so many times the requests of clients and the periodic timers. In the backlog of a slow or paused node, each
	// message has one of those as its cause.
	leastFactor = 10
)

// storms is the observer that finds kinds of message which multiply. It is told nothing until many are in flight.
type storms struct {
	rises   map[*engine.Kind]int
	kinds   []*engine.Kind // the keys of rises
	handler uint64         // the event of the latest rise
}

func watchStorms(w *engine.World) {
	s := new(storms)
	w.Attach(s)
	w.Observe(engine.Crowding, s)
}

// Observe implements [engine.Observer].
func (s *storms) Observe(e engine.Event) {
	handler, kind := e.Actor.World().Counts().Events, e.Packet.Kind
	if handler == s.handler || engine.IsKernelPacket(e.Packet.Message) { // a download has any number of packets
		return
	}
	s.handler = handler
	if s.rises == nil {
		s.rises = make(map[*engine.Kind]int)
	}
	if s.rises[kind] == 0 {
		s.kinds = append(s.kinds, kind)
	}
	s.rises[kind]++
}

// Storms describes each kind of message that has multiplied in the run of a seed.
func Storms(w *engine.World, seed uint64) (found []evidence.Slowdown) {
	s := engine.Attached[storms](w)
	for _, kind := range s.kinds {
		if s.rises[kind] < leastRises {
			continue
		}
		from, to, messages := w.Network().Busiest(kind.Network)
		causes := outsideCauses(w)
		if messages < leastOnLink || messages < leastFactor*causes {
			continue
		}
		found = append(found, evidence.Slowdown{
			Cause: "the message " + kind.Full + " multiplies",
			Example: fmt.Sprintf("with seed %d, %s sent it to %s %s, although the run had only %s requests and periodic timers", seed,
				w.Name(engine.NodeID(from)), w.Name(engine.NodeID(to)), prose.LargeCount(messages, "time"), prose.Large(causes)),
			Remedy: "See whether a handler answers each stale or duplicate message with several",
		})
	}
	return found
}

// outsideCauses counts what makes servers send, other than each other's messages.
func outsideCauses(w *engine.World) uint64 {
	causes := uint64(engine.Attached[timerLengths](w).repeated.total)
	for _, client := range w.Clients() {
		sent := w.Network().Sent(int(client))
		for _, kind := range sorted.Keys(sent) {
			causes += sent[kind]
		}
	}
	return causes
}
