package compare

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
)

func capComparison() Comparison {
	return designComparison(study[Design, CAPRow]{
		id: "cap", question: "what does each design give up during a partition?",
		setup: `Five replicas in one data center, with a client next to each. For three seconds, a
partition cuts off two replicas and their clients: the leader, if the design has one,
and another replica. Clients time out after 300 ms.`,
		legend: `writes lost: acknowledged writes, to keys that are written only once, that a client on the majority side does not find at the end
stale by: age of the newer, acknowledged write when a stale read began, at most
differ: replicas whose data differ from the first one's at the end
PA: available: most requests were answered on both sides of the partition (PACELC, Abadi 2012)
PC: consistent: they were not`,
		sliders: []Slider{capPartition, capTimeout},
		run:     CAP, table: capTable, charts: capCharts,
	}, `Linearizable designs answer on at most one side of the partition, except that a leader
with a lease answers reads until the lease expires. Designs that answer on both sides
return stale reads. They also lose acknowledged writes, unless replicas exchange them
later. Even then, the last writer wins: of two writes to the same key, one is dropped.`)
}

func pacelcComparison() Comparison {
	return designComparison(study[Design, PACELCRow]{
		id: "pacelc", question: "how much latency does consistency cost without faults?",
		setup: `Three replicas in three regions, with a client next to each: west, middle and east,
like the west coast and the east coast of North America, and Europe. A message takes
35 ms from west to middle, 45 ms from middle to east, 75 ms from west to east, and up
to 10% more. The leader and the view service are in the west. There are no faults.`,
		legend: `reads, writes: median latency in ms of the clients in the west, middle and east
stale by: age of the newer, acknowledged write when a stale read began, at most
EL: lower latency: some reads were stale (PACELC, Abadi 2012)
EC: consistent: no read was stale`,
		sliders: []Slider{pacelcDistance},
		run:     PACELC, table: pacelcTable, charts: pacelcCharts,
	}, `A linearizable read waits for the leader, a quorum, or both, unless the client is next
to a leader with a lease. Reads that are fast in every region may be stale. The fewer
replicas a write waits for, the faster it is, and the easier it is lost in a failure:
see the comparison cap.`)
}

// designComparison completes a study that runs every design in the same simulation.
func designComparison[R any](s study[Design, R], lesson string) Comparison {
	s.variants, s.terms = Designs(), each(Designs(), Design.term)
	s.lesson = func([]R) string { return strings.ReplaceAll(lesson, "\n", " ") }
	s.object = func(rows []R) map[string]any { return map[string]any{"designs": rows} }
	c := s.comparison()
	c.OfDesigns = true
	c.Run = func(seed uint64, only []string) (Report, error) {
		designs, err := designsOf(only)
		if err != nil {
			return Report{}, err
		}
		selection := s
		selection.variants, selection.terms = designs, each(designs, Design.term)
		return selection.report(seed, only)
	}
	return c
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

func capTable(table io.Writer, rows []CAPRow) {
	fmt.Fprintln(table, "\tlinearizable\twrites lost\tstale reads\tstale by\tdiffer\tPA or PC")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s\t%d of %d\t%s\t%s\t%d\t%s\n",
			r.Design, yesNo(r.Linearizable), r.Missing, r.Acknowledged, staleReads(r.Staleness), staleBy(r.Staleness), r.Differ, r.Partition)
	}
	fmt.Fprintln(table, "\nanswered during the partition\tminority: reads\tminority: writes\tmajority: reads\tmajority: writes")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n", r.Design,
			shareBar(r.Minority.ReadsAnswered, r.Minority.Reads), shareBar(r.Minority.WritesAnswered, r.Minority.Writes),
			shareBar(r.Majority.ReadsAnswered, r.Majority.Reads), shareBar(r.Majority.WritesAnswered, r.Majority.Writes))
	}
}

func pacelcTable(table io.Writer, rows []PACELCRow) {
	fmt.Fprintln(table, "\treads\twrites\tstale reads\tstale by\tlinearizable\tEL or EC")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\t%s\t%s\n",
			r.Design, medians(r.Reads), medians(r.Writes), staleReads(r.Staleness), staleBy(r.Staleness), yesNo(r.Linearizable), r.Else)
	}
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
