package compare

import (
	"fmt"
	"io"
	"text/tabwriter"

	"seedbed.example/internal/report/chart"
)

// A study runs each of some variants V, and shows their results R as charts or as a table.
type study[V, R any] struct {
	id, question, setup string
	sliders             []Slider

	variants []V
	terms    []Row // what is compared
	periods  []Period
	run      func(V, uint64, Settings) R
	lesson   func(results []R) string
	charts   func(results []R) []chart.Chart    // of the first variants
	table    func(table io.Writer, results []R) // writes cells that end in tabs
	legend   string                             // of its columns

	// object returns the fields of the JSON object that have the results. By default there is one, "results".
	object func(results []R) map[string]any
}

// comparison returns the comparison that prints the table of the study, and draws its charts.
func (s study[V, R]) comparison() Comparison {
	return Comparison{
		ID: s.id, Question: s.question, Setup: paragraph(s.setup), Run: s.report, Sliders: s.sliders, draw: s.draw,
	}
}

// report runs the variants. Only is empty unless they are a selection, about which the lesson is not.
func (s study[V, R]) report(seed uint64, only []string) (Report, error) {
	results := each(s.variants, func(v V) R { return s.run(v, seed, nil) })
	lesson := s.lesson(results)
	object := map[string]any{"results": results}
	if s.object != nil {
		object = s.object(results)
	}
	object["comparison"], object["seed"], object["lesson"] = s.id, seed, lesson
	return Report{object, func(p Printer) {
		fmt.Fprintf(p.Out, "%s\n\n", paragraph(s.setup))
		p.Rows(s.terms)
		if len(only) == 0 {
			fmt.Fprintf(p.Out, "\n%s\n", paragraph(lesson))
		}
		fmt.Fprintln(p.Out)
		table := tabwriter.NewWriter(p.Out, 0, 0, 2, ' ', 0)
		s.table(table, results)
		table.Flush()
		if s.legend != "" {
			fmt.Fprintf(p.Out, "\n%s\n", s.legend)
		}
	}}, nil
}

// draw is a [drawing].
func (s study[V, R]) draw(seed uint64, set Settings, show func(Figure)) {
	figure := Figure{Runs: len(s.variants), Terms: s.terms, Periods: s.periods, Charts: []chart.Chart{}}
	var results []R
	for _, v := range s.variants {
		show(figure)
		results = append(results, s.run(v, seed, set))
		figure.Done, figure.Charts = len(results), s.charts(results)
	}
	figure.Lesson = s.lesson(results)
	show(figure)
}
