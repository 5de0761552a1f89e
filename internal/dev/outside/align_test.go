//go:build linux

package outside

import (
	"slices"
	"strings"
	"unicode"
)

// A pair is a line of a quote with a plausible counterpart in an output.
type pair struct {
	quoted, printed int // the indexes of the lines
	likeness

	// These describe the best alignment that ends with this pair.
	total    float64
	previous *pair
}

// align chooses a counterpart for as many lines of a quote as possible, in their order, and among those the most similar
// ones. It returns the lines that are left without one too. Empty lines and "..." need none.
func align(quote, output []string) (pairs []*pair, unmatched []int) {
	const perLine = 10 // outweighs the differences in similarity

	printedWords := make([][]word, len(output))
	for i, line := range output {
		printedWords[i] = wordsOf(line)
	}

	var candidates []*pair // of the lines so far
	var best *pair
	for q, line := range quote {
		if isFiller(line) {
			continue
		}
		unmatched = append(unmatched, q)
		earlier := candidates
		for o, words := range printedWords {
			like, plausible := compare(line, words)
			if !plausible {
				continue
			}
			p := &pair{quoted: q, printed: o, likeness: like}
			for _, before := range earlier {
				total := before.total - distance(before, p, quote)
				if total > p.total && mayFollow(before, p, quote, output) {
					p.total = total
					p.previous = before
				}
			}
			p.total += perLine + like.score
			candidates = append(candidates, p)
			if best == nil || p.total > best.total {
				best = p
			}
		}
	}

	for p := best; p != nil; p = p.previous {
		pairs = append(pairs, p)
		unmatched = slices.DeleteFunc(unmatched, func(q int) bool { return q == p.quoted })
	}
	slices.Reverse(pairs)
	return pairs, unmatched
}

func isFiller(line string) bool {
	text := strings.TrimSpace(line)
	return text == "" || text == ellipsis
}

// mayFollow reports whether a quote that has both pairs would be true to the output.
func mayFollow(first, second *pair, quote, output []string) bool {
	line := quote[second.quoted]
	isStep := unicode.IsDigit(rune(line[indentOf(line)]))
	nested := second.quoted == first.quoted+1 && indentOf(line) > indentOf(quote[first.quoted]) && !isStep
	switch {
	case second.printed < first.printed:
		return false
	case second.printed == first.printed: // the page wraps the line
		return nested && second.from >= first.to
	case nested: // the details of one step must not appear below another
		return !slices.ContainsFunc(output[first.printed+1:second.printed], timeColumn.MatchString)
	}
	return true
}

// distance is the cost of the lines of the output between two pairs. Lines that are neighbors in the quote were probably
// neighbors in the output too.
func distance(first, second *pair, quote []string) float64 {
	const unmarkedGap, perSkippedLine = 0.2, 0.001
	skipped := (second.printed - first.printed) - (second.quoted - first.quoted)
	if skipped <= 0 {
		return 0
	}
	cost := perSkippedLine * float64(skipped)
	isEllipsis := func(line string) bool { return strings.TrimSpace(line) == ellipsis }
	if !slices.ContainsFunc(quote[first.quoted:second.quoted], isEllipsis) {
		cost += unmarkedGap
	}
	return cost
}
