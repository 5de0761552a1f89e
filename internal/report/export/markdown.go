package export

import (
	"fmt"
	"regexp"
	"strings"
)

var (
	// markup matches what ends with a character that CommonMark or GitHub's extensions may take for markup: anywhere,
	// as the beginning of a block, or in an address that would become a link.
	markup = regexp.MustCompile("[\\\\`*_~\\[<&|#$]" + `|^[-+>]|^\d+[.)](?:\s|$)|(?i:www)\.|:/`)
	// GitHub makes links of mail addresses and mentions even if they are escaped, but not across a comment. An entry of
	// a log, such as 3@2, is neither.
	address = regexp.MustCompile(`@(\d*[-.\\A-Za-z])`)
	// Markdown drops spaces at either end, or takes them for indentation or a line break.
	outerSpace = regexp.MustCompile(`^[\t\pZ]|[\t\pZ]$`)
)

// markdownText returns Markdown of one line that shows the text as it is, in a paragraph, heading, list or table.
func markdownText(text string) string {
	text = markup.ReplaceAllStringFunc(printable(text), func(match string) string {
		at := len(strings.TrimRight(match, " \t\n/")) - 1
		return match[:at] + `\` + match[at:]
	})
	text = outerSpace.ReplaceAllStringFunc(text, func(space string) string {
		return fmt.Sprintf("&#%d;", []rune(space)[0])
	})
	text = address.ReplaceAllString(text, "@<!-- -->$1")
	return strings.ReplaceAll(text, "\n", "<br>")
}

// markdownCode returns a code span, or ordinary text for what a simple code span can't show.
func markdownCode(text string) string {
	if text == "" || text != strings.TrimSpace(text) || strings.ContainsAny(text, "`\n") {
		return markdownText(text)
	}
	return "`" + printable(text) + "`"
}

// markdownBlock returns a code block.
func markdownBlock(text string) string {
	return "    " + strings.ReplaceAll(printable(text), "\n", "\n    ")
}
