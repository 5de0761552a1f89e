package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/internal/teach/compare"
)

// seeded returns a command whose only flag is the seed.
func seeded(id, question, setup string, run func(seed uint64)) *cobra.Command {
	var seed uint64
	c := &cobra.Command{
		Use: id, Short: question, Long: paragraph(setup), Args: cobra.NoArgs, Example: "  seedbed compare " + id,
		RunE: func(*cobra.Command, []string) error {
			run(seed)
			return nil
		},
	}
	c.Flags().Uint64Var(&seed, "seed", 1, "run seed `N`")
	return c
}

// compared is the result of a comparison that prints one table.
type compared struct {
	results any   // as JSON
	rows    []row // what is compared
	lesson  string
	table   func(table io.Writer)
	legend  string // of its columns
}

func (a *app) tableCommand(id, question, setup string, run func(seed uint64) compared) *cobra.Command {
	return seeded(id, question, setup, func(seed uint64) {
		c := run(seed)
		if a.json() {
			a.print(map[string]any{"comparison": id, "seed": seed, "results": c.results, "lesson": c.lesson})
			return
		}
		fmt.Fprintf(a.out, "%s\n\n", paragraph(setup))
		a.printRows(c.rows)
		fmt.Fprintf(a.out, "\n%s\n\n", paragraph(c.lesson))
		table := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
		c.table(table)
		table.Flush()
		if c.legend != "" {
			fmt.Fprintf(a.out, "\n%s\n", paragraph(c.legend))
		}
	})
}

func (a *app) experimentCommand(e compare.Experiment) *cobra.Command {
	return seeded(e.ID, e.Question, e.Setup, func(seed uint64) {
		var series []compare.Series
		var results []compare.Result
		for _, v := range e.Variants {
			s := e.Run(v, seed)
			series, results = append(series, s), append(results, e.Sum(&s))
		}
		lesson := e.Lesson(results)
		if a.json() {
			a.print(map[string]any{"comparison": e.ID, "seed": seed, "results": results, "series": series, "lesson": lesson})
			return
		}
		fmt.Fprintf(a.out, "%s\n\n", paragraph(fmt.Sprintf("%s An answer is good if it comes within %v.", e.Setup, e.Within)))
		a.printRows(each(e.Variants, func(v compare.Variant) row { return row{v.Name, v.Summary} }))
		fmt.Fprintf(a.out, "\n%s\n\n", paragraph(lesson))
		a.printResults(e, results)
		fmt.Fprintln(a.out)
		a.printSeries(e, series)
	})
}

// paragraph breaks a text into lines.
func paragraph(text string) string {
	const width = 90
	return strings.Join(wrap(strings.Fields(text), width), "\n")
}

// printResults prints a table with the results that differ between the variants.
func (a *app) printResults(e compare.Experiment, results []compare.Result) {
	type column struct {
		name  string
		value func(r compare.Result) string
	}
	percent := func(value func(r compare.Result) int) func(compare.Result) string {
		return func(r compare.Result) string { return fmt.Sprint(value(r), "%") }
	}
	columns := []column{{"good answers", percent(func(r compare.Result) int { return r.Good })}}
	before := func(r compare.Result) int { return r.Before }
	if slices.Max(each(results, before)) > slices.Min(each(results, before))+1 {
		columns = append(columns, column{"before", percent(before)})
	}
	for i, event := range e.Events {
		columns = append(columns, column{fmt.Sprintf("%c: %s", 'a'+i, event.Name), percent(func(r compare.Result) int { return r.During[i] })})
	}
	if last := e.Events[len(e.Events)-1]; last.To < e.Length {
		columns = append(columns,
			column{"afterwards", percent(func(r compare.Result) int { return r.After })},
			column{"recovered", func(r compare.Result) string {
				if r.Recovered == nil {
					return "never"
				}
				return "after " + r.Recovered.String()
			}})
	}
	tooLate := false
	if e.Costs {
		columns = append(columns, column{"workers, on average", func(r compare.Result) string { return fmt.Sprint(r.Workers) }})
	} else {
		requests := func(r compare.Result) int { return r.Requests }
		if slices.Max(each(results, requests)) > 2*slices.Min(each(results, requests)) {
			columns = append(columns, column{"requests per 100 users", func(r compare.Result) string { return fmt.Sprint(r.Requests) }})
		}
		wasted := func(r compare.Result) int { return r.Wasted }
		if tooLate = slices.Max(each(results, wasted)) > 100; tooLate {
			columns = append(columns, column{"begun too late", func(r compare.Result) string { return fmt.Sprint(r.Wasted) }})
		}
	}
	columns = slices.DeleteFunc(columns, func(c column) bool {
		return !slices.ContainsFunc(results, func(r compare.Result) bool { return c.value(r) != c.value(results[0]) })
	})
	table := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "\t%s\n", strings.Join(each(columns, func(c column) string { return c.name }), "\t"))
	for i, r := range results {
		fmt.Fprintf(table, "%s\t%s\n", e.Variants[i].Name, strings.Join(each(columns, func(c column) string { return c.value(r) }), "\t"))
	}
	table.Flush()
	if tooLate {
		fmt.Fprintln(a.out, "(begun too late: servers began these requests when the user had left or had another answer)")
	}
}

// A measure is a figure of a second that is drawn in a chart.
type measure struct {
	name  string
	value func(s compare.Second) int64
	text  func(highest int64) string
}

func number(unit string) func(int64) string {
	return func(n int64) string { return fmt.Sprint(n, unit) }
}

func duration(n int64) string { return time.Duration(n).Round(time.Millisecond).String() }

// printSeries draws a chart of each measure, with a character for each second.
func (a *app) printSeries(e compare.Experiment, series []compare.Series) {
	width := 0
	for _, s := range series {
		width = max(width, len(s.Variant))
	}
	var axis strings.Builder
	for at := time.Duration(0); at < e.Length; at += 5 * time.Second {
		fmt.Fprintf(&axis, "%-5s", fmt.Sprint(int(at/time.Second), "s"))
	}
	marks, names := []byte(strings.Repeat(" ", int(e.Length/time.Second))), []string{}
	for i, event := range e.Events {
		letter := byte('a' + i)
		names = append(names, fmt.Sprintf("%c: %s", letter, event.Name))
		for at := event.From; at < event.To; at += time.Second {
			marks[at/time.Second] = letter
		}
	}
	fmt.Fprintf(a.out, "%*s  %s\n%*s  %s  (%s)\n", width, "", strings.TrimSpace(axis.String()), width, "", strings.TrimRight(string(marks), " "), strings.Join(names, ", "))
	for _, m := range []measure{
		{"good answers", func(s compare.Second) int64 { return int64(s.Good) }, number(" a second")},
		{"requests to servers", func(s compare.Second) int64 { return int64(s.Received) }, number(" a second")},
		{"median latency of answers", func(s compare.Second) int64 { return int64(s.Median) }, duration},
		{"99th percentile of answers", func(s compare.Second) int64 { return int64(s.Slowest) }, duration},
		{"queue length", func(s compare.Second) int64 { return int64(s.Waiting) }, number("")},
	} {
		highest := int64(0)
		for _, s := range series {
			for _, second := range s.Seconds {
				highest = max(highest, m.value(second))
			}
		}
		if !differ(series, m, highest) {
			continue
		}
		fmt.Fprintf(a.out, "%s, up to %s\n", a.paint.bold.Sprint(m.name), m.text(highest))
		for _, s := range series {
			fmt.Fprintf(a.out, "%-*s  %s\n", width, s.Variant, strings.Join(each(s.Seconds, func(s compare.Second) string { return level(m.value(s), highest) }), ""))
		}
	}
}

// differ reports whether a measure is not nearly the same in all series.
func differ(series []compare.Series, m measure, highest int64) bool {
	for i := range series[0].Seconds {
		first := m.value(series[0].Seconds[i])
		for _, s := range series[1:] {
			if d := m.value(s.Seconds[i]) - first; max(d, -d)*4 > highest {
				return true
			}
		}
	}
	return false
}

// level draws a value between 0 and the highest one as a character.
func level(value, highest int64) string {
	levels := []rune(" ▁▂▃▄▅▆▇█")
	if value == 0 {
		return string(levels[0])
	}
	return string(levels[1+(value*int64(len(levels)-1)-1)/highest])
}

// alertsCommand compares alerts on an objective.
func (a *app) alertsCommand() *cobra.Command {
	const setup = `A service promises that 99.9% of its requests succeed in 30 days. The 0.1% that may fail are its error budget. At a burn rate of 1 the
budget lasts 30 days, and at 10 it lasts 3 days. In this month there are two outages of some minutes, two slow leaks of half a day or more, three failing
replicas, and twenty blips of a minute or two. An incident matters if it spends 2% of the budget or more.`
	return seeded("objectives", "which alert pages for the right things?", setup, func(seed uint64) {
		results := each(compare.Alerts, func(alert compare.Alert) compare.AlertResult { return compare.RunAlert(alert, seed) })
		days := compare.FailedByDay(seed)
		lesson := compare.AlertsLesson(results)
		if a.json() {
			a.print(map[string]any{"comparison": "objectives", "seed": seed, "results": results, "budgetPercentByDay": days, "lesson": lesson})
			return
		}
		fmt.Fprintf(a.out, "%s\n\n", paragraph(setup))
		a.printRows(each(compare.Alerts, func(alert compare.Alert) row { return row{alert.Name, alert.Summary} }))
		fmt.Fprintf(a.out, "\n%s\n\n", paragraph(lesson))
		table := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
		fmt.Fprintf(table, "\talerts\tfalse\tincidents found\tmissed\tmean time until found\n")
		for _, r := range results {
			fmt.Fprintf(table, "%s\t%d\t%d\t%d\t%d\t%s\n", r.Alert, r.Pages, r.FalseAlarms, r.Found, r.Missed, cmp.Or(strings.TrimSuffix(r.After.String(), "0s"), "0m")) // whole minutes
		}
		table.Flush()
		fmt.Fprintf(a.out, "\n%-10s  1    6    11   16   21   26   day of the month\n%-10s  %s up to %d%% of the month's\n", "", "budget", strings.Join(each(days, func(n int) string { return level(int64(n), int64(slices.Max(days))) }), ""), slices.Max(days))
		for _, r := range results {
			fmt.Fprintf(a.out, "%-10s  %s alerts a day\n", r.Alert, strings.Join(each(r.Days, func(n int) string { return strings.Replace(fmt.Sprint(min(n, 9)), "0", ".", 1) }), ""))
		}
	})
}

// migrationCommand compares ways to move data to another database.
func (a *app) migrationCommand() *cobra.Command {
	const setup = `Two application servers write to a database that is to be replaced by another one. One of them crashes five times a second. After ten
seconds the rows of both databases are compared.`
	return a.tableCommand("migration", "how do two databases stay the same while users write?", setup, func(seed uint64) compared {
		results := each(compare.Migrations, func(m compare.Migration) compare.MigrationResult { return compare.RunMigration(m, seed) })
		return compared{
			results: results, lesson: compare.MigrationLesson(results), rows: each(compare.Migrations, func(m compare.Migration) row { return row{m.Name, m.Summary} }),
			table: func(table io.Writer) {
				fmt.Fprintf(table, "\twrites\trows that differ\tsuch as\n")
				for _, r := range results {
					fmt.Fprintf(table, "%s\t%d\t%d of %d\t%s\n", r.Migration, r.Writes, r.Differ, r.Rows, r.Example)
				}
			},
		}
	})
}

// compactionCommand compares how a storage engine merges its tables.
func (a *app) compactionCommand() *cobra.Command {
	const setup = `A storage engine (an LSM tree) has one disk. Each of 16 clients sends an operation, and the next one up to 10 ms after the answer. The
operations are on 2,000 keys with values of 100 bytes: for ten seconds 90% of them are writes, and then 10% for five seconds. The others read a key or, one in
five, scan ten rows. Tables are compacted at 1 MB a second.`
	return a.tableCommand("compaction", "what does it cost to keep a storage engine sorted?", setup, func(seed uint64) compared {
		results := each(compare.Policies, func(p compare.Policy) compare.PolicyResult { return compare.RunPolicy(p, seed) })
		return compared{
			results: results, lesson: compare.PoliciesLesson(results), rows: each(compare.Policies, func(p compare.Policy) row { return row{p.Name, p.Summary} }),
			table: func(table io.Writer) {
				fmt.Fprintf(table, "\tbytes written\tspace\tblocks a read\tblocks a scan\tstalls\twrites\treads\tscans\n")
				times := func(percent int) string { return fmt.Sprintf("%.1f", float64(percent)/100) }
				tail := func(t compare.Tail) string {
					return strings.Join(each([]time.Duration{t.Median, t.Slow, t.Slowest}, milliseconds), ", ")
				}
				for _, r := range results {
					fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\t%d, %s\t%s\t%s\t%s\n", r.Policy, times(r.Written), times(r.Space), times(r.Read), times(r.Scanned),
						r.Stalls, r.Stalled.Round(time.Millisecond), tail(r.Writes), tail(r.Reads), tail(r.Scans))
				}
			},
			legend: `(bytes written: for each byte that clients write; space: for each byte of the data. Stalls: how often writes have waited for a flush or a compaction, and how
long together. Writes, reads, scans: latency in ms, median, 99th percentile and maximum, of writes in the first ten seconds and of the others after them.)`,
		}
	})
}

// deliveryCommand compares how often the records of a message broker take effect.
func (a *app) deliveryCommand() *cobra.Command {
	const setup = `Two producers send 4,000 records to a message broker in ten seconds, and two consumers act on them. Each run has one kind of
fault, or none: a producer, the broker or a consumer crashes five times a second, for 20 ms; 5% of all messages are lost; or a consumer pauses every second for so long
that its partitions are given to the other one.`
	return a.tableCommand("delivery", "how often does a message take effect?", setup, func(seed uint64) compared {
		results := each(compare.Deliveries, func(d compare.Delivery) compare.DeliveryResult { return compare.RunDelivery(d, seed) })
		return compared{
			results: results, lesson: compare.DeliveryLesson(results), rows: each(compare.Deliveries, func(d compare.Delivery) row { return row{d.Guarantee.String(), d.Summary} }),
			table: func(table io.Writer) {
				fmt.Fprintf(table, "\t%s\n", strings.Join(each(results, func(r compare.DeliveryResult) string { return r.Guarantee }), "\t"))
				line := func(name string, value func(r compare.DeliveryResult) string) {
					fmt.Fprintf(table, "%s\t%s\n", name, strings.Join(each(results, value), "\t"))
				}
				for i, fault := range compare.DeliveryFaults {
					line(fault.Name, func(r compare.DeliveryResult) string { return deliveryErrors(r.Faults[i]) })
				}
				line("latency", func(r compare.DeliveryResult) string {
					return milliseconds(r.Latency.Median) + ", " + milliseconds(r.Latency.Slow)
				})
				line("messages", func(r compare.DeliveryResult) string { return fmt.Sprintf("%.1f", float64(r.Messages)/100) })
			},
			legend: `(latency: in ms, from when a record is written until it has taken effect, median and 99th percentile; messages: for each record;
both without faults)`,
		}
	})
}

func deliveryErrors(e compare.DeliveryErrors) string {
	var found []string
	if e.Lost > 0 {
		found = append(found, fmt.Sprint(e.Lost, " lost"))
	}
	if e.Doubled > 0 {
		found = append(found, fmt.Sprint(e.Doubled, " doubled"))
	}
	return cmp.Or(strings.Join(found, ", "), "-")
}
