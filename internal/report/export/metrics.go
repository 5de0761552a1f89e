package export

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// buckets are the upper limits of the histograms of durations.
var buckets = []time.Duration{
	time.Millisecond, 5 * time.Millisecond, 10 * time.Millisecond, 50 * time.Millisecond, 100 * time.Millisecond, 500 * time.Millisecond, time.Second, 5 * time.Second,
}

// labelEscapes are the only escape sequences of the text format: any other makes Prometheus refuse the whole file.
var labelEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`)

func label(name, value string) string {
	return name + `="` + labelEscapes.Replace(validUTF8(value)) + `"`
}

// writeMetrics writes metrics of a run in the text format of Prometheus, as they are at its end.
func writeMetrics(out io.Writer, r *runner.Result) error {
	w := r.World
	operations, requests := make(map[string][]time.Duration), make(map[string][]time.Duration)
	starts, dropped, open := make(map[string]int), make(map[string]int), make(map[string]int)
	for _, s := range spansOf(w.Trace().Events) {
		all, labels := requests, label("service", w.Name(s.node))+","+label("request", s.name)
		if s.parent == nil {
			all, labels = operations, label("client", w.Name(s.node))+","+label("outcome", s.outcome)
		}
		if !s.ended { // its duration is not known
			open[label("node", w.Name(s.node))+","+label("request", s.name)]++
			continue
		}
		all[labels] = append(all[labels], s.end-s.begin)
	}
	for i := range w.Trace().Events {
		switch e := &w.Trace().Events[i]; e.Kind {
		case sim.BootEvent:
			starts[label("service", w.Name(e.Node))]++
		case sim.DropEvent:
			dropped[label("message", e.Name)]++
		}
	}
	var b strings.Builder
	histograms := func(name, help string, all map[string][]time.Duration) {
		fmt.Fprintf(&b, "# HELP %s %s\n# TYPE %s histogram\n", name, help, name)
		for _, labels := range slices.Sorted(maps.Keys(all)) {
			durations, sum := slices.Sorted(slices.Values(all[labels])), time.Duration(0)
			for _, d := range durations {
				sum += d
			}
			for _, limit := range buckets {
				within, _ := slices.BinarySearch(durations, limit+1)
				fmt.Fprintf(&b, "%s_bucket{%s,le=\"%v\"} %d\n", name, labels, limit.Seconds(), within)
			}
			fmt.Fprintf(&b, "%s_bucket{%s,le=\"+Inf\"} %d\n", name, labels, len(durations))
			fmt.Fprintf(&b, "%s_sum{%s} %v\n%s_count{%s} %d\n", name, labels, sum.Seconds(), name, labels, len(durations))
		}
	}
	counters := func(name, help string, all map[string]int) {
		fmt.Fprintf(&b, "# HELP %s %s\n# TYPE %s counter\n", name, help, name)
		for _, labels := range slices.Sorted(maps.Keys(all)) {
			fmt.Fprintf(&b, "%s{%s} %d\n", name, labels, all[labels])
		}
	}
	histograms("operation_duration_seconds", "Time that clients waited for operations, by outcome.", operations)
	histograms("request_duration_seconds", "Time that servers needed for requests.", requests)
	counters("unanswered_total", "Operations and requests without an answer at the end.", open)
	counters("starts_total", "Starts of servers and clients.", starts)
	counters("dropped_messages_total", "Messages that did not arrive.", dropped)
	_, err := io.WriteString(out, b.String())
	return err
}
