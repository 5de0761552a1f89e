package export

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"math"
	"slices"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
)

// A chromeEvent is an event in the Trace Event Format of Chrome, which Perfetto and Speedscope read too.
type chromeEvent struct {
	Name     string            `json:"name"`
	Phase    string            `json:"ph"`
	At       float64           `json:"ts"` // in microseconds
	Duration float64           `json:"dur,omitempty"`
	Process  int               `json:"pid"`
	Thread   int               `json:"tid"`
	ID       uint64            `json:"id,omitempty"` // of an arrow
	Category string            `json:"cat,omitempty"`
	Bind     string            `json:"bp,omitempty"`
	Args     map[string]string `json:"args,omitempty"`
}

// A track is what one process shows of one category.
type track struct {
	process  int
	category string
}

// A slice is a bar on a track.
type slice struct {
	track
	name       string
	begin, end time.Duration
	args       map[string]string
	thread     int // set by assignThreads
}

// writeChromeTrace writes the operations and requests of a run as slices, with arrows from each request to those that
// it has caused, and below them the roles, crashes and pauses of each node. Each node is a process, and so are the
// other faults together.
func writeChromeTrace(out io.Writer, r *runner.Result) error {
	var events []chromeEvent
	nameProcess := func(process int, name string) {
		args := map[string]string{"name": nonEmpty(name)}
		events = append(events, chromeEvent{Name: "process_name", Phase: "M", Process: process, Args: args})
	}
	nodes := allNodes(r.World)
	for _, id := range nodes {
		nameProcess(int(id), r.World.Name(id))
	}
	cluster := len(nodes) + 1 // process 0 would be the idle task of the kernel
	nameProcess(cluster, "faults")

	var all []*slice
	add := func(t track, name string, begin, end time.Duration) *slice {
		all = append(all, &slice{track: t, name: nonEmpty(name), begin: begin, end: max(end, begin+1)})
		return all[len(all)-1]
	}
	spans, sliceOf := spansOf(r.World.Trace().Events), make(map[*requestSpan]*slice)
	for _, s := range spans {
		sliceOf[s] = add(track{int(s.node), "request"}, s.name, s.begin, s.end)
		sliceOf[s].args = map[string]string{"outcome": s.outcome}
	}
	for _, e := range explain.Episodes(r) {
		name := e.Text
		if e.Kind == explain.DownEpisode || e.Kind == explain.PauseEpisode {
			name = string(e.Kind)
		}
		add(track{cmp.Or(int(e.Node), cluster), string(e.Kind)}, name, e.Began, cmp.Or(e.Ended, r.Simulated))
	}

	// As in Linux, no thread has the number of another process or thread.
	events = append(events, assignThreads(all, cluster+1)...)
	for _, s := range all {
		events = append(events, chromeEvent{
			Name: s.name, Phase: "X", At: microseconds(s.begin), Duration: microseconds(s.end - s.begin),
			Process: s.process, Thread: s.thread, Category: s.category, Args: s.args,
		})
	}
	for _, s := range spans {
		if s.parent == nil {
			continue
		}
		arrow := func(phase, bind string, at *slice) chromeEvent {
			return chromeEvent{
				Name: sliceOf[s].name, Phase: phase, At: microseconds(at.begin), Process: at.process, Thread: at.thread,
				Category: "message", ID: s.id, Bind: bind,
			}
		}
		events = append(events, arrow("s", "", sliceOf[s.parent]), arrow("f", "e", sliceOf[s]))
	}
	text, err := json.Marshal(map[string]any{"traceEvents": events, "displayTimeUnit": "ms"})
	if err != nil {
		return err
	}
	// JSON allows a plain DEL in a string, but Perfetto refuses the file.
	_, err = out.Write(append(bytes.ReplaceAll(text, []byte("\x7f"), []byte(`\u007f`)), '\n'))
	return err
}

// assignThreads gives each track as many threads as it has slices at one time, because the slices of a thread must
// nest, and nesting would suggest that one request had called the other. It numbers the threads from next on, and
// returns the events that name them.
func assignThreads(all []*slice, next int) (names []chromeEvent) {
	byTime := slices.Clone(all)
	slices.SortStableFunc(byTime, func(a, b *slice) int { return cmp.Compare(a.begin, b.begin) })
	latest := make(map[track][]*slice) // of each thread
	for _, s := range byTime {
		threads := latest[s.track]
		if i := slices.IndexFunc(threads, func(other *slice) bool { return other.end <= s.begin }); i >= 0 {
			s.thread, threads[i] = threads[i].thread, s
			continue
		}
		s.thread, latest[s.track] = next+len(names), append(threads, s)
		names = append(names, chromeEvent{
			Name: "thread_name", Phase: "M", Process: s.process, Thread: s.thread,
			Args: map[string]string{"name": s.category},
		})
	}
	return names
}

// microseconds returns a number from which Perfetto gets d back. It multiplies by 1000 and truncates, and a slice that
// began a nanosecond early would overlap the one before it.
func microseconds(d time.Duration) float64 {
	micro := float64(d) / 1e3
	if time.Duration(micro*1e3) < d {
		return math.Nextafter(micro, math.Inf(1))
	}
	return micro
}
