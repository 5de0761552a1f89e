package readers

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/sim"
)

// A logEvent is an event of a log for ShiViz.
type logEvent struct {
	host, text string
	clock      map[string]int
}

// inJavaScript gives a regular expression of Go the meaning that its classes have there.
var inJavaScript = strings.NewReplacer(`\S`, `[^\t-\r\pZ\x{feff}]`, `.`, `[^\n\r\x{2028}\x{2029}]`)

// readShiViz reads a log by the rules of ShiViz, which is not published as a package. The first line is the regular
// expression of an event, and the second the delimiter of executions. Each host counts its events from 1, and its clock
// changes otherwise only by taking in that of an earlier event.
func readShiViz(t reporter, file []byte) (events []logEvent) {
	t.Helper()
	parts := strings.SplitN(string(file), "\n", 3)
	pattern, err := regexp.Compile(`\A` + inJavaScript.Replace(parts[0]) + `\n`)
	if err != nil || parts[1] != "" || !slices.Equal(pattern.SubexpNames()[1:], []string{"host", "clock", "event"}) {
		t.Fatalf("the log begins with %q (%v), want an expression and an empty line", parts[:2], err)
	}
	clocks := make(map[string][]map[string]int) // by host
	for log := parts[2]; log != ""; {
		m := pattern.FindStringSubmatch(log)
		if m == nil {
			t.Fatalf("no event at %.200q", log)
		}
		log = log[len(m[0]):]
		e := logEvent{host: m[1], text: m[3]}
		if err := json.Unmarshal([]byte(m[2]), &e.clock); err != nil {
			t.Fatalf("%v in %q", err, m[0])
		}
		if slices.Contains([]string{"", "__proto__", "constructor", "hasOwnProperty"}, e.host) {
			t.Fatalf("ShiViz can't have the host %q", e.host)
		}
		want, own := make(map[string]int), clocks[e.host]
		if len(own) > 0 {
			want = maps.Clone(own[len(own)-1])
		}
		for other, n := range e.clock {
			if other != e.host && n > want[other] && n <= len(clocks[other]) {
				for host, n := range clocks[other][n-1] {
					want[host] = max(want[host], n)
				}
			}
		}
		if want[e.host] = len(own) + 1; !maps.Equal(e.clock, want) {
			t.Fatalf("%q: want the clock %v", m[0], want)
		}
		clocks[e.host], events = append(own, e.clock), append(events, e)
	}
	return events
}

func TestShiVizRulesHoldUnderFaults(t *testing.T) {
	events := readShiViz(t, record(t, "run.shiviz", "quorum", "--seed", "3", "--set", "operations=30"))
	if len(events) < 200 || len(events[len(events)-1].clock) < 4 {
		t.Errorf("%d events, the last with the clock %v", len(events), events[len(events)-1].clock)
	}
}

func TestShiVizRulesGiveTextBack(t *testing.T) {
	forHostileTexts(t, func(t reporter, a, b string) {
		r := hostileRun(t, a, b)
		events := readShiViz(t, exported(t, "run.shiviz", r))
		hosts := make(map[string]sim.NodeID)
		for _, e := range r.World.Trace().Events {
			if slices.Contains([]sim.TraceEventKind{sim.TimerEvent, sim.DropEvent, sim.FaultEvent}, e.Kind) {
				continue
			}
			if want := shown(strings.TrimLeft(e.String(), " "), none); len(events) == 0 || events[0].text != want {
				t.Fatalf("want %q at the beginning of %v", want, events)
			}
			host := events[0].host
			if other, ok := hosts[host]; ok && other != e.Node.Node() {
				t.Fatalf("two nodes are the host %q", host)
			}
			hosts[host], events = e.Node.Node(), events[1:]
		}
		if len(hosts) != 2 || len(events) > 0 {
			t.Fatalf("the hosts %v, and more events than in the run: %v", hosts, events)
		}
	})
}
