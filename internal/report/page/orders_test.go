package page_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/report/page"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A page is the data in an HTML page, as its script reads it.
type historyPage struct {
	Partitions []struct {
		History []struct {
			ClientId, Start, End       int
			OriginalStart, OriginalEnd string
			Description, Metadata      string
		}
		PartialLinearizations [][]struct {
			Index            int
			StateDescription string
		}
	}
	Annotations []annotation
}

type annotation struct {
	ClientId, Start, End      int
	Tag, Description, Details string
	BackgroundColor           string
}

var data = regexp.MustCompile(`(?m)^\s*const data = (\{.*\})$`)

func read(t *testing.T, text []byte) historyPage {
	t.Helper()
	found := data.FindSubmatch(text)
	if found == nil || !bytes.Contains(text, []byte("</html>")) {
		t.Fatalf("no data or no end in the page:\n%.500s", text)
	}
	var p historyPage
	if err := json.Unmarshal(found[1], &p); err != nil {
		t.Fatal(err)
	}
	return p
}

func draw(t *testing.T, h *history.History) historyPage {
	t.Helper()
	kv, _ := models.Find("kv")
	var text bytes.Buffer
	if err := page.WriteOrders(&text, h, kv); err != nil {
		t.Fatal(err)
	}
	return read(t, text.Bytes())
}

func writeOf(key, value string) history.Input {
	return history.Input{F: history.Write, Key: key, Value: value}
}

func TestPageShowsOrderOfOperationsByKey(t *testing.T) {
	h := new(history.History)
	h.Return(h.Invoke(7, 10, writeOf("x", "<b>")), 20, history.OK, history.Output{})
	h.Return(h.Invoke(9, 20, history.Input{Key: "x"}), 30, history.OK, history.Output{Value: "<b>", Found: true})
	h.Return(h.Invoke(9, 30, writeOf("y", "1")), 40, history.OK, history.Output{})
	p := draw(t, h)
	var drawn []string
	for _, part := range p.Partitions {
		for _, op := range part.History {
			drawn = append(drawn, fmt.Sprintf("row %d, %s: %s", op.ClientId, op.Metadata, op.Description))
		}
	}
	if diff := cmp.Diff([]string{`row 0, client 7: write x "<b>"`, `row 1, client 9: read x -> "<b>"`, `row 1, client 9: write y "1"`}, drawn); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	order := p.Partitions[0].PartialLinearizations[0]
	if len(order) != 2 || order[0].Index != 0 || order[1].StateDescription != `&#34;&lt;b&gt;&#34;` {
		t.Errorf("the order is %+v", order)
	}
	ops := p.Partitions[0].History
	if ops[0].End >= ops[1].Start {
		t.Errorf("the first operation ends at %d, and the second one, called when the first returned, begins at %d", ops[0].End, ops[1].Start)
	}
	names := fmt.Sprintf("%d %s, %d %s", p.Annotations[0].ClientId, p.Annotations[0].Description, p.Annotations[1].ClientId, p.Annotations[1].Description)
	if names != "0 client 7, 1 client 9" {
		t.Errorf("the rows are named %s", names)
	}
}

// An operation without an answer may take effect at any later time. Operations that
// say nothing about the state are annotations.
func TestOperationWithoutAnswerLastsUntilTheEnd(t *testing.T) {
	h := new(history.History)
	h.Return(h.Invoke(1, 10, writeOf("x", "1")), 20, history.Unknown, nil)
	h.Return(h.Invoke(1, 30, writeOf("x", "2")), 40, history.Failed, nil)
	h.Return(h.Invoke(1, 50, history.Input{Key: "x"}), 60, history.Unknown, nil)
	h.Return(h.Invoke(1, 70, writeOf("x", "3")), 80, history.OK, history.Output{})
	h.Invoke(2, 85, writeOf("x", "4"))
	p := draw(t, h)
	var drawn []string
	for _, op := range p.Partitions[0].History {
		drawn = append(drawn, fmt.Sprintf("row %d: %s, %s to %s", op.ClientId, op.Description, op.OriginalStart, op.OriginalEnd))
	}
	if diff := cmp.Diff([]string{`row 0: write x "1" -> ?, 10 to 86`, `row 1: write x "3", 70 to 80`, `row 2: write x "4" -> ?, 85 to 86`}, drawn); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	var noted []string
	for _, a := range p.Annotations {
		noted = append(noted, fmt.Sprintf("row %d: %s", a.ClientId, a.Description))
	}
	if diff := cmp.Diff([]string{`row 1: write x "2": fail`, `row 1: read x: unknown`, "row 0: client 1", "row 1: client 1", "row 2: client 2"}, noted); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// Porcupine would try each subset of the transactions that nobody has seen, and give up before it has an order.
func TestOrderLeavesOutTransactionsThatNobodyHasSeen(t *testing.T) {
	const unseen = 60
	h := new(history.History)
	unanswered := func(client int, f history.Function, key, value string) {
		in := history.Transaction(history.Step{F: f, Key: key, Value: value})
		h.Return(h.Invoke(client, 10, in), 10, history.Unknown, nil)
	}
	answered := func(call, answer history.Step) {
		h.Return(h.Invoke(1, 10, history.Transaction(call)), 10, history.OK, history.Answer(answer))
	}
	readOf := func(key string, list ...string) {
		answered(history.Step{F: history.Read, Key: key}, history.Step{F: history.Read, Key: key, Value: history.List(list...), Found: true})
	}
	for i := range unseen {
		unanswered(10+i, history.Append, "x", fmt.Sprint(i))
	}
	unanswered(2, history.Append, "x", "seen")
	readOf("x", "seen")
	unanswered(3, history.Write, "x", "hidden") // the next read shows it only by the lack of "seen"
	last := history.Step{F: history.Append, Key: "x", Value: "last"}
	answered(last, last)
	readOf("x", "last")

	model, _ := models.Find("transactions")
	var text bytes.Buffer
	if err := page.WriteOrders(&text, h, model); err != nil {
		t.Fatal(err)
	}
	got := read(t, text.Bytes()).Partitions[0]
	if want := h.Len() - unseen; len(got.History) != want || len(got.PartialLinearizations[0]) != want {
		t.Errorf("%d operations are checked and %d are in order, want %d", len(got.History), len(got.PartialLinearizations[0]), want)
	}
}

func TestHistoryWithoutTimesIsDrawnInOrder(t *testing.T) {
	h := new(history.History)
	for range 3 {
		h.Return(h.Invoke(1, 0, writeOf("x", "1")), 0, history.OK, history.Output{})
	}
	last := -1
	for _, op := range draw(t, h).Partitions[0].History {
		if op.Start <= last || op.End <= op.Start {
			t.Errorf("an operation from %d to %d follows one that ends at %d", op.Start, op.End, last)
		}
		last = op.End
	}
}

func TestPageOfEmptyHistory(t *testing.T) {
	if p := draw(t, new(history.History)); len(p.Partitions)+len(p.Annotations) > 0 {
		t.Errorf("want an empty page, got %+v", p)
	}
}
