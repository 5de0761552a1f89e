package page

import (
	"bytes"
	"cmp"
	"fmt"
	"html"
	"io"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// searchTime limits the real time to search for an order of the operations. After
// that, the page shows the longest partial orders found.
const searchTime = 5 * time.Second

// WriteOrders writes Porcupine's page with the operations of a history on a
// timeline, and an order of them if the history is linearizable. The model must
// accept the history.
func WriteOrders(out io.Writer, h *history.History, model models.Model) error {
	return newDrawing(h, 0, clientName).write(out, h, model)
}

// Orders returns the page of [WriteOrders] for a part of another page, or "" if the model or the size of the history allows
// none. Its timeline lasts at least until end.
func Orders(h *history.History, model models.Model, end time.Duration, name func(client int) string) string {
	const most = 2000 // operations that a person may want to see
	if model.Porcupine.Step == nil || h.Len() == 0 || h.Len() > most || model.Accepts(h) != nil {
		return ""
	}
	var text bytes.Buffer
	if err := newDrawing(h, end, name).write(&text, h, model); err != nil {
		return ""
	}
	return text.String()
}

func clientName(client int) string { return fmt.Sprint("client ", client) }

// A drawing is the content of a page.
type drawing struct {
	name        func(client int) string
	times       []int64 // of the calls and returns, in the order of the history
	end         int64   // of the timeline
	operations  []porcupine.Operation
	annotations []porcupine.Annotation
	unseen      map[*history.Operation]bool // see unseenTransactions
}

// newDrawing returns a drawing with the times of the history. Equal times are set a
// nanosecond apart, since an operation that is called when another one returns comes
// after it.
func newDrawing(h *history.History, end time.Duration, name func(client int) string) *drawing {
	d := &drawing{name: name}
	operations := h.Operations()
	var events uint64
	for i := range operations {
		events = max(events, operations[i].Invoked, operations[i].Returned)
	}
	d.times = make([]int64, events+1)
	for i := range operations {
		op := &operations[i]
		d.times[op.Invoked], d.times[op.Returned] = int64(op.Call), int64(op.Return)
	}
	const latest = math.MaxInt64 / 2 // leaves room to set times apart
	d.times[0] = 0                   // for operations that did not return
	for i := 1; i < len(d.times); i++ {
		d.times[i] = max(min(d.times[i], latest), d.times[i-1]+1)
	}
	d.end = max(int64(end), d.times[len(d.times)-1]) + 1
	return d
}

// write draws the operations and writes the page.
func (d *drawing) write(out io.Writer, h *history.History, model models.Model) error {
	if model.ID == "transactions" {
		d.unseen = unseenTransactions(h.Operations())
	}
	d.clients(h.Operations())
	m := model.Porcupine
	m.DescribeState = func(state any) string { return html.EscapeString(redact.Text(model.Porcupine.DescribeState(state))) }
	m.DescribeOperation = func(input, output any) string {
		if model.Porcupine.DescribeOperation == nil {
			return redact.Text(fmt.Sprintf("%v -> %v", input, output))
		}
		return redact.Text(model.Porcupine.DescribeOperation(input, output))
	}
	m.Partition = func([]porcupine.Operation) [][]porcupine.Operation { return d.partition(model) }
	m.DescribeOperationMetadata = func(client any) string { return html.EscapeString(d.name(client.(int))) }
	_, info := porcupine.CheckOperationsVerbose(m, d.operations, searchTime)
	info.AddAnnotations(d.annotations)
	return porcupine.Visualize(m, info, out)
}

// partition splits the operations. The model gets them as in the check: in the order of their calls, with their
// clients instead of their rows, and without metadata.
func (d *drawing) partition(model models.Model) (parts [][]porcupine.Operation) {
	drawn := make(map[int64]porcupine.Operation) // by call
	var plain []porcupine.Operation
	for _, op := range d.operations {
		drawn[op.Call] = op
		op.ClientId, op.Metadata = op.Metadata.(int), nil
		plain = append(plain, op)
	}
	sorted.Func(plain, func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) })
	for _, part := range model.Porcupine.Partition(plain) {
		part = slices.Clone(part) // parts may overlap
		for i, op := range part {
			part[i].ClientId, part[i].Metadata = drawn[op.Call].ClientId, op.ClientId
		}
		if len(part) > 0 {
			parts = append(parts, part)
		}
	}
	return parts
}

// clients draws the operations of each client in a row, or in several if they
// overlap, with the name of the client at the beginning.
func (d *drawing) clients(operations []history.Operation) {
	of := make(map[int][]*history.Operation)
	for i := range operations {
		op := &operations[i]
		of[op.Client] = append(of[op.Client], op)
	}
	row := 0
	for _, client := range sorted.From(maps.Keys(of)) {
		var taken lanes
		for _, op := range of[client] {
			call, end := d.times[op.Invoked], d.times[op.Returned]
			if op.Returned == 0 || op.Outcome == history.Unknown && !d.isAnnotation(op) {
				end = d.end
			}
			d.operation(op, row+taken.place(call, end), call, end)
		}
		for range taken {
			d.annotations = append(d.annotations, porcupine.Annotation{
				ClientId: row, Start: beforeAll, End: beforeAll, Description: d.name(client),
				Details: "operations of " + d.name(client), BackgroundColor: "#ffffff",
			})
			row++
		}
	}
}

// beforeAll is the time at which the names of clients are drawn.
const beforeAll = -1

// isAnnotation reports whether an operation is drawn without being checked, because
// it says nothing about the state: it failed, or it has no answer and is a read or an unseen transaction.
func (d *drawing) isAnnotation(op *history.Operation) bool {
	in, ok := op.Input.(history.Input)
	return op.Outcome == history.Failed || d.unseen[op] || op.Outcome == history.Unknown && ok && in.F == history.Read
}

// operation draws an operation, which Porcupine checks unless it is an annotation.
func (d *drawing) operation(op *history.Operation, row int, call, end int64) {
	if d.isAnnotation(op) {
		d.annotations = append(d.annotations, porcupine.Annotation{
			ClientId: row, Start: call, End: end, Description: redact.Text(fmt.Sprintf("%v: %v", op.Input, op.Outcome)),
			Details: d.name(op.Client), BackgroundColor: "#eeeeee", TextColor: "#666666",
		})
		return
	}
	output := op.Output
	if op.Outcome == history.Unknown {
		output = history.Unknown
	}
	d.operations = append(d.operations, porcupine.Operation{
		ClientId: row, Input: op.Input, Output: output, Call: call, Return: end, Metadata: op.Client,
	})
}

// lanes is when the last operation ends in each row of one client.
type lanes []int64

// place returns the first row with room, and reserves it.
func (l *lanes) place(start, end int64) int {
	for i, taken := range *l {
		if taken < start {
			(*l)[i] = end
			return i
		}
	}
	*l = append(*l, end)
	return len(*l) - 1
}
