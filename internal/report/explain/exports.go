package explain

import (
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// writeCSV writes every event of a run, a line for each.
func writeCSV(out io.Writer, r *scenarios.Result) error {
	lines := csv.NewWriter(out)
	_ = lines.Write([]string{"id", "cause", "seconds", "node", "event", "peer", "name", "detail", "effect"}) // Flush returns the error
	name := func(id sim.NodeID) string {
		if id == 0 {
			return ""
		}
		return r.World.Name(id.Node())
	}
	for _, e := range r.World.Trace().Events {
		_ = lines.Write([]string{
			fmt.Sprint(e.ID), fmt.Sprint(e.Cause), strconv.FormatFloat(e.At.Seconds(), 'f', 9, 64), name(e.Node), string(e.Kind), name(e.Peer), e.Name, e.Detail, e.Effect,
		})
	}
	lines.Flush()
	return lines.Error()
}

// writeShiViz writes the messages and notes of a run with vector clocks, for https://bestchai.bitbucket.io/shiviz/. Its regular
// expression is (?<host>\S*) (?<clock>{.*})\n(?<event>.*), which is the default there.
func writeShiViz(out io.Writer, r *scenarios.Result) error {
	events := r.World.Trace().Events
	clocks := make(map[sim.NodeID]map[string]int)
	sent := make(map[uint64]map[string]int) // by the event of sending
	for i := range events {
		e := &events[i]
		node := e.Node.Node()
		if node == 0 || !slices.Contains([]sim.TraceEventKind{sim.SendEvent, sim.DeliverEvent, sim.NoteEvent, sim.RoleEvent, sim.InvokeEvent, sim.ReturnEvent, sim.CrashEvent, sim.BootEvent}, e.Kind) {
			continue
		}
		host := strings.ReplaceAll(r.World.Name(node), " ", "-")
		clock := clocks[node]
		if clock == nil {
			clock = make(map[string]int)
			clocks[node] = clock
		}
		for other, n := range sent[e.Cause] {
			if e.Kind == sim.DeliverEvent {
				clock[other] = max(clock[other], n)
			}
		}
		clock[host]++
		if e.Kind == sim.SendEvent {
			sent[e.ID] = maps.Clone(clock)
		}
		text, err := json.Marshal(clock)
		if err != nil {
			return err
		}
		if _, err := fmt.Fprintf(out, "%s %s\n%s\n", host, text, strings.ReplaceAll(strings.TrimSpace(e.String()), "\n", " ")); err != nil {
			return err
		}
	}
	return nil
}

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

// writeChromeTrace writes the operations and requests of a run as slices, with arrows from each request to those that it has caused, and
// below them the roles, crashes and pauses of each node.
func writeChromeTrace(out io.Writer, r *scenarios.Result) error {
	const requests, states = 1, 2 // threads
	micro := func(d time.Duration) float64 { return float64(d) / 1e3 }
	events := []chromeEvent{}
	for id := range sim.NodeID(len(r.World.Servers()) + len(r.World.Clients())) {
		events = append(events, chromeEvent{Name: "process_name", Phase: "M", Process: int(id + 1), Args: map[string]string{"name": r.World.Name(id + 1)}})
	}
	for _, s := range spansOf(r.World.Trace().Events) {
		node := int(s.node)
		events = append(events, chromeEvent{
			Name: s.name, Phase: "X", At: micro(s.begin), Duration: max(micro(s.end-s.begin), 0.001), Process: node, Thread: requests, Category: "request",
			Args: map[string]string{"outcome": s.outcome},
		})
		if s.parent != nil {
			events = append(events,
				chromeEvent{Name: s.name, Phase: "s", At: micro(s.parent.begin), Process: int(s.parent.node), Thread: requests, Category: "message", ID: s.id},
				chromeEvent{Name: s.name, Phase: "f", At: micro(s.begin), Process: node, Thread: requests, Category: "message", ID: s.id, Bind: "e"})
		}
	}
	for _, e := range Episodes(r) {
		ended := e.Ended
		if ended == 0 {
			ended = r.Simulated
		}
		name := e.Text
		if e.Kind == DownEpisode || e.Kind == PauseEpisode {
			name = string(e.Kind)
		}
		events = append(events, chromeEvent{Name: name, Phase: "X", At: micro(e.Began), Duration: micro(ended - e.Began), Process: int(e.Node), Thread: states, Category: string(e.Kind)})
	}
	return json.NewEncoder(out).Encode(map[string]any{"traceEvents": events, "displayTimeUnit": "ms"})
}

// writeEDN writes the operations of a run as a Jepsen history: reads, writes and compare-and-sets of registers, each with its key, or
// transactions, which Elle checks.
func writeEDN(out io.Writer, r *scenarios.Result) error {
	type event struct {
		order uint64
		text  string
	}
	var events []event
	value := func(text string, found bool) string {
		if !found {
			return "nil"
		}
		return strconv.Quote(text)
	}
	operations := r.World.History().Operations()
	for i := range operations {
		op := &operations[i]
		in, ok := op.Input.(history.Input)
		if !ok || !slices.Contains([]history.Function{history.Read, history.Write, history.CAS, history.Txn}, in.F) {
			return fmt.Errorf("%v can't be written as EDN: want only read, write, cas and txn", op.Input)
		}
		asked, answer := "nil", "nil"
		switch in.F {
		case history.Write:
			asked = value(in.Value, true)
		case history.CAS:
			asked = fmt.Sprintf("[%q %q]", in.Old, in.Value)
		case history.Txn:
			asked = stepsInEDN(in.Steps())
		}
		outcome := map[history.Outcome]string{history.OK: "ok", history.Failed: "fail", history.Unknown: "info"}[op.Outcome]
		if got, ok := op.Output.(history.Output); ok && in.F == history.Read {
			answer = value(got.Value, got.Found)
		} else if ok && in.F == history.Txn {
			answer = stepsInEDN(got.Steps())
		} else if answer = asked; ok && in.F == history.CAS && !got.Applied {
			outcome = "fail"
		}
		line := func(order uint64, kind, value string, at time.Duration) {
			if in.F != history.Txn || in.Key != "" {
				value = fmt.Sprintf("[%q %s]", in.Key, value)
			}
			events = append(events, event{order, fmt.Sprintf("{:process %d, :type :%s, :f :%v, :value %s, :time %d}\n", op.Client, kind, in.F, value, at.Nanoseconds())})
		}
		line(op.Invoked, "invoke", asked, op.Call)
		if op.Returned != 0 {
			line(op.Returned, outcome, answer, op.Return)
		}
	}
	slices.SortFunc(events, func(a, b event) int { return cmp.Compare(a.order, b.order) })
	for _, e := range events {
		if _, err := io.WriteString(out, e.text); err != nil {
			return err
		}
	}
	return nil
}

// stepsInEDN returns the steps of a transaction as Jepsen writes them: [[:r "x" ["1"]] [:append "x" "2"]].
func stepsInEDN(steps []history.Step) string {
	all := make([]string, len(steps))
	for i, s := range steps {
		name, value := map[history.Function]string{history.Read: "r", history.Write: "w", history.Append: "append"}[s.F], strconv.Quote(s.Value)
		elements, isList := strings.CutPrefix(s.Value, "[")
		switch {
		case s.F == history.Read && !s.Found:
			value = "nil"
		case s.F == history.Read && isList:
			quoted := strings.Fields(strings.TrimSuffix(elements, "]"))
			for j := range quoted {
				quoted[j] = strconv.Quote(quoted[j])
			}
			value = "[" + strings.Join(quoted, " ") + "]"
		}
		all[i] = fmt.Sprintf("[:%s %q %s]", name, s.Key, value)
	}
	return "[" + strings.Join(all, " ") + "]"
}
