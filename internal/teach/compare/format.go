package compare

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
)

// paragraph breaks a text into lines.
func paragraph(text string) string {
	const width = 90
	return strings.Join(prose.Wrap(strings.Fields(text), width), "\n")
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

func shareBar(part, whole int) string {
	if whole == 0 {
		return "none"
	}
	return fmt.Sprintf("%s %d of %d", bar(int64(part), int64(whole)), part, whole)
}

// level draws a value between 0 and the highest one as a character.
func level(value, highest int64) string {
	levels := []rune(" ▁▂▃▄▅▆▇█")
	if value == 0 {
		return string(levels[0])
	}
	return string(levels[1+(value*int64(len(levels)-1)-1)/highest])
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
