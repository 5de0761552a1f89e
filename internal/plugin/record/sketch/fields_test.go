package sketch

import (
	"container/list"
	"errors"
	"fmt"
	"image"
	"log"
	"math/big"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

type phase int

func (p phase) String() string { return []string{"working", "prepared"}[p] }

type transaction struct {
	phase phase
	votes map[int]bool
}

func (*transaction) String() string { return "this would hide its fields" }

type embedded struct{ term uint64 }

type ring struct{ next *ring }

type chain struct {
	*chain //lint:ignore U1000 it is read by reflection
	n      int
}

func newTestRecording() *Recording {
	return NewRecording(func(node uint64) string { return fmt.Sprint("n", node) })
}

func read(r *Recording, node any) *Value {
	r.Read(1, node)
	return r.States[1]
}

// holding returns a node with one field, which is not exported.
func holding[T any](v T) *struct{ v T } { return &struct{ v T }{v} }

func TestStateHasWhatANodeHolds(t *testing.T) {
	loop := new(ring)
	loop.next = loop
	queue := list.New()
	queue.PushBack(4)
	var shared sync.Map
	shared.Store("k", 1)
	for _, c := range []struct {
		node any
		want string
	}{
		{holding([]int{5, 4, 3, 2, 1}), "{v:[5 4 3 2 1]}"},
		{holding(map[int]string{10: "a", 9: ""}), `{v:{9:"" 10:"a"}}`},
		{holding(map[string]bool{"y": true, "x": true}), "{v:{x y}}"},
		{holding(map[string]bool{"y": false, "x": true}), "{v:{x:true y:false}}"},
		{holding(map[image.Point]embedded{{1, 2}: {3}}), "{v:{(1,2):{term:3}}}"},
		{holding(map[*int]int{new(int): 1, new(int): 2}), "{v:2 items}"},
		{holding(&transaction{phase: 1}), "{v:{phase:prepared votes:nil}}"},
		{holding[any](embedded{2}), "{v:embedded{term:2}}"},
		{holding([]byte("text")), `{v:"text"}`},
		{holding([2]byte{0, 255}), "{v:0x00ff}"},
		{holding(time.Second), "{v:1s}"},
		{holding(time.Date(2020, 1, 1, 0, 0, 3, 0, time.UTC)), "{v:00:00:03}"},
		{holding(errors.New("full")), `{v:"full"}`},
		{holding(big.NewInt(7)), `{v:"7"}`},
		{holding(new(atomic.Bool)), "{v:false}"},
		{holding(queue), "{v:[4]}"},
		{holding(&shared), "{v:{k:1}}"},
		{holding(map[int]func(){3: nil}), "{v:{3:_}}"},
		{holding(new(sync.Mutex)), "{}"},
		{holding(log.Default()), "{}"},
		{holding(make(chan int)), "{}"},
		{holding(loop), "{v:ring[#1] ring:{#1:{next:ring[#1]}}}"},
		{loop, "{next:n1}"},
		{&chain{n: 1}, "{n:1}"},
		{&struct{ *embedded }{&embedded{3}}, "{term:3}"},
		{&struct {
			embedded
			term int
		}{embedded{1}, 2}, "{embedded.term:1 term:2}"},
		{&struct{ password []byte }{[]byte("hunter2")}, "{password:***}"},
		{holding(map[string]string{"password": "hunter2"}), "{v:{password:***}}"},
		{map[string]int{"x": 1}, "{state:{x:1}}"},
		{func() {}, ""},
		{(*embedded)(nil), ""},
	} {
		if got := read(newTestRecording(), c.node).String(); got != c.want {
			t.Errorf("%T: got %s, want %s", c.node, got, c.want)
		}
	}
	if got := read(newTestRecording(), holding(phase(7))).String(); !strings.Contains(got, "PANIC") {
		t.Errorf("a String method that panics gives %q", got)
	}
}

func TestValueThatContainsItselfHasAShortText(t *testing.T) {
	m := make(map[int]any)
	for i := range 8 {
		m[i] = m
	}
	if got := read(newTestRecording(), holding(m)).String(); len(got) > 4*maxText {
		t.Errorf("%d bytes: %.200s", len(got), got)
	}
}

func upTo(n int) []int {
	numbers := make([]int, n)
	for i := range numbers {
		numbers[i] = i
	}
	return numbers
}

func TestSummaryHasThePartThatChanged(t *testing.T) {
	edited := upTo(10_000)
	edited[17] = -1
	table := func(phaseOf7 phase) map[int]transaction {
		all := make(map[int]transaction)
		for i := range 2000 {
			all[i] = transaction{}
		}
		all[7] = transaction{phase: phaseOf7}
		return all
	}
	for _, c := range []struct {
		before, after any
		want          string
	}{
		{upTo(3), upTo(3), ""},
		{upTo(1), upTo(2), "v: [0] > [0 1]"},
		{upTo(50), upTo(51), "v[50]:  > 50"},
		{upTo(50), upTo(48), "v[48:]: [48 49] > "},
		{upTo(50), upTo(50)[2:], "v[0:2]: [0 1] > "},
		{upTo(50)[1:], upTo(50), "v[0:0]: [] > [0]"},
		{upTo(10_000), edited, "v[17]: 17 > -1"},
		{upTo(100_000), upTo(100_001), "v[100000]:  > 100000"},
		{table(0), table(1), "v[7].phase: working > prepared"},
		{map[int]int{1: 1, 2: 2}, map[int]int{}, "v: {1:1 2:2} > {}"},
	} {
		r := newTestRecording()
		got := ""
		for _, change := range Summary(read(r, holding(c.before)), read(r, holding(c.after))) {
			before, after := new(Printer).Change(change)
			got += fmt.Sprintf("%s: %s > %s", change.Path, before, after)
		}
		if got != c.want {
			t.Errorf("got %.300s, want %s", got, c.want)
		}
	}
}

func TestLongRunReadsOnlyTheEndOfAGrowingLog(t *testing.T) {
	r, node := newTestRecording(), holding(upTo(20_000))
	for range runBudget/len(node.v) + 1 {
		read(r, node)
	}
	before := read(r, node)
	if read(r, node) != before {
		t.Error("a state that has not changed was copied")
	}
	node.v = append(node.v, 5)
	after := read(r, node)
	changes := Diff(before, after)
	if len(after.Field("v").items) != listEnd || !r.Partial || len(changes) != 1 || changes[0].Path != "v[20000]" {
		t.Errorf("got %v with the changes %v", after, changes)
	}
}

// addCard records the fields of a server, and returns its card.
func addCard(r *Recording, server any) []Part {
	r.Add(Frame{Node: 1, Fields: read(r, server)})
	frames := r.Frames()
	return frames[len(frames)-1].Parts
}

func TestConstantsLeaveRoomForAFieldThatChangesLater(t *testing.T) {
	server := &struct{ a, b, c, d, e, f, g, h, i, decided int }{}
	r := newTestRecording()
	addCard(r, server)
	server.decided = 7
	addCard(r, server)
	for i, want := range []string{"0", "7"} {
		parts := r.Frames()[i].Parts
		last := parts[len(parts)-1]
		if last.Text != "decided" || last.Content != want {
			t.Errorf("card %d ends with %+v", i, last)
		}
	}
}

func TestCardShowsWhatHasChangedLast(t *testing.T) {
	server := &struct {
		embedded
		state map[string]*transaction
	}{state: make(map[string]*transaction)}
	r := newTestRecording()
	drawn := func() string {
		var lines []string
		for _, p := range addCard(r, server) {
			lines = append(lines, p.Text+": "+p.Content)
		}
		return strings.Join(lines, "; ")
	}
	for i := range 21 {
		server.state[fmt.Sprint("t", i)] = new(transaction)
		drawn()
	}
	server.state["t7"].phase = 1
	server.state["t7"].votes = map[int]bool{3: true, 2: true}
	server.term++
	const want = "term: 1; state[t7].phase: prepared; state[t7].votes: {2 3}; state[t16]: "
	if got := drawn(); !strings.HasPrefix(got, want) {
		t.Errorf("got  %s\nwant %s...", got, want)
	}
}

func TestBusyFieldLeavesRoomOnTheCard(t *testing.T) {
	server := &struct {
		log   []int
		heard [20]int
	}{}
	r := newTestRecording()
	for i := range server.heard {
		addCard(r, server)
		server.log, server.heard[i] = []int{7}, 1000
	}
	first := addCard(r, server)[0]
	if first.Text != "log" || first.Content != "[7]" {
		t.Errorf("the card begins with %+v", first)
	}
}
