package cli

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/teach/compare"
)

// A comparison runs every design in the same simulation.
type comparison struct {
	id, short  string
	setup      string // of the simulation
	columns    []row  // legend of the table
	conclusion string
	run        func(designs []compare.Design, seed uint64) comparedRows
}

// comparedRows are the results of a comparison, one for each design.
type comparedRows interface {
	table(a *app)
	chart(a *app)
}

var comparisons = []comparison{
	{
		id: "cap", short: "what does each design give up during a partition?",
		setup: `Five replicas in one data center, with a client next to each. For three seconds, a
partition cuts off two replicas and their clients: the leader, if the design has one,
and another replica. Clients time out after 300 ms.`,
		columns: []row{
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
		run: func(designs []compare.Design, seed uint64) comparedRows {
			return capRows(each(designs, func(d compare.Design) compare.CAPRow { return compare.CAP(d, seed) }))
		},
	},
	{
		id: "pacelc", short: "how much latency does consistency cost without faults?",
		setup: `Three replicas in three regions, with a client next to each: west, middle and east,
like the west coast and the east coast of North America, and Europe. A message takes
35 ms from west to middle, 45 ms from middle to east, 75 ms from west to east, and up
to 10% more. The leader and the view service are in the west. There are no faults.`,
		columns: []row{
			{"reads, writes", "median latency in ms of the clients in the west, middle and east"},
			{"stale by", "age of the newer, acknowledged write when a stale read began, at most"},
			{"EL", "lower latency: some reads were stale (PACELC, Abadi 2012)"},
			{"EC", "consistent: no read was stale"},
		},
		conclusion: `A linearizable read waits for the leader, a quorum, or both, unless the client is next
to a leader with a lease. Reads that are fast in every region may be stale. The fewer
replicas a write waits for, the faster it is, and the easier it is lost in a failure:
see the comparison cap.`,
		run: func(designs []compare.Design, seed uint64) comparedRows {
			return pacelcRows(each(designs, func(d compare.Design) compare.PACELCRow { return compare.PACELC(d, seed) }))
		},
	},
}

func (a *app) compareCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "compare",
		Short: "compare designs: stores, transactions, storage engines, brokers, and services under load",
		Long: `Compare runs different designs in the same simulation, and prints what each of them
gives up, or how it survives a fault. The same seed prints the same.`,
		Args: cobra.NoArgs,
		RunE: a.printHelp,
	}
	for _, one := range comparisons {
		c.AddCommand(a.comparisonCommand(one))
	}
	for _, e := range compare.Experiments() {
		c.AddCommand(a.experimentCommand(e))
	}
	c.AddCommand(a.alertsCommand(), a.migrationCommand(), a.compactionCommand(), a.shardingCommand(), a.isolationCommand(), a.commitCommand(), a.deliveryCommand())
	return c
}

func (a *app) comparisonCommand(one comparison) *cobra.Command {
	var seed uint64
	var only []string
	c := &cobra.Command{
		Use: one.id, Short: one.short, Long: one.setup, Args: cobra.NoArgs,
		Example: "  seedbed compare " + one.id + "\n  seedbed compare " + one.id + " --design raft --design quorum/r1",
		RunE: func(*cobra.Command, []string) error {
			designs, err := designsOf(only)
			if err != nil {
				return err
			}
			rows := one.run(designs, seed)
			if a.json() {
				a.print(map[string]any{"comparison": one.id, "seed": seed, "designs": rows, "lesson": strings.ReplaceAll(one.conclusion, "\n", " ")})
				return nil
			}
			fmt.Fprintf(a.out, "%s\n\n", one.setup)
			rows.table(a)
			fmt.Fprintln(a.out)
			a.printRows(one.columns)
			fmt.Fprintln(a.out)
			rows.chart(a)
			if len(only) == 0 { // the conclusion is about all designs
				fmt.Fprintf(a.out, "\n%s\n", one.conclusion)
			}
			fmt.Fprintf(a.out, "\n%s\n", a.paint.bold.Sprint("Designs:"))
			a.printRows(each(designs, func(d compare.Design) row { return row{d.ID, d.Summary} }))
			return nil
		},
	}
	c.Flags().Uint64Var(&seed, "seed", 1, "run seed `N`")
	c.Flags().StringArrayVar(&only, "design", nil, "only designs whose names begin with `NAME`, such as raft or quorum/r1; repeatable (default: all)")
	return c
}

// designsOf returns the designs whose names begin with one of these prefixes, or
// all if there are no prefixes.
func designsOf(only []string) ([]compare.Design, error) {
	all := compare.Designs()
	if len(only) == 0 {
		return all, nil
	}
	names := each(all, func(d compare.Design) string { return d.ID })
	var wanted []compare.Design
	for _, prefix := range only {
		if prefix == "" || !slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, prefix) }) {
			return nil, &unknownName{What: "design", Name: prefix, Known: names}
		}
	}
	for _, d := range all {
		if slices.ContainsFunc(only, func(prefix string) bool { return strings.HasPrefix(d.ID, prefix) }) {
			wanted = append(wanted, d)
		}
	}
	return wanted, nil
}

type capRows []compare.CAPRow

func (rows capRows) table(a *app) {
	table := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\tlinearizable\twrites lost\tstale reads\tstale by\tdiffer\tPA or PC")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s\t%d of %d\t%s\t%s\t%d\t%s\n",
			r.Design, yesNo(r.Linearizable), r.Missing, r.Acknowledged, staleReads(r.Staleness), staleBy(r.Staleness), r.Differ, r.Partition)
	}
	table.Flush()
}

func (rows capRows) chart(a *app) {
	table := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "answered during the partition\tminority: reads\tminority: writes\tmajority: reads\tmajority: writes")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n", r.Design,
			share(r.Minority.ReadsAnswered, r.Minority.Reads), share(r.Minority.WritesAnswered, r.Minority.Writes),
			share(r.Majority.ReadsAnswered, r.Majority.Reads), share(r.Majority.WritesAnswered, r.Majority.Writes))
	}
	table.Flush()
}

type pacelcRows []compare.PACELCRow

func (rows pacelcRows) table(a *app) {
	table := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\treads\twrites\tstale reads\tstale by\tlinearizable\tEL or EC")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\t%s\t%s\n",
			r.Design, medians(r.Reads), medians(r.Writes), staleReads(r.Staleness), staleBy(r.Staleness), yesNo(r.Linearizable), r.Else)
	}
	table.Flush()
}

func (rows pacelcRows) chart(a *app) {
	longest := time.Duration(1)
	for _, r := range rows {
		longest = max(longest, compare.Mean(r.Reads), compare.Mean(r.Writes))
	}
	table := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "mean latency in ms\treads\twrites\tstale reads")
	for _, r := range rows {
		fmt.Fprintf(table, "%s\t%s %s\t%s %s\t%s\n", r.Design,
			bar(int64(compare.Mean(r.Reads)), int64(longest)), milliseconds(compare.Mean(r.Reads)),
			bar(int64(compare.Mean(r.Writes)), int64(longest)), milliseconds(compare.Mean(r.Writes)),
			share(r.Staleness.Stale, r.Staleness.Reads))
	}
	table.Flush()
}

// barWidth is the length of the longest bar of a chart, in characters.
const barWidth = 12

// bar draws a share.
func bar(part, whole int64) string {
	full := 0
	if whole > 0 {
		full = int((part*barWidth + whole/2) / whole)
	}
	return strings.Repeat("█", full) + strings.Repeat("░", barWidth-full)
}

func share(part, whole int) string {
	if whole == 0 {
		return "none"
	}
	return fmt.Sprintf("%s %d of %d", bar(int64(part), int64(whole)), part, whole)
}

func staleReads(s compare.Stale) string { return fmt.Sprintf("%d of %d", s.Stale, s.Reads) }

func staleBy(s compare.Stale) string {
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

func medians(regions []compare.Latency) string {
	return strings.Join(each(regions, func(l compare.Latency) string { return milliseconds(l.Median) }), ", ")
}

func milliseconds(d time.Duration) string {
	if d < 10*time.Millisecond {
		return fmt.Sprintf("%.1f", float64(d)/float64(time.Millisecond))
	}
	return fmt.Sprint(d.Round(time.Millisecond).Milliseconds())
}
