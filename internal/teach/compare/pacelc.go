package compare

import (
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/stats"
	"seedbed.example/internal/run/runner"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A PACELCRow is the result of [PACELC] for one design.
type PACELCRow struct {
	Design       string           `json:"design"`
	Reads        []Latency        `json:"reads"`  // from each region
	Writes       []Latency        `json:"writes"` // from each region
	Staleness    Stale            `json:"staleness"`
	Linearizable checkers.Verdict `json:"linearizable"`
	Else         string           `json:"else"` // "EC": no read was stale; "EL": some reads were, in exchange for latency
}

// A Latency summarizes how long the answered operations took.
type Latency struct {
	Count  int           `json:"count"`
	Median time.Duration `json:"medianNanoseconds"`
	Worst  time.Duration `json:"worstNanoseconds"` // the 99th percentile
}

// Regions are the locations of PACELC's replicas, one replica in each. The
// leader, if there is one, is in the first region.
var Regions = []string{"west", "middle", "east"}

// oneWay is the minimum latency between regions. The distances are those
// between the two coasts of North America and Europe.
var oneWay = [][]time.Duration{
	{500 * time.Microsecond, 35 * time.Millisecond, 75 * time.Millisecond},
	{35 * time.Millisecond, 500 * time.Microsecond, 45 * time.Millisecond},
	{75 * time.Millisecond, 45 * time.Millisecond, 500 * time.Microsecond},
}

// The schedule of [PACELC].
const (
	pacelcRoundTrip = 200 * time.Millisecond // more than a round trip between the most distant regions
	measuredFrom    = 10 * time.Second       // by then the leader is in the first region
	measuredUntil   = 40 * time.Second
	pacelcDeadline  = 3 * time.Second
	pacelcPace      = 60 * time.Millisecond
)

// PACELC runs a design in three regions, without faults.
func PACELC(d Design, seed uint64, set Settings) PACELCRow {
	percent := time.Duration(set.of(pacelcDistance))
	w := runner.NewWorld(sim.Options{Choices: choice.Seed(seed)})
	defer w.Close()
	w.Network().SetLatency(network.Constant(0)) // until all nodes have a region
	deployment := d.Deploy(w, len(Regions), pacelcRoundTrip*percent/100)
	c := &clients{deployment: deployment, deadline: pacelcDeadline, pace: pacelcPace, from: measuredFrom, until: measuredUntil}
	c.start(w)
	setRegions(w, deployment, percent)
	if deployment.TransferLeadership != nil {
		w.Go("operator", func(p *sim.Process) {
			for deployment.Leader() != deployment.Replicas[0] {
				p.Sleep(time.Second)
				deployment.TransferLeadership(p, deployment.Replicas[0])
			}
		})
	}
	w.RunUntil(measuredUntil + pacelcDeadline)

	row := PACELCRow{Design: d.ID, Staleness: staleness(w.History()), Linearizable: linearizable(w), Else: "EC"}
	if row.Staleness.Stale > 0 {
		row.Else = "EL"
	}
	for i := range Regions {
		row.Reads = append(row.Reads, latency(w.History(), i+1, history.Read))
		row.Writes = append(row.Writes, latency(w.History(), i+1, history.Write))
	}
	return row
}

// setRegions places each replica with its client in a region of its own, and
// all other nodes in the first. It scales the distances between regions.
func setRegions(w *sim.World, d Deployment, percent time.Duration) {
	latencies := make(network.Regions, len(oneWay))
	for i, row := range oneWay {
		for j, shortest := range row {
			if i != j {
				shortest = shortest * percent / 100
			}
			latencies[i] = append(latencies[i], network.Uniform(shortest, shortest+shortest/10))
		}
	}
	regionOf := make([]int, int(w.Clients()[len(w.Clients())-1]))
	for i, id := range d.Replicas {
		regionOf[id-1], regionOf[w.Clients()[i]-1] = i, i
	}
	if err := w.Network().SetRegions(regionOf, latencies); err != nil {
		panic(err) // oneWay is not square
	}
}

// Mean returns the mean of the regions' medians. Each region counts the same,
// although clients of a distant region complete fewer operations.
func Mean(regions []Latency) time.Duration {
	if len(regions) == 0 {
		return 0
	}
	medians := make([]float64, len(regions))
	for i, r := range regions {
		medians[i] = float64(r.Median)
	}
	return time.Duration(stats.Mean(medians))
}

// latency summarizes the reads or the writes of a client that were answered.
func latency(h *history.History, client int, f history.Function) Latency {
	var took []float64
	operations := h.Operations()
	for i := range operations {
		op := &operations[i]
		if op.Outcome == history.OK && op.Input.(history.Input).F == f && op.Client == client {
			took = append(took, float64(op.Return-op.Call))
		}
	}
	if len(took) == 0 {
		return Latency{}
	}
	q := stats.Quantiles(took, 0.5, 0.99)
	return Latency{Count: len(took), Median: time.Duration(q[0]), Worst: time.Duration(q[1])}
}
