// Package prose puts numbers, lines and words of commands into messages for people.
//
// It imports no other module, because package simtest depends on it.
package prose

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

type integer interface{ ~int | ~int64 | ~uint64 }

// Count returns a number with a noun whose plural ends in s: "1 run", "1200 runs".
func Count[N integer](n N, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}

// LargeCount is [Count] with commas between thousands: "1,200 runs".
func LargeCount[N integer](n N, noun string) string {
	_, counted, _ := strings.Cut(Count(n, noun), " ")
	return Large(n) + " " + counted
}

// Large returns a number with commas between thousands.
func Large[N integer](n N) string {
	text := fmt.Sprintf("%d", n)
	for i := len(text) - 3; i > 0 && text[i-1] != '-'; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// FirstLines returns the first n lines of a text.
func FirstLines(text string, n int) string {
	lines := strings.Split(text, "\n")
	return strings.Join(lines[:min(n, len(lines))], "\n")
}

// Abridge shortens a text to n lines, the last of which then counts those that are left out.
func Abridge(text string, n int) string {
	lines := strings.Count(text, "\n") + 1
	if lines <= n {
		return text
	}
	return fmt.Sprintf("%s\n(%d more lines)", FirstLines(text, n-1), lines-n+1)
}

// Wrap joins words with spaces to lines of at most width columns, unless a word is
// longer.
func Wrap(words []string, width int) []string {
	var lines []string
	length := 0
	for _, word := range words {
		word = strings.TrimSpace(word)
		n := utf8.RuneCountInString(word)
		if len(lines) == 0 || length+1+n > width {
			lines, length = append(lines, word), n
			continue
		}
		lines[len(lines)-1] += " " + word
		length += 1 + n
	}
	return lines
}

// Quote quotes text for a shell, if it needs to be.
func Quote(text string) string {
	if text != "" && !strings.ContainsAny(text, " \t\n'\"\\$`&|;<>()*?[]{}#~!") {
		return text
	}
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}

// Rate returns how often something happens in a unit of time, with at least two significant digits: "120", "4.5",
// "0.031".
func Rate(rate float64) string {
	decimals := 0
	for scaled := rate; 0 < scaled && scaled < 9.95; scaled *= 10 {
		decimals++
	}
	return fmt.Sprintf("%.*f", decimals, rate)
}

// List returns an indented line for each of the first items. Each begins with a newline and what.
func List(what string, items []string) string {
	const shown = 10
	text := ""
	for _, item := range items[:min(shown, len(items))] {
		text += "\n  " + what + item
	}
	if more := len(items) - shown; more > 0 {
		text += fmt.Sprintf("\n  %s%d more", what, more)
	}
	return text
}

// Texts returns what the method String returns for each item.
func Texts[T fmt.Stringer](items []T) []string {
	texts := make([]string, len(items))
	for i, item := range items {
		texts[i] = item.String()
	}
	return texts
}

// Join is [strings.Join] for items that have a method String.
func Join[T fmt.Stringer](items []T, separator string) string {
	return strings.Join(Texts(items), separator)
}

// FirstFew joins the first items and counts the others: "a, b and 3 more".
func FirstFew(items []string, most int) string {
	if len(items) <= most {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:most], ", "), len(items)-most)
}

// Ordinal returns 1st, 2nd, 3rd, 4th.
func Ordinal(n int) string {
	ending := "th"
	tens := n / 10 % 10
	if tens != 1 && n%10 >= 1 && n%10 <= 3 {
		ending = []string{"st", "nd", "rd"}[n%10-1]
	}
	return fmt.Sprintf("%d%s", n, ending)
}

// Excerpt quotes text for an error message, shortened if necessary.
func Excerpt(text string) string {
	const limit = 60
	if len(text) > limit {
		return fmt.Sprintf("%q...", strings.ToValidUTF8(text[:limit], ""))
	}
	return fmt.Sprintf("%q", text)
}

// EditDistance returns the Levenshtein distance in bytes.
func EditDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			if a[i] != b[j] {
				diagonal++
			}
			diagonal, row[j+1] = row[j+1], min(diagonal, row[j+1]+1, row[j]+1)
		}
	}
	return row[len(b)]
}
