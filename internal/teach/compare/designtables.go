package compare

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/runner"
)

// A designComparison runs every design in the same simulation.
type designComparison[R any] struct {
	id, short  string
	setup      string // of the simulation
	sliders    []Slider
	columns    []Row // legend of the table
	conclusion string
	run        func(Design, uint64, Settings) R
	table      func(Printer, []R)
	chart      func(Printer, []R)
	charts     func([]R) []chart.Chart // for [Draw]
}

func capComparison() Comparison {
	return designComparison[CAPRow]{
		id: "cap", short: "what does each design give up during a partition?",
		setup: `Five replicas in one data center, with a client next to each. For three seconds, a
partition cuts off two replicas and their clients: the leader, if the design has one,
and another replica. Clients time out after 300 ms.`,
		columns: []Row{
			{"writes lost", "acknowledged writes, to keys that are written only once, that a client on the majority side does not find at the end"},
			{"stale by", "age of the newer, acknowledged write when a stale read began, at most"},
			{"differ", "replicas whose data differ from the first one's at the end"},
			{"PA", "available: most requests were answered on both sides of the partition (PACELC, Abadi 2012)"},
			{"PC", "consistent: they were not"},
		},
		conclusion: `Linearizable designs answer on at most one side of the partition, except that a leader
with a lease answers reads until the lease expires. Designs that answer on both sides
return stale reads. They also lose acknowledged writes, unless replicas exchange them
later. Even then, the last writer wins: of two writes to the same key, one is dropped.`,
		sliders: []Slider{capPartition, capTimeout},
		run:     CAP, table: capTable, chart: capChart, charts: capCharts,
	}.comparison()
}

func pacelcComparison() Comparison {
	return designComparison[PACELCRow]{
		id: "pacelc", short: "how much latency does consistency cost without faults?",
		setup: `Three replicas in three regions, with a client next to each: west, middle and east,
like the west coast and the east coast of North America, and Europe. A message takes
35 ms from west to middle, 45 ms from middle to east, 75 ms from west to east, and up
to 10% more. The leader and the view service are in the west. There are no faults.`,
		columns: []Row{
			{"reads, writes", "median latency in ms of the clients in the west, middle and east"},
			{"stale by", "age of the newer, acknowledged write when a stale read began, at most"},
			{"EL", "lower latency: some reads were stale (PACELC, Abadi 2012)"},
			{"EC", "consistent: no read was stale"},
		},
		conclusion: `A linearizable read waits for the leader, a quorum, or both, unless the client is next
to a leader with a lease. Reads that are fast in every region may be stale. The fewer
replicas a write waits for, the faster it is, and the easier it is lost in a failure:
see the comparison cap.`,
		sliders: []Slider{pacelcDistance},
		run:     PACELC, table: pacelcTable, chart: pacelcChart, charts: pacelcCharts,
	}.comparison()
}

func (one designComparison[R]) comparison() Comparison {
	run := func(seed uint64, only []string) (Report, error) {
		designs, err := designsOf(only)
		if err != nil {
			return Report{}, err
		}
		rows := each(designs, func(d Design) R { return one.run(d, seed, nil) })
		lesson := strings.ReplaceAll(one.conclusion, "\n", " ")
		object := map[string]any{"comparison": one.id, "seed": seed, "designs": rows, "lesson": lesson}
		return Report{object, func(p Printer) {
			fmt.Fprintf(p.Out, "%s\n\n", one.setup)
			one.table(p, rows)
			fmt.Fprintln(p.Out)
			p.Rows(one.columns)
			fmt.Fprintln(p.Out)
			one.chart(p, rows)
			if len(only) == 0 { // the conclusion is about all designs
				fmt.Fprintf(p.Out, "\n%s\n", one.conclusion)
			}
			fmt.Fprintf(p.Out, "\n%s\n", p.Bold("Designs:"))
			p.Rows(each(designs, Design.term))
		}}, nil
	}
	figure := study[Design, R]{
		variants: Designs(), terms: each(Designs(), Design.term),
		run: one.run, charts: one.charts, lesson: func([]R) string { return one.conclusion },
	}
	return Comparison{
		ID: one.id, Question: one.short, Setup: one.setup, OfDesigns: true, Run: run,
		Sliders: one.sliders, draw: figure.draw,
	}
}

func (d Design) term() Row { return Row{d.ID, d.Summary} }

// designsOf returns the designs whose names begin with one of these prefixes, or
// all if there are no prefixes.
func designsOf(only []string) ([]Design, error) {
	all := Designs()
	if len(only) == 0 {
		return all, nil
	}
	names := each(all, func(d Design) string { return d.ID })
	var wanted []Design
	for _, prefix := range only {
		if prefix == "" || !slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, prefix) }) {
			return nil, &runner.UnknownError{What: "design", Name: prefix, Known: names}
		}
	}
	for _, d := range all {
		if slices.ContainsFunc(only, func(prefix string) bool { return strings.HasPrefix(d.ID, prefix) }) {
			wanted = append(wanted, d)
		}
	}
	return wanted, nil
}

func capTable(p Printer, rows []CAPRow) {
	table := tabwriter.NewWriter(p.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\tlinearizable\twrites lost\tstale reads\tstale by\tdiffer\tPA or PC")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s\t%d of %d\t%s\t%s\t%d\t%s\n",
			r.Design, yesNo(r.Linearizable), r.Missing, r.Acknowledged, staleReads(r.Staleness), staleBy(r.Staleness), r.Differ, r.Partition)
	}
	table.Flush()
}

func capChart(p Printer, rows []CAPRow) {
	table := tabwriter.NewWriter(p.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "answered during the partition\tminority: reads\tminority: writes\tmajority: reads\tmajority: writes")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n", r.Design,
			shareBar(r.Minority.ReadsAnswered, r.Minority.Reads), shareBar(r.Minority.WritesAnswered, r.Minority.Writes),
			shareBar(r.Majority.ReadsAnswered, r.Majority.Reads), shareBar(r.Majority.WritesAnswered, r.Majority.Writes))
	}
	table.Flush()
}

func pacelcTable(p Printer, rows []PACELCRow) {
	table := tabwriter.NewWriter(p.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\treads\twrites\tstale reads\tstale by\tlinearizable\tEL or EC")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\t%s\t%s\n",
			r.Design, medians(r.Reads), medians(r.Writes), staleReads(r.Staleness), staleBy(r.Staleness), yesNo(r.Linearizable), r.Else)
	}
	table.Flush()
}

func pacelcChart(p Printer, rows []PACELCRow) {
	longest := time.Duration(1)
	for _, r := range rows {
		longest = max(longest, Mean(r.Reads), Mean(r.Writes))
	}
	table := tabwriter.NewWriter(p.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "mean latency in ms\treads\twrites\tstale reads")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s %s\t%s %s\t%s\n", r.Design,
			bar(int64(Mean(r.Reads)), int64(longest)), milliseconds(Mean(r.Reads)),
			bar(int64(Mean(r.Writes)), int64(longest)), milliseconds(Mean(r.Writes)),
			shareBar(r.Staleness.Stale, r.Staleness.Reads))
	}
	table.Flush()
}

func staleReads(s Stale) string { return fmt.Sprintf("%d of %d", s.Stale, s.Reads) }

func staleBy(s Stale) string {
	if s.Stale == 0 {
		return "-"
	}
	return s.Behind.Round(time.Millisecond).String()
}

func yesNo(v checkers.Verdict) string {
	switch v {
	case checkers.Holds:
		return "yes"
	case checkers.Violated:
		return "no"
	default:
		return "unknown"
	}
}

func medians(regions []Latency) string {
	return strings.Join(each(regions, func(l Latency) string { return milliseconds(l.Median) }), ", ")
}
