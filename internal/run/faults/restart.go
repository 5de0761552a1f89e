package faults

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// SlowStart makes the starts of a machine's program take time. During the first four times By of each start, some of the
// calls that open a file or bind a socket take up to By, while other goroutines go on. Requests, signals and crashes then
// meet a program that has loaded only a part of its data. SlowStart has no effect on nodes that are no machines.
type SlowStart struct {
	Node sim.NodeID  `json:"node" doc:"the machine"`
	Rate choice.Rate `json:"rate" doc:"how many of the calls that open a file or bind a socket are slow"`
	By   Duration    `json:"by" doc:"the longest delay; a start lasts four times as long" range:"1ms..1h"`
}

func (SlowStart) row() row {
	return row{
		id:        faultkind.SlowStart,
		family:    Machines,
		summary:   "the starts of a program take time, during which it may get requests and signals",
		standsFor: "cold page cache, much data to load",
		drawnBy:   "the profile restart",
		relative:  faultkind.Pause,
		takesDown: true,
		notesHits: true,
		generator: generator{needs: hasSystemCalls, each: eachNode, make: func(d *draw) Fault {
			if slices.Contains(d.shape.Databases, d.self()) {
				return nil
			}
			longest := min(max(d.shape.Span/40<<d.N(4), time.Millisecond), time.Hour)
			return SlowStart{d.self(), choice.Always >> d.N(5), Duration(longest)}
		}},
	}
}

func (f SlowStart) String() string {
	return fmt.Sprintf("slow down the starts of node %v: %v of its calls that open or bind take up to %v", f.Node, f.Rate, f.By)
}

func (f SlowStart) inject(in *Injector) func() {
	hit := in.awaitHit()
	return atPart(in.partsOf(f.Node).Startup, func(startup ability.Startup) func() {
		return startup.Slow(f.Rate, time.Duration(f.By), hit)
	})
}

// restartGenerators are those of the profile "restart". A fault at a random time rarely comes between an acknowledgement
// and the write that should have preceded it, or within a start.
var restartGenerators = generatorsOf(Place{}, SlowStart{}, Stop{}, PowerLoss{})

// afterAnswers draws entries without an end, since nobody knows when the next answer is sent.
func (d *draw) afterAnswers() (plan Plan) {
	for range d.N(uint64(4 + d.tempo)) {
		e := Entry{At: d.between(0, d.shape.Span*9/10), Fault: d.afterAnswer()}
		if e.Fault != nil {
			plan = append(plan, e)
		}
	}
	return plan
}

// afterAnswer draws a stop, kill or crash just after a server has answered a client, or nil if the shape allows none.
func (d *draw) afterAnswer() Fault {
	servers := slices.DeleteFunc(d.others(0), func(node sim.NodeID) bool {
		return slices.Contains(d.shape.Databases, node) || slices.Contains(d.shape.Reliable, node)
	})
	if len(servers) == 0 || d.allowed.Excludes(faultkind.Point) {
		return nil
	}
	node := servers[d.N(uint64(len(servers)))]
	kinds := slices.DeleteFunc([]faultkind.ID{faultkind.Crash, faultkind.Kill, faultkind.Stop}, func(kind faultkind.ID) bool {
		return !d.allowed.permits(kind) || kind == faultkind.Stop && d.shape.versions(node) == 0
	})
	if len(kinds) == 0 {
		return nil
	}
	// The server is mostly down so briefly that the rest of the burst meets its start.
	down := time.Millisecond << min(d.N(9), d.N(9))
	return Place{
		Node: node, Operation: string(opkind.Answer), After: true, Times: int(1 + d.N(burstOfAnswers)),
		Then: string(kinds[d.N(uint64(len(kinds)))]), Lasts: Duration(down),
	}
}

// burstOfAnswers is the number of operations that a client of package scenarios sends in a row.
const burstOfAnswers = 5

// restartsOneIn is how rare the profile "restart" is in the mix.
const restartsOneIn = 8

// picksRestarts draws whether a run of the mix has the profile "restart". That is for services, whose clients wait for
// acknowledgements.
func picksRestarts(source choice.Source, a *Allowance) bool {
	service := a.shape.SystemCalls && (hasVersions(a.shape) || a.requests(faultkind.Place))
	if !service || !restartGenerators[0].fits(a) {
		return false
	}
	return choice.NewStream(source, "plan", "restarts").N(restartsOneIn) == 1
}
