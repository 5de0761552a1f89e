// Package sabotage names the ways in which a run can be broken on purpose. Unlike a fault, sabotage is something that a
// correct system need not survive, so it tests the test: one that still passes would miss such a failure.
package sabotage

import (
	"fmt"
	"slices"
	"strings"
)

// A Kind is one way to break a run. The zero value is none.
type Kind string

// The kinds. Package scenarios carries them out.
const (
	Wipe    Kind = "wipe"
	Twice   Kind = "twice"
	OldDisk Kind = "olddisk"
	Down    Kind = "down"
)

var all = []Kind{Wipe, Twice, OldDisk, Down}

// A Description has the words for a kind.
type Description struct {
	Effect string // what happens
	Missed string // why a test may pass all the same
	Needs  string // without which it has no effect
}

var descriptions = map[Kind]Description{
	Wipe: {
		"all disks are wiped",
		"Perhaps no check compares what the servers have after a restart with what they have acknowledged before.",
		"a server that may crash",
	},
	Twice: {
		"requests take effect twice",
		"Perhaps no check would see that, or the system makes a repeated request harmless.",
		"a client that sends updates with a Store, or uses Call, Run or Exec",
	},
	OldDisk: {
		"a server comes back with an old disk",
		"Perhaps no check would see the lost writes, or the system has another copy of them.",
		"a server that may crash, and has used its disk by then",
	},
	Down: {
		"every server stays down",
		"Perhaps no client calls AwaitHeal, and then repeats a request until it is answered.",
		"a server",
	},
}

// Describe returns the words for a kind.
func (k Kind) Describe() Description { return descriptions[k] }

// Parse reads "all", or kinds with commas or spaces between them.
func Parse(text string) ([]Kind, error) {
	names := strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
	if slices.Equal(names, []string{"all"}) {
		return slices.Clone(all), nil
	}
	var kinds []Kind
	for _, name := range names {
		if !slices.Contains(kinds, Kind(name)) {
			kinds = append(kinds, Kind(name))
		}
	}
	unknown := func(k Kind) bool { return !slices.Contains(all, k) }
	if len(kinds) == 0 || slices.ContainsFunc(kinds, unknown) {
		return nil, fmt.Errorf("want all, or some of %s, %s, %s and %s, with commas between them", Wipe, Twice, OldDisk, Down)
	}
	return kinds, nil
}
