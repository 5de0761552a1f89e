package historycheck

import (
	"fmt"
	"strconv"
	"strings"
)

// accountsIn returns the names in the values of --accounts, in each spelling that a history may have for them.
func accountsIn(flags []string) (names []string, err error) {
	for _, flag := range flags {
		for rest, more := flag, true; more; {
			rest = strings.TrimSpace(rest)
			quoted, _ := strconv.QuotedPrefix(rest) // which may have commas
			var name string
			name, rest, more = strings.Cut(rest[len(quoted):], ",")
			if name = strings.TrimSpace(name); (name == "") == (quoted == "") || strings.Contains(name, `"`) {
				return nil, fmt.Errorf("--accounts %s: want names separated by commas, such as alice,bob", flag)
			}
			names = append(names, withAndWithoutQuotes(quoted+name)...)
			if quoted == "" {
				names = append(names, ":"+name)
			}
		}
	}
	return names, nil
}

func withAndWithoutQuotes(name string) []string {
	if bare, err := strconv.Unquote(name); err == nil {
		name = bare
	}
	return []string{name, strconv.Quote(name)}
}
