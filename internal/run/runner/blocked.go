package runner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/record/sketch"
)

// This file says where the goroutines of a stalled world wait. A large server has dozens that are merely idle, and they
// are the same in each of its replicas. So what tells the most is where replicas differ.

// mostOrdinaryWaits is how many waits that are not suspect by themselves are printed under one heading, for replicas.
const mostOrdinaryWaits = 4

// A blockedServer is a server that is up, with the places at which its goroutines wait.
type blockedServer struct {
	name  string
	waits []life.Wait
}

// A section has the waits that exactly some replicas of a program have.
type section struct {
	have, lack []string // the names of the replicas
	waits      []life.Wait
}

// withBlockedGoroutines adds to the text of a stall where the goroutines of the servers wait. It is for reports only: the
// message of a violation is saved and compared, and must not change with each line number.
func withBlockedGoroutines(w *engine.World, text string) string {
	var servers []blockedServer
	for _, id := range w.Servers() {
		software := life.Of(w, id).Software
		if software != nil && w.Up(id) {
			servers = append(servers, blockedServer{w.Name(id), software.Threads()})
		}
	}
	different, common := describeBlocked(servers)
	first, rest, _ := strings.Cut(strings.TrimSpace(text)+"\n", "\n")
	return first + "\n" + different + rest + common
}

// describeBlocked returns the lines about the waits in which replicas differ, and those about all other waits.
func describeBlocked(servers []blockedServer) (different, common string) {
	var sections []*section
	for _, replicas := range replicasOf(servers) {
		sections = append(sections, sectionsOf(replicas)...)
	}
	// A report cuts the end of a long list.
	sorted.StableFunc(sections, func(a, b *section) int {
		return cmp.Or(cmp.Compare(a.waits[0].Rank, b.waits[0].Rank), cmp.Compare(len(a.waits), len(b.waits)))
	})
	for _, s := range sections {
		if len(s.lack) > 0 {
			different += s.String()
		} else {
			common += s.String()
		}
	}
	return different, common
}

// replicasOf groups the servers that seem to run the same code, since most waits of one are among those of another.
func replicasOf(servers []blockedServer) (groups [][]blockedServer) {
	for _, server := range servers {
		resembles := func(other blockedServer) bool {
			shared := 0
			for _, wait := range server.waits {
				if indexOfWait(other.waits, wait) >= 0 {
					shared++
				}
			}
			return shared > 0 && 2*shared >= min(len(server.waits), len(other.waits))
		}
		i := slices.IndexFunc(groups, func(group []blockedServer) bool { return slices.ContainsFunc(group, resembles) })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], server)
	}
	return groups
}

func indexOfWait(waits []life.Wait, wait life.Wait) int {
	return slices.IndexFunc(waits, func(other life.Wait) bool { return other.Text == wait.Text })
}

// sectionsOf groups the waits of replicas by the replicas that have them. Each wait has its highest count.
func sectionsOf(replicas []blockedServer) (sections []*section) {
	var seen []life.Wait
	for _, server := range replicas {
		for _, wait := range server.waits {
			if indexOfWait(seen, wait) >= 0 {
				continue
			}
			seen = append(seen, wait)
			own := new(section)
			for _, other := range replicas {
				i := indexOfWait(other.waits, wait)
				if i < 0 {
					own.lack = append(own.lack, other.name)
					continue
				}
				own.have = append(own.have, other.name)
				wait.Goroutines = max(wait.Goroutines, other.waits[i].Goroutines)
			}
			i := slices.IndexFunc(sections, func(s *section) bool { return slices.Equal(s.have, own.have) })
			if i < 0 {
				i, sections = len(sections), append(sections, own)
			}
			sections[i].waits = append(sections[i].waits, wait)
		}
	}
	return sections
}

// String returns a heading and the waits, in lines that end with a newline.
func (s *section) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "Blocked goroutines of %s", sketch.And(s.have))
	if len(s.lack) > 0 {
		fmt.Fprintf(&b, ", unlike %s", sketch.And(s.lack))
	}
	b.WriteString(":\n")

	hasReplicas := len(s.have)+len(s.lack) > 1
	ordinary := 0
	for _, wait := range s.waits {
		if hasReplicas && !wait.Suspect {
			ordinary++
			if ordinary > mostOrdinaryWaits {
				continue
			}
		}
		verb := "wait"
		if wait.Goroutines == 1 {
			verb = "waits"
		}
		fmt.Fprintf(&b, "  %s %s %s\n", prose.LargeCount(wait.Goroutines, "goroutine"), verb, strings.ReplaceAll(wait.Text, "\n", "\n    "))
	}
	if ordinary > mostOrdinaryWaits {
		fmt.Fprintf(&b, "  (and %s without a mutex or a request)\n", prose.Count(ordinary-mostOrdinaryWaits, "more place"))
	}
	return b.String()
}
