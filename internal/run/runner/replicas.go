//seedbed:allow goroutines of machines report to it, one at a time and in the order of choices

package runner

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/sim"
)

// Replicas checks servers that apply the same sequence, such as the commands of a replicated log. It is a violation if
// two of them report different values for one position, or one does so at different times. In [Setup.CatchUp] it also
// checks that all of them get to the end.
//
// Nodes, processes and the goroutines of machines may call its methods, which are no scheduling points. A program
// can't, so clients ask it and report the answer: see the field Ask.
type Replicas struct {
	// Ask, if not nil, asks a replica for the last position that it has applied, and for the value there, such as a
	// hash of its state. While the run waits for the replicas to catch up, a client of its own calls it for each of
	// them, again and again. After an error it is called again. An empty value is not compared.
	Ask func(p *sim.Process, replica string) (position uint64, value string, err error)

	world    *engine.World
	sequence string
	names    []string
	all      []*replica
	first    map[uint64]report // by position
	order    atomic.Uint32     // tells the race detector that one report comes after the other

	valued, overlapped bool // a value was reported; one was compared with an earlier one

	calm    time.Duration // from when on no fault explains a loop
	looping *replica
}

// A report is what a replica has said of a position.
type report struct {
	replica  *replica
	position uint64
	value    string
	at       time.Duration
	recorded *sketch.Report // nil unless the run is recorded
}

type replica struct {
	id   sim.NodeID
	name string

	reported bool
	life     uint32 // of its node at the last report
	last     report // the position is where it is in that life
	furthest report // in any life

	advanced time.Duration // when it last got beyond best
	best     uint64        // the highest position since the faults ended
	restores int           // since it got there
	restored time.Duration // the first of those
	lagged   bool          // it was behind then
	failure  error         // of the last call of Ask
}

// NewReplicas is scenarios.NewReplicas, which has its documentation.
func NewReplicas(w *sim.World, sequence string, replicas ...string) *Replicas {
	r := &Replicas{
		world: (*engine.World)(w), sequence: sequence, names: slices.Clone(replicas), first: make(map[uint64]report), calm: sim.MaxTime,
	}
	if run, ok := runOf((*engine.World)(w)); ok {
		run.sequences = append(run.sequences, r)
	}
	return r
}

// noteComparisons makes a test fail whose replicas are never compared in any run. Those that only have to catch up
// need no values.
func (r *Replicas) noteComparisons(catchUp bool) {
	if r.valued || !catchUp {
		r.world.Sometimes("two reports for one position of "+r.sequence+" are compared", r.overlapped)
	}
}

// Applied is scenarios.Replicas.Applied, which has its documentation.
func (r *Replicas) Applied(replica string, position uint64, value string) {
	r.atomically(func() {
		applied := r.report(replica, position, value)
		applied.recorded = r.record(applied, false)
		if s := applied.replica; position >= r.position(s) {
			r.move(applied)
		}
		r.compare(applied)
	})
}

// Restored is scenarios.Replicas.Restored, which has its documentation.
func (r *Replicas) Restored(replica string, position uint64) {
	r.atomically(func() {
		restored := r.report(replica, position, r.first[position].value)
		r.record(restored, true)
		r.move(restored)
		r.countRestore(restored.replica)
	})
}

// atomically calls f without a scheduling point, at which a machine could crash or another goroutine report.
func (r *Replicas) atomically(f func()) {
	if r.world.Muted() {
		return
	}
	r.order.Add(1)
	new(sync.Once).Do(f)
	r.order.Add(1)
}

func (r *Replicas) report(name string, position uint64, value string) report {
	return report{r.replica(name), position, value, r.world.Now(), nil}
}

// record keeps a report for the steps of a recorded run of nodes. In other runs it returns nil.
func (r *Replicas) record(said report, restored bool) *sketch.Report {
	trace := r.world.Trace()
	if trace == nil || ability.Any(r.world, ability.RunThreads) {
		return nil
	}
	// A test may report whole logs after each event. Only what is new belongs to a step.
	first, known := r.first[said.position]
	if !restored && known && first.value == said.value && r.current(said.replica) && said.position <= r.position(said.replica) {
		return nil
	}
	recorded := &sketch.Report{
		Event: uint64(len(trace.Events)), Node: int(said.replica.id),
		Sequence: r.sequence, Position: said.position, Value: said.value, Restored: restored,
	}
	record.Of(r.world).Sketches.AddReport(recorded)
	return recorded
}

// replica returns the replica with a name. It panics if there is none.
func (r *Replicas) replica(name string) *replica {
	if i := slices.IndexFunc(r.all, func(s *replica) bool { return s.name == name }); i >= 0 {
		return r.all[i]
	}
	servers := r.serverNames()
	i := slices.Index(servers, name)
	switch {
	case i < 0:
		panic(fmt.Sprintf("scenarios.Replicas of %s: no server has the name %q: want one of %s",
			r.sequence, name, strings.Join(servers, ", ")))
	case len(r.names) > 0 && !slices.Contains(r.names, name):
		panic(fmt.Sprintf("scenarios.Replicas of %s: NewReplicas was not given %q: want one of %s",
			r.sequence, name, strings.Join(r.names, ", ")))
	}
	s := &replica{id: r.world.Servers()[i], name: name}
	r.all = append(r.all, s)
	return s
}

func (r *Replicas) serverNames() (names []string) {
	for _, id := range r.world.Servers() {
		names = append(names, r.world.Name(id))
	}
	return names
}

func (r *Replicas) life(id sim.NodeID) uint32 { return r.world.Actor(id).Life() }

// current reports whether a replica has reported since it last started.
func (r *Replicas) current(s *replica) bool { return s.reported && s.life == r.life(s.id) }

// position returns where a replica is.
func (r *Replicas) position(s *replica) uint64 {
	if !r.current(s) {
		return 0
	}
	return s.last.position
}

// move puts a replica at the position of a report.
func (r *Replicas) move(to report) {
	s := to.replica
	if !r.current(s) {
		s.restores = 0
	}
	s.reported, s.life, s.last = true, r.life(s.id), to
	if to.position >= s.furthest.position {
		s.furthest = to
	}
	if to.position > s.best {
		s.best, s.advanced, s.restores = to.position, to.at, 0
	}
}

// compare checks a report against the first one for its position.
func (r *Replicas) compare(now report) {
	w := r.world
	first, known := r.first[now.position]
	r.valued, r.overlapped = r.valued || now.value != "", r.overlapped || known
	if known && now.value != "" {
		watch.Examined(w).Count("", evidence.Comparisons, 1)
	}
	if !known {
		r.first[now.position] = now
	} else if first.value != now.value && len(r.world.Violations()) == 0 {
		a, b := excerpts(now.value, first.value)
		text := fmt.Sprintf("%s differs at position %d: %s has %s, but %s had %s",
			r.sequence, now.position, now.replica.name, a, first.replica.name, b)
		if first.recorded != nil {
			nodes := []int{int(now.replica.id), int(first.replica.id)}
			record.Of(w).Sketches.Finding = sketch.Finding{Text: text, Earlier: first.recorded, Nodes: nodes}
		}
		r.world.Violate(checkname.Replicas, r.sequence, "%s at %v", text, first.at.Round(time.Microsecond))
	}
}

// excerpts quotes two values. Of long ones it keeps the part in which they begin to differ.
func excerpts(a, b string) (string, string) {
	const longest = 200
	same := 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}
	excerpt := func(value string) string {
		from, before, after := 0, "", ""
		if max(len(a), len(b)) > longest && same > longest/2 {
			from, before = same-longest/2, "..."
		}
		if len(value) > from+longest {
			value, after = value[:from+longest], "..."
		}
		return before + strconv.Quote(value[from:]) + after
	}
	return excerpt(a), excerpt(b)
}
