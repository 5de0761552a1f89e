package versions

import (
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
)

// noteStart notes the version with which a node or a program starts. Only a start can make the versions mixed.
func (t *table) noteStart(e engine.Event) {
	s := t.server(e.Actor.ID())
	if s.count < 2 {
		return
	}
	if s.started && s.running != s.next {
		t.changed = true
	}
	s.started, s.running = true, s.next

	for i, other := range t.servers {
		if other.started && other.running != s.running && t.Up(engine.NodeID(i+1)) {
			t.mixed = true
		}
	}
}

// AddEvidence adds whether a run had mixed versions, and which fields the conversion of its messages has dropped. If only
// one server has several versions, it adds whether that has changed its version. If none has, it adds nothing.
func AddEvidence(w *engine.World, all *evidence.Evidence) {
	t := engine.Attached[table](w)
	if t == nil {
		return
	}
	upgradable := 0
	for _, s := range t.servers {
		if s.count > 1 {
			upgradable++
		}
	}
	switch {
	case upgradable == 1:
		all.AddItem(runItem(evidence.ChangedVersions, t.changed))
	case upgradable > 1:
		all.AddItem(runItem(evidence.MixedVersions, t.mixed))
	}
	for _, field := range sorted.Keys(t.dropped) {
		all.AddItem(evidence.Item{What: evidence.DroppedField(field), Count: t.dropped[field]})
	}
}

// runItem returns an item that counts the run if something has happened in it.
func runItem(what string, happened bool) evidence.Item {
	if happened {
		return evidence.Item{What: what, Count: 1}
	}
	return evidence.Item{What: what}
}
