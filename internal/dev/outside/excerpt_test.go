//go:build linux

package outside

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// A quote is an indented block of a page with an excerpt of a command's output. It has chosen lines, each of which may
// begin late, end early or be wrapped. "..." stands for any lines, or for the rest of one. Real durations and rates may
// differ from the output.

const (
	ellipsis    = "..."
	blockIndent = 4 // with less, a line would leave its block
)

var (
	measured = regexp.MustCompile(`( in | and |\()[\d.,]+(m?s|µs| runs/s)`)
	// timeColumn matches the beginning of a step of a report, up to the end of its virtual time.
	timeColumn = regexp.MustCompile(`^ *(\d+ +)?\d[\d.hm]*[nµm]?s\b`)
	// A test announces its failure before it shrinks it. That resembles the report, but is about another run.
	announcement = regexp.MustCompile(`(?m)^seedbed: .* is being shrunk.*\n( .*\n)*`)
)

// plain returns a text without its layout and its real durations.
func plain(text string) string {
	return strings.Join(strings.Fields(measured.ReplaceAllString(text, "")), " ")
}

// isPrinted reports whether an output has a line of a quote.
func isPrinted(line, output string) bool {
	return strings.Contains(plain(output), strings.TrimSuffix(plain(line), ellipsis))
}

// staleLines returns the indexes of the lines of a quote that an output does not have.
func staleLines(quote, output string) (stale []int) {
	for i, line := range strings.Split(quote, "\n") {
		if !isPrinted(line, output) {
			stale = append(stale, i)
		}
	}
	return stale
}

// renew returns a quote with the corresponding lines of an output. If some lines have no counterpart there, it returns
// only their indexes. A line ends before any of the private directories, which a page must not name.
func renew(quote, output string, private []string) (renewed string, unmatched []int) {
	if len(staleLines(quote, output)) == 0 {
		return quote, nil
	}
	lines := strings.Split(quote, "\n")
	printed := strings.Split(announcement.ReplaceAllString(output, ""), "\n")
	pairs, unmatched := align(lines, printed)
	if len(unmatched) > 0 {
		return "", unmatched
	}
	for i, p := range pairs {
		old, source := lines[p.quoted], printed[p.printed]
		wrapped := i+1 < len(pairs) && pairs[i+1].printed == p.printed
		var text string
		switch {
		case wrapped:
			text = strings.TrimSpace(source[p.from:pairs[i+1].from])
		case isPrinted(old, source):
			continue
		default:
			text = shortenLike(old, source[p.from:p.to], source[p.to:])
		}
		lines[p.quoted] = indentLike(old, endBefore(text, private))
	}
	return strings.Join(lines, "\n"), nil
}

// shortenLike returns the text that corresponds to an old line, with as much of the rest of its line as the old line had.
func shortenLike(old, text, rest string) string {
	const mostGrowth = 30 // enough for a mark such as "[needed fault F1]"
	rest = strings.TrimRight(rest, " ")
	kept, elided := strings.CutSuffix(old, ellipsis)
	if elided && !strings.HasSuffix(kept, " ") {
		// The old line ends within a word. What it hides there may be a secret, or differ each time.
		stem := kept[strings.LastIndex(kept, " ")+1:]
		lastWord := strings.LastIndex(text, " ") + 1
		if !strings.HasPrefix(text[lastWord:], stem) {
			stem = ""
		}
		return text[:lastWord] + stem + ellipsis
	}
	if rest == "" || !elided && len(rest) <= mostGrowth {
		return text + rest
	}
	return text + " " + ellipsis
}

// endBefore cuts a line where it first names a file in one of some directories.
func endBefore(line string, directories []string) string {
	for _, dir := range directories {
		path := regexp.MustCompile(`(^|[^\w./-])` + regexp.QuoteMeta(dir) + `\b.*`)
		line = path.ReplaceAllString(line, "${1}"+ellipsis)
	}
	return line
}

// indentLike indents a text as an old line. Steps align their numbers and times to the right, so a step keeps the column
// in which its time ends.
func indentLike(old, text string) string {
	indent := indentOf(old)
	columns := []string{timeColumn.FindString(old), timeColumn.FindString(text)}
	if !slices.Contains(columns, "") {
		indent = max(blockIndent, utf8.RuneCountInString(columns[0])-utf8.RuneCountInString(columns[1]))
	}
	return strings.Repeat(" ", indent) + text
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }
