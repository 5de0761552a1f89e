package compare

import (
	"slices"

	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/run/runner"
)

// A Figure is the result of a comparison as charts.
type Figure struct {
	Done    int           `json:"done"` // how many of the runs the charts have
	Runs    int           `json:"runs"`
	Charts  []chart.Chart `json:"charts"`
	Periods []Period      `json:"periods,omitempty"` // of the charts with lines
	Terms   []Row         `json:"terms"`             // what the names in the charts stand for
	Lesson  string        `json:"lesson"`            // when all runs are done, if the sliders have their defaults
}

// A Period is a marked part of the horizontal axis, such as an outage.
type Period struct {
	Name string  `json:"name"`
	From float64 `json:"from"`
	To   float64 `json:"to"`
}

// A drawing makes the figure of a comparison. It calls show with the figure so far: at first, and after each run.
type drawing func(seed uint64, set Settings, show func(Figure))

// Draw runs the comparison with this ID. It calls progress with the unfinished figure before each run.
func Draw(id string, seed uint64, set Settings, progress func(Figure)) (figure Figure, err error) {
	all := All()
	known := each(all, func(c Comparison) string { return c.ID })
	i := slices.Index(known, id)
	if i < 0 {
		return figure, &runner.UnknownError{What: "comparison", Name: id, Known: known}
	}
	c := all[i]
	if err := set.check(c.Sliders); err != nil {
		return figure, err
	}
	c.draw(seed, set, func(f Figure) {
		if figure = f; f.Done < f.Runs {
			progress(f)
		}
	})
	if slices.ContainsFunc(c.Sliders, func(s Slider) bool { return set.of(s) != s.Default }) {
		figure.Lesson = ""
	}
	return figure, nil
}

// A quantity is one of the bars that each result has.
type quantity[R any] struct {
	name string
	of   func(R) float64
}

// bars returns a chart with a category for each result.
func bars[R any](title, unit string, results []R, name func(R) string, quantities ...quantity[R]) chart.Chart {
	all := each(quantities, func(q quantity[R]) chart.Series { return series(q.name, each(results, q.of)) })
	return categories(title, unit, each(results, name), all)
}

// categories returns a chart in which each series has a bar for each name.
func categories(title, unit string, names []string, all []chart.Series) chart.Chart {
	for i := range all {
		all[i].Style = chart.Bars
	}
	return chart.Chart{Title: title, X: chart.Axis{Names: names}, Y: chart.Axis{Unit: unit}, Series: all}
}

// series returns the values at 0, 1, 2 and so on.
func series(name string, values []float64) chart.Series {
	s := chart.Series{Name: name}
	for x, y := range values {
		s.Points = append(s.Points, chart.Point{float64(x), y})
	}
	return s
}

// ratio returns a/b. If b is 0, that is not finite, and so a gap in a chart.
func ratio[N ~int | ~int64](a, b N) float64 { return float64(a) / float64(b) }
