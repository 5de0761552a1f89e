package maelstrom

import (
	"slices"
	"time"

	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// Sections returns the figures and charts for the page of a run. There are none for other scenarios, or for a run with
// too few operations to measure.
func Sections(r *runner.Result) []chart.Section {
	const enough = 20
	f, ok := FiguresOf(r)
	c := clusterOf(r)
	if !ok || c.operations < enough {
		return nil
	}
	s := chart.Section{
		Title: "Messages and latency", Figures: f.Rows(), Leads: len(r.Violations) == 0,
		Text: "Messages count if they are between nodes or services.",
	}
	if c.stable != nil {
		s.Text += " The stable latency of an element is the time from its acknowledgement until the last read without it."
		s.Charts = append(s.Charts, c.stableChart())
	}
	messages := chart.Series{Name: "messages"}
	for second, n := range c.serverMessages {
		messages.Points = append(messages.Points, chart.Point{float64(second) + 0.5, float64(n)})
	}
	if len(messages.Points) > 0 {
		s.Charts = append(s.Charts, chart.Chart{
			Title: "Messages between servers", X: chart.RunTime(), Y: chart.Axis{Label: "messages", Unit: "per s"},
			Series: []chart.Series{messages},
		})
	}
	s.Charts = append(s.Charts, latencyChart(r.World.History().Operations()))
	return []chart.Section{s}
}

func (c *cluster) stableChart() chart.Chart {
	series := chart.Series{Name: "stable latency", Style: chart.Bars}
	for i, d := range []time.Duration{c.stable.Min, c.stable.Median, c.stable.P95, c.stable.P99, c.stable.Max} {
		series.Points = append(series.Points, chart.Point{float64(i), inMilliseconds(d)})
	}
	return chart.Chart{
		Title: "Time until every read has an element", Series: []chart.Series{series},
		X: chart.Axis{Names: []string{"minimum", "median", "95%", "99%", "maximum"}},
		Y: chart.Axis{Label: "stable latency", Unit: "ms"},
	}
}

// latencyChart has a dot for each operation that has not succeeded, and for an even sample of the others.
func latencyChart(operations []history.Operation) chart.Chart {
	const dots = 2000
	c := chart.Chart{Title: "Latency of operations", X: chart.RunTime()}
	c.Y = chart.Axis{Label: "latency", Unit: "ms", Log: true}
	for i, op := range operations {
		series := chart.Series{Name: "echo", Style: chart.Dots}
		if in, ok := op.Input.(history.Input); ok {
			series.Name = in.F.String()
		}
		switch {
		case op.Return <= op.Call, op.Outcome == history.OK && i%(1+len(operations)/dots) != 0:
			continue
		case op.Outcome != history.OK:
			series.Name, series.Tone = "error or timeout", chart.Bad
		}
		at := slices.IndexFunc(c.Series, func(s chart.Series) bool { return s.Name == series.Name })
		if at < 0 {
			at, c.Series = len(c.Series), append(c.Series, series)
		}
		c.Series[at].Points = append(c.Series[at].Points, chart.Point{op.Call.Seconds(), inMilliseconds(op.Return - op.Call)})
	}
	return c
}
