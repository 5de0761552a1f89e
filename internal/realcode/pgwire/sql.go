package pgwire

import (
	"regexp"
	"strconv"
	"strings"
)

// longestStatement is the number of characters that are shown of a statement.
const longestStatement = 400

// token matches what is left as it is (strings and quoted names), what separates words (spaces and comments), and
// parameters.
var token = regexp.MustCompile(`(?s)\b[eE]'(?:[^'\\]|\\.|'')*'|'[^']*'|"[^"]*"|(?:\s|--[^\n]*|/\*.*?\*/)+|\B\$\d+`)

// OneLine returns a statement on one line, without comments, and with the literals in place of its parameters.
func OneLine(sql string, literals ...string) string {
	short := make([]string, len(literals))
	for i, literal := range literals {
		short[i] = abridge(literal, longestValue+len("''"))
	}
	return oneLine(sql, short, longestStatement)
}

func oneLine(sql string, literals []string, longest int) string {
	line := strings.TrimSpace(token.ReplaceAllStringFunc(sql, func(t string) string {
		switch t[0] {
		case '\'', '"', 'e', 'E':
			return t
		case '$':
			if n, _ := strconv.Atoi(t[1:]); 1 <= n && n <= len(literals) {
				return literals[n-1]
			}
			return t
		}
		return " "
	}))
	if line == "" { // the ping of a driver
		line = strings.TrimSpace(sql)
	}
	return printable(abridge(line, longest))
}
