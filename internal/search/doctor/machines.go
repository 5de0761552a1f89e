package doctor

import (
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/sim"
)

// onMachines corrects the diagnosis of runs with machines, on which clocks, random numbers and the order of goroutines
// and maps all depend on the seed. Changed are the package variables that have differed between the runs.
func onMachines(found diagnosis, d *Difference, changed []string, names map[sim.NodeID]string) diagnosis {
	const most = 5
	if d != nil && len(d.First) > 0 && len(d.Second) > 0 && d.First[0].Name == traffic.SQL {
		first, _, _ := strings.Cut(d.First[0].Detail, " -> ")
		if second, _, _ := strings.Cut(d.Second[0].Detail, " -> "); first == second {
			return diagnosis{SQL, true, "The runs are the same until PostgreSQL gives different answers to " + first + "."}
		}
	}
	vague := !found.sure && found.cause != Address && found.cause != KeptState
	if len(changed) > 0 && (vague || found.cause == KeptState || found.cause == Goroutines) {
		list := prose.FirstFew(changed, most)
		return diagnosis{KeptState, found.cause == KeptState && found.sure, "Machines start with the package " +
			"variables of the test, and the test or one of its goroutines changes these between runs: " + list + "."}
	}
	switch {
	case !vague || d == nil:
	case len(d.First) == 0 && len(d.Second) == 0 && d.Verdicts[0] == d.Verdicts[1]:
		return diagnosis{Unsimulated, false, "The runs differ only in bytes that a machine writes."}
	case len(d.First) > 0 && (d.First[0].Kind == sim.CallEvent || d.First[0].Kind == sim.NoteEvent):
		if name, ok := names[d.First[0].Node]; ok {
			return diagnosis{Unsimulated, false, "The first difference is in what the program of " + name + " does."}
		}
	}
	return found
}

// programs returns the names of the nodes that have made system calls.
func (r *recording) programs() map[sim.NodeID]string {
	booted, names := make(map[sim.NodeID]string), make(map[sim.NodeID]string)
	for _, e := range r.events {
		switch e.Kind {
		case sim.BootEvent:
			booted[e.Node] = e.Name
		case sim.CallEvent:
			names[e.Node] = booted[e.Node]
		}
	}
	return names
}
