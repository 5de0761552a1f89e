package prose

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

var (
	// nodeNumbers matches "node 1", "nodes 1, 2" and "{1,2}", and quoted text, which is to stay as it is.
	nodeNumbers = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\bnodes \d+(?:, \d+\b)*|\bnode \d+\b|\{\d+(?:,\d+)*\}`)
	number      = regexp.MustCompile(`\d+`)
)

// NameNodes replaces the numbers of nodes in the text of a fault by their names: "crash nodes 1, 2" becomes "crash
// store, cache". The nodes are those from 1 on. Numbers stay where they are the names, as in "node 1".
func NameNodes[ID any](text string, nodes []ID, name func(ID) string) string {
	numbered := true // otherwise all groups of a partition have names
	for i, id := range nodes {
		numbered = numbered && name(id) == fmt.Sprint("node ", i+1)
	}
	return nodeNumbers.ReplaceAllStringFunc(text, func(match string) string {
		if match[0] == '"' {
			return match
		}
		var names []string
		differ := false
		for _, digits := range number.FindAllString(match, -1) {
			n, err := strconv.Atoi(digits)
			if err != nil || n < 1 || n > len(nodes) {
				return match
			}
			own := name(nodes[n-1])
			names, differ = append(names, own), differ || own != fmt.Sprint("node ", n)
		}
		switch {
		case !differ && (match[0] != '{' || numbered):
			return match
		case match[0] == '{':
			return "{" + strings.Join(names, ", ") + "}"
		default:
			return strings.Join(names, ", ")
		}
	})
}
