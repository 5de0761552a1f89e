package export

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"unicode"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// shivizHeader begins the file. ShiViz takes the first line for the regular expression of an event, and the second for
// the delimiter between executions, of which there is only one.
const shivizHeader = `(?<host>\S*) (?<clock>{.*})\n(?<event>.*)` + "\n\n"

var shivizEvents = []sim.TraceEventKind{
	sim.SendEvent, sim.DeliverEvent, sim.NoteEvent, sim.RoleEvent, sim.InvokeEvent, sim.ReturnEvent, sim.CrashEvent,
	sim.BootEvent, traffic.RequestEvent, traffic.AnswerEvent,
}

// writeShiViz writes the messages and notes of a run with vector clocks, for https://bestchai.bitbucket.io/shiviz/.
func writeShiViz(out io.Writer, r *runner.Result) error {
	b := bufio.NewWriter(out) // Flush returns the first error
	b.WriteString(shivizHeader)
	hosts := shivizHosts(r.World)
	clocks := make(map[sim.NodeID]map[string]int)
	sent := make(map[uint64]map[string]int) // by the event of sending
	for _, e := range r.World.Trace().Events {
		node := e.Node.Node()
		if node == 0 || !slices.Contains(shivizEvents, e.Kind) {
			continue
		}
		clock := clocks[node]
		if clock == nil {
			clock = make(map[string]int)
			clocks[node] = clock
		}
		if e.Kind == sim.DeliverEvent {
			for other, n := range sent[e.Cause] {
				clock[other] = max(clock[other], n)
			}
		}
		clock[hosts[node]]++
		if e.Kind == sim.SendEvent {
			sent[e.ID] = maps.Clone(clock)
		}
		text, err := json.Marshal(clock)
		if err != nil {
			return err
		}
		fmt.Fprintf(b, "%s %s\n%s\n", hosts[node], text, exported(strings.TrimLeft(e.String(), " "), isControl))
	}
	return b.Flush()
}

// objectProperties are the names that every object has in JavaScript. ShiViz keeps its hosts in such objects, and fails
// if one has such a name.
var objectProperties = []string{
	"__defineGetter__", "__defineSetter__", "__lookupGetter__", "__lookupSetter__", "__proto__", "constructor",
	"hasOwnProperty", "isPrototypeOf", "propertyIsEnumerable", "toLocaleString", "toString", "valueOf",
}

// shivizHosts returns a different word for each node. Two nodes with one host would have one clock.
func shivizHosts(w *engine.World) map[sim.NodeID]string {
	hosts, taken := make(map[sim.NodeID]string), make(map[string]bool)
	for _, name := range objectProperties {
		taken[name] = true
	}
	for _, id := range allNodes(w) {
		host := prose.Escape(strings.ReplaceAll(nonEmpty(w.Name(id)), " ", "-"), func(r rune) bool {
			return isControl(r) || unicode.IsSpace(r) || r == '\ufeff' // which is a space in JavaScript
		})
		for taken[host] {
			host += fmt.Sprintf("(%v)", id)
		}
		hosts[id], taken[host] = host, true
	}
	return hosts
}

// allNodes returns the servers and clients in the order of their numbers.
func allNodes(w *engine.World) []sim.NodeID {
	return slices.Sorted(slices.Values(slices.Concat(w.Servers(), w.Clients())))
}
