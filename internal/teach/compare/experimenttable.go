package compare

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

func experimentComparison(experiment func(Settings) Experiment, sliders ...Slider) Comparison {
	e := experiment(nil)
	draw := func(seed uint64, set Settings, show func(Figure)) {
		changed := experiment(set)
		changed.draw(seed, show)
	}
	run := func(seed uint64, _ []string) (Report, error) {
		var series []Series
		var results []Result
		for _, v := range e.Variants {
			s := e.Run(v, seed)
			series, results = append(series, s), append(results, e.Sum(&s))
		}
		lesson := e.Lesson(results)
		object := map[string]any{"comparison": e.ID, "seed": seed, "results": results, "series": series, "lesson": lesson}
		return Report{object, func(p Printer) {
			fmt.Fprintf(p.Out, "%s\n\n", paragraph(fmt.Sprintf("%s An answer is good if it comes within %v.", e.Setup, e.Within)))
			p.Rows(each(e.Variants, func(v Variant) Row { return Row{v.Name, v.Summary} }))
			fmt.Fprintf(p.Out, "\n%s\n\n", paragraph(lesson))
			p.printResults(e, results)
			fmt.Fprintln(p.Out)
			p.printSeries(e, series)
		}}, nil
	}
	return Comparison{ID: e.ID, Question: e.Question, Setup: paragraph(e.Setup), Run: run, Sliders: sliders, draw: draw}
}

// printResults prints a table with the results that differ between the variants.
func (p Printer) printResults(e Experiment, results []Result) {
	type column struct {
		name  string
		value func(r Result) string
	}
	percent := func(value func(r Result) int) func(Result) string {
		return func(r Result) string { return fmt.Sprint(value(r), "%") }
	}
	columns := []column{{"good answers", percent(func(r Result) int { return r.Good })}}
	before := func(r Result) int { return r.Before }
	if slices.Max(each(results, before)) > slices.Min(each(results, before))+1 {
		columns = append(columns, column{"before", percent(before)})
	}
	for i, event := range e.Events {
		columns = append(columns, column{fmt.Sprintf("%c: %s", 'a'+i, event.Name), percent(func(r Result) int { return r.During[i] })})
	}
	if last := e.Events[len(e.Events)-1]; last.To < e.Length {
		columns = append(columns,
			column{"afterwards", percent(func(r Result) int { return r.After })},
			column{"recovered", func(r Result) string {
				if r.Recovered == nil {
					return "never"
				}
				return "after " + r.Recovered.String()
			}})
	}
	tooLate := false
	if e.Costs {
		columns = append(columns, column{"workers, on average", func(r Result) string { return fmt.Sprint(r.Workers) }})
	} else {
		requests := func(r Result) int { return r.Requests }
		if slices.Max(each(results, requests)) > 2*slices.Min(each(results, requests)) {
			columns = append(columns, column{"requests per 100 users", func(r Result) string { return fmt.Sprint(r.Requests) }})
		}
		wasted := func(r Result) int { return r.Wasted }
		if tooLate = slices.Max(each(results, wasted)) > 100; tooLate {
			columns = append(columns, column{"begun too late", func(r Result) string { return fmt.Sprint(r.Wasted) }})
		}
	}
	columns = slices.DeleteFunc(columns, func(c column) bool {
		return !slices.ContainsFunc(results, func(r Result) bool { return c.value(r) != c.value(results[0]) })
	})
	table := tabwriter.NewWriter(p.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "\t%s\n", strings.Join(each(columns, func(c column) string { return c.name }), "\t"))
	for i, r := range results {
		fmt.Fprintf(table, "%s\t%s\n", e.Variants[i].Name, strings.Join(each(columns, func(c column) string { return c.value(r) }), "\t"))
	}
	table.Flush()
	if tooLate {
		fmt.Fprintln(p.Out, "(begun too late: servers began these requests when the user had left or had another answer)")
	}
}

// A measure is a figure of a second that is drawn in a chart.
type measure struct {
	name  string
	value func(s Second) int64
	text  func(highest int64) string
}

func number(unit string) func(int64) string {
	return func(n int64) string { return fmt.Sprint(n, unit) }
}

func duration(n int64) string { return time.Duration(n).Round(time.Millisecond).String() }

// printSeries draws a chart of each measure, with a character for each second.
func (p Printer) printSeries(e Experiment, series []Series) {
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
	fmt.Fprintf(p.Out, "%*s  %s\n%*s  %s  (%s)\n", width, "", strings.TrimSpace(axis.String()), width, "", strings.TrimRight(string(marks), " "), strings.Join(names, ", "))
	for _, m := range []measure{
		{"good answers", func(s Second) int64 { return int64(s.Good) }, number(" a second")},
		{"requests to servers", func(s Second) int64 { return int64(s.Received) }, number(" a second")},
		{"median latency of answers", func(s Second) int64 { return int64(s.Median) }, duration},
		{"99th percentile of answers", func(s Second) int64 { return int64(s.Slowest) }, duration},
		{"queue length", func(s Second) int64 { return int64(s.Waiting) }, number("")},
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
		fmt.Fprintf(p.Out, "%s, up to %s\n", p.Bold(m.name), m.text(highest))
		for _, s := range series {
			fmt.Fprintf(p.Out, "%-*s  %s\n", width, s.Variant, strings.Join(each(s.Seconds, func(s Second) string { return level(m.value(s), highest) }), ""))
		}
	}
}

// differ reports whether a measure is not nearly the same in all series.
func differ(series []Series, m measure, highest int64) bool {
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
