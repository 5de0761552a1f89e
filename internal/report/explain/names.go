package explain

import (
	"strconv"
	"strings"

	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
)

// name returns the name of a node or client.
func (r *run) name(id sim.NodeID) string { return r.result.World.Name(id.Node()) }

// names returns the names of several nodes as one phrase.
func (r *run) names(ids []sim.NodeID) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = r.name(id)
	}
	return plural(names)
}

// plural joins names: "node 3 and clients 6, 7 and 8".
func plural(names []string) string {
	var groups []string
	for len(names) > 0 {
		kind, number := cutNumber(names[0])
		numbers := []string{number}
		for _, name := range names[1:] {
			other, number := cutNumber(name)
			if kind == "" || other != kind {
				break
			}
			numbers = append(numbers, number)
		}
		group := names[0]
		if len(numbers) > 1 {
			group = kind + "s " + sketch.And(numbers)
		}
		groups, names = append(groups, group), names[len(numbers):]
	}
	if groups == nil {
		return ""
	}
	return sketch.And(groups)
}

// cutNumber splits a name such as "node 3". The kind is "" if the name does not end
// with a number.
func cutNumber(name string) (kind, number string) {
	at := strings.LastIndexByte(name, ' ')
	if at < 0 {
		return "", name
	}
	if _, err := strconv.ParseUint(name[at+1:], 10, 16); err != nil {
		return "", name
	}
	return name[:at], name[at+1:]
}
