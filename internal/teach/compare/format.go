package compare

import (
	"fmt"
	"io"
	"math"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/chart"
)

// paragraph breaks a text into lines.
func paragraph(text string) string {
	const width = 90
	return strings.Join(prose.Wrap(strings.Fields(text), width), "\n")
}

// barWidth is the length of the longest bar of a chart, in characters.
const barWidth = 12

// shareBar draws a share.
func shareBar(part, whole int) string {
	if whole == 0 {
		return "none"
	}
	full := (part*barWidth + whole/2) / whole
	return fmt.Sprintf("%s%s %d of %d", strings.Repeat("█", full), strings.Repeat("░", barWidth-full), part, whole)
}

// sparklines draws each series of a chart as a row of a table, with a character for each point. It leaves out
// a chart that is empty.
func sparklines(table io.Writer, c chart.Chart) {
	levels := []rune("▁▂▃▄▅▆▇█")
	highest := 0.0
	for _, s := range c.Series {
		for _, point := range s.Points {
			if point[1] > highest { // which a gap is not
				highest = point[1]
			}
		}
	}
	if highest == 0 {
		return
	}
	level := func(point chart.Point) rune {
		if point[1] > 0 {
			return levels[int(math.Ceil(point[1]/highest*float64(len(levels))))-1]
		}
		return ' '
	}
	fmt.Fprintf(table, "\t%s, up to %.0f %s\n", c.Title, highest, c.Y.Unit)
	for _, s := range c.Series {
		fmt.Fprintf(table, "%s\t%s\n", s.Name, string(each(s.Points, level)))
	}
}

func milliseconds(d time.Duration) string {
	if d < 10*time.Millisecond {
		return fmt.Sprintf("%.1f", float64(d)/float64(time.Millisecond))
	}
	return fmt.Sprint(d.Round(time.Millisecond).Milliseconds())
}

// each returns f of every element.
func each[T, U any](all []T, f func(T) U) []U {
	results := make([]U, 0, len(all))
	for _, one := range all {
		results = append(results, f(one))
	}
	return results
}
