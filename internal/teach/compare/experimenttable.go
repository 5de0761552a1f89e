package compare

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
)

// experimentComparison compares the variants of an experiment. Sliders change all of it, its events included.
func experimentComparison(experiment func(Settings) Experiment, sliders ...Slider) Comparison {
	c := experiment(nil).study().comparison()
	c.Sliders = sliders
	c.draw = func(seed uint64, set Settings, show func(Figure)) { experiment(set).study().draw(seed, set, show) }
	return c
}

func (e Experiment) study() study[Variant, Series] {
	sums := func(all []Series) []Result { return each(all, func(s Series) Result { return e.Sum(&s) }) }
	return study[Variant, Series]{
		id: e.ID, question: e.Question,
		setup:    fmt.Sprintf("%s An answer is good if it comes within %v.", e.Setup, e.Within),
		variants: e.Variants, terms: each(e.Variants, func(v Variant) Row { return Row{v.Name, v.Summary} }),
		periods: each(e.Events, func(v Event) Period { return Period{v.Name, v.From.Seconds(), v.To.Seconds()} }),
		run:     func(v Variant, seed uint64, _ Settings) Series { return e.Run(v, seed) },
		lesson:  func(all []Series) string { return e.Lesson(sums(all)) },
		charts:  e.charts,
		object:  func(all []Series) map[string]any { return map[string]any{"results": sums(all), "series": all} },
		table: func(table io.Writer, all []Series) {
			e.printResults(table, sums(all))
			e.printSeries(table, all)
		},
	}
}

// printResults prints a table with the results that differ between the variants.
func (e *Experiment) printResults(table io.Writer, results []Result) {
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
	fmt.Fprintf(table, "\t%s\n", strings.Join(each(columns, func(c column) string { return c.name }), "\t"))
	for i, r := range results {
		fmt.Fprintf(table, "%s\t%s\n", e.Variants[i].Name, strings.Join(each(columns, func(c column) string { return c.value(r) }), "\t"))
	}
	if tooLate {
		fmt.Fprintln(table, "(begun too late: servers began these requests when the user had left or had another answer)")
	}
}

// printSeries draws the charts, with a character for each second.
func (e *Experiment) printSeries(table io.Writer, all []Series) {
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
	fmt.Fprintf(table, "\n\t%s\n", strings.TrimSpace(axis.String()))
	fmt.Fprintf(table, "\t%s  (%s)\n", strings.TrimRight(string(marks), " "), strings.Join(names, ", "))
	for _, c := range e.charts(all) {
		sparklines(table, c)
	}
}
