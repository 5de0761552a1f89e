package compare

import (
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A CAPRow is the result of [CAP] for one design.
type CAPRow struct {
	Design       string           `json:"design"`
	Minority     Answers          `json:"minority"` // clients on the smaller side, where the leader was
	Majority     Answers          `json:"majority"`
	Acknowledged int              `json:"acknowledged"` // acknowledged writes to keys that are written once
	Missing      int              `json:"missing"`      // those of them that a client of the majority cannot read at the end
	Staleness    Stale            `json:"staleness"`
	Linearizable checkers.Verdict `json:"linearizable"`
	Differ       int              `json:"differ"`    // replicas whose values differ from the first replica's at the end
	Partition    string           `json:"partition"` // "PA": most operations were answered on both sides; "PC": they were not
}

// Answers counts operations, and those answered before the client's deadline.
type Answers struct {
	Reads          int `json:"reads"`
	ReadsAnswered  int `json:"readsAnswered"`
	Writes         int `json:"writes"`
	WritesAnswered int `json:"writesAnswered"`
}

// Stale counts reads and stale reads.
type Stale struct {
	Reads  int           `json:"reads"`
	Stale  int           `json:"stale"`
	Behind time.Duration `json:"maxBehindNanoseconds"` // how far the most stale read was behind
}

// The schedule of [CAP].
const (
	capReplicas   = 5
	partitionedAt = 2 * time.Second
	clientsEndAt  = 6 * time.Second
	capEndsAt     = 9 * time.Second // replicas have had time to converge
	capPace       = 40 * time.Millisecond
)

// CAP runs a design through a partition. The minority is the leader and one
// more replica, or the first two replicas if there is no leader.
func CAP(d Design, seed uint64, set Settings) CAPRow {
	healedAt, capDeadline := partitionedAt+set.duration(capPartition), set.duration(capTimeout)
	w := runner.NewWorld(sim.Options{Choices: choice.Seed(seed)})
	defer w.Close()
	deployment := d.Deploy(w, capReplicas, 10*time.Millisecond)
	c := &clients{deployment: deployment, deadline: capDeadline, pace: capPace, until: clientsEndAt}
	c.start(w)
	w.RunUntil(partitionedAt)
	minority := minorityOf(deployment)
	cut := partition(w, deployment, minority)
	w.RunUntil(healedAt)
	for _, handle := range cut {
		w.Network().Remove(handle)
	}
	w.RunUntil(capEndsAt)

	row := CAPRow{Design: d.ID}
	row.Missing, row.Acknowledged = missingWrites(w, deployment)
	operations := w.History().Operations()
	for i := range operations {
		op := &operations[i]
		if op.Call < partitionedAt || op.Call >= healedAt-capDeadline {
			continue
		}
		side := &row.Majority
		if slices.Contains(minority, deployment.Replicas[op.Client-1]) {
			side = &row.Minority
		}
		side.count(op)
	}
	row.Staleness = staleness(w.History())
	row.Linearizable = linearizable(w)
	row.Differ = len(checkers.Converged(replicaStates(w, deployment)))
	row.Partition = "PC"
	if row.Minority.available() && row.Majority.available() {
		row.Partition = "PA"
	}
	return row
}

// minorityOf returns the replicas of the smaller side.
func minorityOf(d Deployment) []sim.NodeID {
	leader := d.Leader()
	if leader == 0 {
		leader = d.Replicas[0]
	}
	other := d.Replicas[0]
	if other == leader {
		other = d.Replicas[1]
	}
	return []sim.NodeID{leader, other}
}

// partition cuts all links between the minority with its clients and the rest.
func partition(w *sim.World, d Deployment, minority []sim.NodeID) []network.Handle {
	var small, large []int
	for i, id := range d.Replicas {
		side := &large
		if slices.Contains(minority, id) {
			side = &small
		}
		*side = append(*side, int(id), int(w.Clients()[i]))
	}
	for _, id := range d.Others {
		large = append(large, int(id))
	}
	return []network.Handle{
		w.Network().Impose(network.Condition{From: small, To: large, Cut: true}),
		w.Network().Impose(network.Condition{From: large, To: small, Cut: true}),
	}
}

func (a *Answers) count(op *history.Operation) {
	answered := 0
	if op.Outcome == history.OK {
		answered = 1
	}
	if op.Input.(history.Input).F == history.Read {
		a.Reads++
		a.ReadsAnswered += answered
	} else {
		a.Writes++
		a.WritesAnswered += answered
	}
}

// available reports whether more than half of the reads and of the writes were
// answered.
func (a *Answers) available() bool {
	return 2*a.ReadsAnswered > a.Reads && 2*a.WritesAnswered > a.Writes
}

// missingWrites reads every key that was written once, as a client next to the
// last replica. It returns the number of acknowledged writes and of those whose
// value is missing. The reads are not part of the history.
func missingWrites(w *sim.World, d Deployment) (missing, acknowledged int) {
	var written []history.Input
	for _, op := range w.History().Operations() {
		if in := op.Input.(history.Input); op.Outcome == history.OK && writtenOnce(in) {
			written = append(written, in)
		}
	}
	w.Go("auditor", func(p *sim.Process) {
		store := d.Open(p, d.Replicas[len(d.Replicas)-1], time.Minute)
		for _, in := range written {
			if out, err := store.Do(history.Input{F: history.Read, Key: in.Key}); err == nil && out.Value != in.Value {
				missing++
			}
		}
	})
	auditor := w.Clients()[len(w.Clients())-1]
	w.RunWhile(func() bool { return !w.Finished(auditor) }, w.Now()+time.Hour)
	return missing, len(written)
}

func replicaStates(w *sim.World, d Deployment) []checkers.Replica {
	var replicas []checkers.Replica
	for _, id := range d.Replicas {
		replicas = append(replicas, checkers.Replica{Name: w.Name(id), State: d.Values(id)})
	}
	return replicas
}

func staleness(h *history.History) Stale {
	measured := checkers.MeasureStaleness(h)
	return Stale{measured.Reads, len(measured.Stale), measured.MaxBehind}
}

func linearizable(w *sim.World) checkers.Verdict {
	verdict, _ := runner.Linearizable(w, "kv")()
	return verdict
}
