package bundled

import (
	"regexp"
	"strconv"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/sim"
)

var numberedNode = regexp.MustCompile(`\bnode \d+\b`)

// withNames replaces each "node 3" in a message of a protocol by the name that the scenario has given that server.
func withNames(w *sim.World, message string) string {
	return numberedNode.ReplaceAllStringFunc(message, func(text string) string {
		for _, id := range w.Servers() {
			if text == "node "+id.String() {
				return w.Name(id)
			}
		}
		return text
	})
}

// reword gives the violations of one kind a message in the words of the scenario. A checker knows only the ID of what
// a violation is about.
func reword(found []checkers.Violation, kind string, message func(v checkers.Violation) string) {
	for i, v := range found {
		if v.Kind == kind {
			found[i].Message = message(v)
		}
	}
}

// callThem puts a noun in place of the quotes around the ID with which the messages of violations begin:
// `"1.1" took effect twice` becomes `record 1.1 took effect twice`.
func callThem(noun string, found []checkers.Violation) {
	for i, v := range found {
		if rest, ok := strings.CutPrefix(v.Message, strconv.Quote(v.About)); ok {
			found[i].Message = noun + " " + v.About + rest
		}
	}
}

// violatesAbout is like [cluster.Violates], for invariants of something with a name, such as a key.
func violatesAbout(w *sim.World) func(name, property, message string) {
	return func(name, property, message string) {
		w.ViolateAbout(name, "invariants", property, "%s", withNames(w, message))
	}
}
