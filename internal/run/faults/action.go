package faults

import "seedbed.example/internal/core/faultkind"

// Action lets the operator begin one of the actions of a world, such as a backup: see scenarios.Setup.Actions. It is no
// failure, but it is placed, shrunk and saved as faults are. An action that has begun goes on when its entry ends.
type Action struct {
	Name string `json:"name" doc:"the name of the action"`
}

func (Action) row() row {
	return row{
		id:        faultkind.Action,
		family:    Operations,
		summary:   "the operator carries out one of the actions of the world",
		standsFor: "backup, restore, removal of a member",
		harmless:  true,
		generator: generator{needs: hasActions, make: (*draw).action, series: (*draw).actions},
	}
}

func (f Action) String() string { return "let the operator do “" + f.Name + "”" }

func (f Action) check(s Shape) error { return checkName("name", f.Name, s.Actions) }

func (f Action) inject(in *Injector) func() {
	hit := in.awaitHit()
	if in.operator != nil {
		in.operator(f.Name, hit)
	}
	return func() {}
}

// An operator carries out an [Action]. It calls began when it gets to that.
type operator = func(name string, began func())

func (d *draw) action() Fault { return Action{d.shape.Actions[d.N(uint64(len(d.shape.Actions)))]} }

// actions draws enough entries for a sequence, such as a backup and then a restore.
func (d *draw) actions() (plan Plan) {
	for range d.N(uint64(2 + 2*len(d.shape.Actions))) {
		plan = append(plan, Entry{At: d.between(0, d.shape.Span*9/10), Fault: d.action()})
	}
	return plan
}
