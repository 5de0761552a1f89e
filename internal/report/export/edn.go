package export

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// writeEDN writes the operations of a run as a Jepsen history: reads, writes, appends, deletes and compare-and-sets,
// each with its key, or transactions, which Elle checks.
func writeEDN(out io.Writer, r *runner.Result) error {
	type event struct {
		order uint64
		text  string
	}
	var events []event
	operations := r.World.History().Operations()
	values, processes := newEDNValues(operations), jepsenProcesses(operations, len(r.World.Clients()))
	functions := []history.Function{history.Read, history.Write, history.Append, history.Delete, history.CAS, history.Txn}
	outcomes := map[history.Outcome]string{history.OK: "ok", history.Failed: "fail", history.Unknown: "info"}
	for i := range operations {
		op := &operations[i]
		in, ok := op.Input.(history.Input)
		if !ok || !slices.Contains(functions, in.F) {
			return fmt.Errorf("%v can't be written as EDN: want only read, write, append, delete, cas and txn", op.Input)
		}
		asked := "nil"
		switch in.F {
		case history.Write, history.Append:
			asked = values.quote(in.Value)
		case history.CAS:
			asked = "[" + values.quote(in.Old) + " " + values.quote(in.Value) + "]"
		case history.Txn:
			asked = values.steps(in.Steps())
		}
		answer, outcome := asked, outcomes[op.Outcome]
		switch got, ok := op.Output.(history.Output); {
		case ok && in.F == history.Read && got.Found:
			answer = values.quote(got.Value)
		case ok && in.F == history.Txn:
			answer = values.steps(got.Steps())
		case ok && in.F == history.CAS && !got.Applied:
			outcome = "fail"
		}
		line := func(order uint64, kind, value string, at time.Duration) {
			if in.F != history.Txn || in.Key != "" {
				value = "[" + values.quote(in.Key) + " " + value + "]"
			}
			const format = ":process %d, :type :%s, :f :%v, :value %s, :time %d"
			events = append(events, event{order, fmt.Sprintf(format, processes[i], kind, in.F, value, at)})
		}
		line(op.Invoked, "invoke", asked, op.Call)
		if op.Returned != 0 {
			line(op.Returned, outcome, answer, op.Return)
		}
	}
	if values.err != nil {
		return values.err
	}
	slices.SortFunc(events, func(a, b event) int { return cmp.Compare(a.order, b.order) })
	b := bufio.NewWriter(out) // Flush returns the first error
	for i, e := range events {
		fmt.Fprintf(b, "{%s, :index %d}\n", e.text, i)
	}
	return b.Flush()
}

// jepsenProcesses returns the process of each operation. A process of Jepsen has one operation at a time, and none
// after one of unknown outcome. Its client then goes on as another process, whose number is higher by that of the
// clients.
func jepsenProcesses(operations []history.Operation, clients int) []int {
	for i := range operations {
		clients = max(clients, operations[i].Client) // code can add to the history without a client of the world
	}
	processes := make([]int, len(operations))
	latest := make(map[int]int)       // the process of each client
	busyUntil := make(map[int]uint64) // the event, by client
	for i := range operations {
		op := &operations[i]
		if _, ok := latest[op.Client]; !ok {
			latest[op.Client] = op.Client
		} else if op.Invoked < busyUntil[op.Client] {
			latest[op.Client] += clients
		}
		processes[i], busyUntil[op.Client] = latest[op.Client], op.Returned
		if op.Returned == 0 || op.Outcome == history.Unknown {
			busyUntil[op.Client] = math.MaxUint64
		}
	}
	return processes
}

// ednValues formats the keys and values of one history.
type ednValues struct {
	registers map[string]bool   // the keys that transactions write
	originals map[string]string // of the strings so far
	secrets   map[string]int    // a number for each string that has one
	err       error
}

func newEDNValues(operations []history.Operation) *ednValues {
	v := &ednValues{registers: make(map[string]bool), originals: make(map[string]string), secrets: make(map[string]int)}
	for i := range operations {
		in, _ := operations[i].Input.(history.Input)
		for _, s := range in.Steps() {
			if s.F == history.Write {
				v.registers[s.Key] = true
			}
		}
	}
	return v
}

// quote returns text as a string of EDN, which lacks most of Go's escape sequences.
func (v *ednValues) quote(text string) string {
	valid := validUTF8(text)
	if redact.Text(text) != text { // values that differ only in their secrets must stay different
		v.secrets[text] = cmp.Or(v.secrets[text], len(v.secrets)+1)
		valid += fmt.Sprintf(" #%d", v.secrets[text])
	}
	if other, ok := v.originals[valid]; ok && other != text { // a checker would take them for the same value
		v.err = fmt.Errorf("%q and %q would be the same string in EDN: want keys and values in UTF-8", other, text)
	}
	v.originals[valid] = text
	var b strings.Builder
	for _, r := range valid {
		if i := strings.IndexRune("\"\\\n\r\t", r); i >= 0 {
			b.WriteString(`\` + `"\nrt`[i:i+1])
		} else if isControl(r) {
			fmt.Fprintf(&b, `\u%04x`, r)
		} else {
			b.WriteRune(r)
		}
	}
	return `"` + b.String() + `"`
}

// steps returns the steps of a transaction as Jepsen writes them: [[:r "x" ["1"]] [:append "x" "2"]].
func (v *ednValues) steps(steps []history.Step) string {
	names := map[history.Function]string{history.Read: "r", history.Write: "w", history.Append: "append"}
	all := make([]string, len(steps))
	for i, s := range steps {
		var value string
		switch bracketed := strings.HasPrefix(s.Value, "[") && strings.HasSuffix(s.Value, "]"); {
		case s.F == history.Read && !s.Found:
			value = "nil"
		case s.F == history.Read && bracketed && !v.registers[s.Key]:
			elements := strings.FieldsFunc(s.Value[1:len(s.Value)-1], func(r rune) bool { return r == ' ' })
			for j := range elements {
				elements[j] = v.quote(elements[j])
			}
			value = "[" + strings.Join(elements, " ") + "]"
		default:
			value = v.quote(s.Value)
		}
		all[i] = fmt.Sprintf("[:%s %s %s]", names[s.F], v.quote(s.Key), value)
	}
	return "[" + strings.Join(all, " ") + "]"
}
