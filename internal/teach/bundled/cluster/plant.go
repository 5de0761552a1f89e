package cluster

import (
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
)

// Plant plants a mistake in rules that are otherwise final. It takes the mistake out again in the middle of a run that
// asks for that, which is how a page finds the step in which the mistake acts.
func Plant[Rules any](w *sim.World, mistakes mistake.List[Rules], id string, rules *Rules) {
	event := surroundings.Of((*engine.World)(w)).RepairAfter
	if event > 0 {
		correct := *rules
		w.AfterEach(func() {
			if uint64(len(w.Trace().Events)) >= event {
				*rules = correct
			}
		})
	}
	mistakes.Plant(id, rules)
}
