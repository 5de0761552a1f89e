package explain

import (
	"cmp"
	"regexp"
	"strings"
	"unicode/utf8"
)

// maxWidth is the length of the longest row. It leaves room for the indentation of a subtest within 300 characters.
const maxWidth = 272

// Fold breaks the rows of a text that are too long, if it can between two acts. It removes nothing but spaces.
func Fold(text string) string {
	var folded []string
	for row := range strings.SplitSeq(text, "\n") {
		// The rest goes below the text of a step, and not below its number and its time.
		depth := len(row) - len(strings.TrimLeft(row, " "))
		if stepRow.MatchString(row) {
			depth = len(margin)
		}
		below := strings.Repeat(" ", min(depth, len(margin)+len(indent))) + indent
		for utf8.RuneCountInString(row) > maxWidth {
			end := breakIn(row)
			folded = append(folded, row[:end])
			row = below + strings.TrimLeft(row[end:], " ")
		}
		folded = append(folded, row)
	}
	return strings.Join(folded, "\n")
}

// stepRow matches the number and the time with which a line begins.
var stepRow = regexp.MustCompile(`^[ \d]{3,} +\d\S*s `)

// breakIn returns how many bytes of a long row stay on it. It prefers a space outside of brackets and quotes, and among
// those one after the strongest punctuation.
func breakIn(row string) int {
	const punctuation = ",:;" // the weakest first
	end, lowestCost := 0, 0
	depth, column, previous := 0, 0, ' '
	for i, c := range row {
		if column == maxWidth {
			return cmp.Or(end, i)
		}
		cost := depth*(len(punctuation)+1) - strings.IndexRune(punctuation, previous)
		if c == ' ' && previous != ' ' && column > maxWidth/4 && (end == 0 || cost <= lowestCost) {
			end, lowestCost = i, cost
		}
		if strings.ContainsRune("([{“", c) {
			depth++
		} else if strings.ContainsRune(")]}”", c) {
			depth--
		}
		column, previous = column+1, c
	}
	return len(row)
}
