package explain_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// An adapter wraps a library, all of whose state is in one field.
type adapter[T any] struct {
	Library T
	env     sim.Env
	start   func(*adapter[T])
	receive func(*adapter[T], sim.NodeID, sim.Message)
}

func (a *adapter[T]) Start(env sim.Env) {
	a.env = env
	if a.start != nil {
		a.start(a)
	}
}

func (a *adapter[T]) Receive(from sim.NodeID, m sim.Message) {
	if a.receive != nil {
		a.receive(a, from, m)
	}
}

// changing returns the report of two nodes, each of which changes its library once in each of some steps.
func changing[T any](t *testing.T, library func() T, steps int, change func(library T, node, step int)) string {
	t.Helper()
	return report(t, nil, func(w *sim.World) runner.Setup {
		start := func(a *adapter[T]) {
			for step := 1; step <= steps; step++ {
				a.env.After(time.Duration(step)*time.Millisecond, func() {
					a.env.Role("at work") // so that no step is folded
					change(a.Library, int(a.env.ID()), step)
				})
			}
		}
		for _, name := range []string{"a", "b"} {
			w.AddNode(name, func() sim.Node { return &adapter[T]{Library: library(), start: start} })
		}
		return failAt(w, time.Second)
	})
}

// exchanging returns the world in which a sends the first message, and each is answered by the next.
func exchanging(messages ...sim.Message) func(w *sim.World) runner.Setup {
	return func(w *sim.World) runner.Setup {
		left := messages
		sendNext := func(a *adapter[int], to sim.NodeID, _ sim.Message) {
			if len(left) > 0 {
				a.Library += len(left) // by another amount each time, so that no step is folded
				a.env.Send(to, left[0])
				left = left[1:]
			}
		}
		start := func(a *adapter[int]) { sendNext(a, 2, nil) }
		w.AddNode("a", func() sim.Node { return &adapter[int]{start: start, receive: sendNext} })
		w.AddNode("b", func() sim.Node { return &adapter[int]{receive: sendNext} })
		return failAt(w, time.Second)
	}
}

func expectNoParts(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if strings.Contains(got, part) {
			t.Errorf("want no %q in\n%s", part, got)
		}
	}
}

func expectShortLines(t *testing.T, got string) {
	t.Helper()
	for line := range strings.Lines(got) {
		if utf8.RuneCountInString(line) > 276 {
			t.Errorf("a line has %d characters: %s", utf8.RuneCountInString(line), line)
		}
	}
}

func ending(report string) string {
	_, end, _ := strings.Cut(report, "At the end:")
	return end
}

type digest [32]byte

func digestOf(n int) digest { return sha256.Sum256([]byte{byte(n)}) }

func TestEndOfALibraryHasWhatChangedAndNoConstant(t *testing.T) {
	type consensus struct {
		Genesis, Chain, Policy digest
		Round                  int
		Fees, Schema, Licence  digest
	}
	type engine struct{ Core struct{ Consensus consensus } }
	library := func() *engine {
		e := new(engine)
		e.Core.Consensus = consensus{digestOf(1), digestOf(2), digestOf(3), 0, digestOf(4), digestOf(5), digestOf(6)}
		return e
	}
	got := changing(t, library, 1, func(e *engine, node, _ int) { e.Core.Consensus.Round = 6 + node })
	expectParts(t, got, "Consensus.Genesis 0x4bf5122f…", "  Consensus.Round 0 → 7")
	expectParts(t, ending(got), "a: Consensus.Round 7 (step 1)", "b: Consensus.Round 8 (step 2)")
	expectNoParts(t, ending(got), "Genesis")
}

func TestLargeTableShowsTheEntryThatDiffers(t *testing.T) {
	type shard struct {
		Owner string
		Epoch int
	}
	library := func() map[int]shard { return make(map[int]shard) }
	got := changing(t, library, 1, func(table map[int]shard, node, _ int) {
		for i := range 640 {
			table[i] = shard{"a", 1}
		}
		table[317] = shard{"a", node}
	})
	expectParts(t, ending(got), `a: Library {317:{Owner:"a" Epoch:1} (639 more)}`, `b: Library {317:{Owner:"a" Epoch:2} (639 more)}`)
}

func TestObjectWithSeveralPointersChangesOnce(t *testing.T) {
	type peer struct{ Acknowledged int }
	type cluster struct {
		Leader *peer
		ByName map[string]*peer
		All    []*peer
		Locked *peer
	}
	library := func() *cluster {
		p := new(peer)
		return &cluster{p, map[string]*peer{"p": p}, []*peer{p}, p}
	}
	got := changing(t, library, 2, func(c *cluster, _, step int) {
		if step == 1 {
			c.Leader.Acknowledged = 5
		} else {
			c.Leader = &peer{9}
			c.Locked = c.Leader
		}
	})
	steps, _, _ := strings.Cut(got, "At the end:")
	if strings.Count(steps, "0 → 5") != 2 || strings.Count(steps, "5 → 9") != 4 {
		t.Errorf("want the change of the object once for each node, and that of each pointer:\n%s", got)
	}
}

func TestLinkedObjectsAreNamed(t *testing.T) {
	type item struct {
		ID          struct{ Client, Clock int }
		Left, Right *item
		Letter      string
	}
	type text struct{ Start *item }
	got := changing(t, func() *text { return new(text) }, 30, func(text *text, node, step int) {
		added := &item{Letter: string(rune('a' + step%26)), Right: text.Start}
		added.ID.Client, added.ID.Clock = node, step
		if text.Start != nil {
			text.Start.Left = added
		}
		text.Start = added
	})
	expectParts(t, got, "item[1,29].Left nil → item[1,30]", `Right:item[1,29] Letter:"e"}`, "Start item[1,29] → item[1,30]")
	if len(got) > 60*350 {
		t.Errorf("60 insertions take %d bytes:\n%s", len(got), got)
	}
}

func TestRootOfATreeIsNamedLikeItsChildren(t *testing.T) {
	type tree struct {
		Key         int
		Left, Right *tree
	}
	library := func() *tree { return &tree{Key: 1, Right: &tree{Key: 2, Right: &tree{Key: 3}}} }
	got := changing(t, library, 1, func(root *tree, _, _ int) { root.Right.Right.Right = &tree{Key: 4} })
	expectParts(t, got, "Library tree[1],", "tree[3].Right nil → tree[4]")
}

func TestValueWithExponentiallyManyPathsIsQuick(t *testing.T) {
	type layer struct {
		Version int
		Below   [4]any
	}
	library := func() *layer {
		top := new(layer)
		for range 7 {
			top = &layer{Below: [4]any{top, top, top, top}}
		}
		return top
	}
	got := changing(t, library, 1, func(l *layer, _, _ int) { l.Below[3].(*layer).Version++ })
	expectShortLines(t, got)
	if strings.Count(got, "Version 0 → 1") != 2 || len(got) > 6000 {
		t.Errorf("%d bytes:\n%s", len(got), got)
	}
}

func TestLongValuesThatDifferDoNotLookTheSame(t *testing.T) {
	padding := strings.Repeat("lorem ipsum ", 500)
	for name, value := range map[string]func(node int) any{
		"text":  func(node int) any { return fmt.Sprint(padding, "balance=", node, " ", padding) },
		"key":   func(node int) any { return map[string]int{fmt.Sprint(padding[:300], node, padding[:300]): 1} },
		"bytes": func(node int) any { return append(append(make([]byte, 2000), byte(node)), make([]byte, 2000)...) },
		"time":  func(node int) any { return time.Unix(1_700_000_000, int64(node)) },
	} {
		got := changing(t, func() *any { return new(any) }, 1, func(library *any, node, _ int) { *library = value(node) })
		ofA, ofB, _ := strings.Cut(ending(got), "\n  b: ")
		_, ofA, _ = strings.Cut(ofA, "a: ")
		ofA, _, _ = strings.Cut(ofA, "(step")
		ofB, _, _ = strings.Cut(ofB, "(step")
		if ofA == ofB || ofB == "" {
			t.Errorf("%s: want two different values at the end of\n%s", name, got)
		}
		expectShortLines(t, got)
	}
}

func TestHugeMessagesThatDifferAreNotJoined(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{start: func(m *member) {
			for to := range sim.NodeID(2) {
				data := make([]byte, 1<<20)
				data[1<<19] = byte(to)
				m.env.Send(2+to, data)
			}
		}})
		addMember(w, "b", member{})
		addMember(w, "c", member{})
		return failAt(w, time.Second)
	})
	expectParts(t, got, ") to b; sends (1048576 bytes, CRC ")
}

func TestIDsInBase64AreAbridgedButNoPacketOrName(t *testing.T) {
	type Vote struct {
		From, Name string
		Packet     []byte
	}
	packet := append([]byte{1, 0, 0, 0, 0x51, 4}, make([]byte, 18)...)
	got := report(t, nil, exchanging(Vote{"TgdAhWK-24tgzgXB3s_jrRa3IjCWfeAfZAt-Rym0n84", "eu-west-1-production-cluster-07", packet}))
	expectParts(t, got, `From:"TgdAhWK-…" Name:"eu-west-1-production-cluster-07" Packet:0x01000000510400000000`)
}

func TestJSONInAStateChangesByItsFields(t *testing.T) {
	got := changing(t, func() *[]byte { return new([]byte) }, 2, func(saved *[]byte, _, step int) {
		*saved = fmt.Appendf(nil, `{"cluster":"production-eu-west","members":["a","b","c"],"term":%d,"password":"hunter2"}`, step)
	})
	expectParts(t, got, "Library.term 1 → 2", "password:***")
	expectNoParts(t, got, "hunter2", `\"`)
}

type Wire struct {
	Type                  string
	Term                  int
	Granted               bool
	Block, Parent         digest
	Entries, Context, Tag []string
}

func TestEnvelopeIsNamedByItsKindAndLacksUnusedFields(t *testing.T) {
	got := report(t, nil, exchanging(
		Wire{Type: "Propose", Term: 1, Block: digestOf(1)}, Wire{Type: "Vote", Term: 1, Granted: true},
		Wire{Type: "Propose", Term: 2, Block: digestOf(2)}, Wire{Type: "Vote"},
	))
	// A refusal is news, since another vote is granted.
	expectParts(t, got, "sends Propose{Term:1 Block:0x4bf5122f…} to b", "a receives Vote{Term:0 Granted:false} from b", "zero or empty")
	expectNoParts(t, got, "Wire", "Context", "MessageKind")
}

func TestOneofAndJSONAreNamedByTheirKinds(t *testing.T) {
	type prepare struct {
		Prepare *Elect `protobuf:"bytes,1,opt,name=prepare,proto3,oneof"`
	}
	type Request struct {
		Sum any `protobuf_oneof:"sum"`
	}
	got := report(t, nil, exchanging(&Request{&prepare{&Elect{1}}}))
	expectParts(t, got, "b receives Prepare{Who:a} from a")

	encoded, _ := json.Marshal(map[string]any{"src": "n1", "body": map[string]any{"type": "read_ok", "value": 3}})
	got = report(t, nil, exchanging(encoded))
	expectParts(t, got, `b receives read_ok{value:3 src:"n1"} from a`)
}

func TestEnvelopeInAnEnvelopeHasBothNames(t *testing.T) {
	type Paxos struct {
		Type   string
		Ballot int
	}
	type Packet struct {
		Shard   int
		Payload any
	}
	got := report(t, nil, exchanging(Packet{7, Paxos{"Accept", 3}}))
	expectParts(t, got, "b receives Paxos.Accept{Shard:7 Ballot:3} from a")
}

func TestFieldNamedKindDoesNotRenameOneTypeAmongOthers(t *testing.T) {
	type List struct{ Kind string }
	got := report(t, nil, exchanging(List{"Pod"}, Next{}, Elect{}))
	expectParts(t, got, `b receives List{Kind:"Pod"} from a`)
}

func TestReportSaysHowToDecodeBytes(t *testing.T) {
	type Frame struct{ A, B int }
	got := report(t, nil, exchanging([]byte{8, 1}, []byte{8, 2}))
	expectParts(t, got, "The messages are bytes.", "MessageKind", "DescribeWith")
	got = report(t, nil, exchanging(Frame{1, 0}, Frame{2, 0}))
	expectNoParts(t, got, "The messages are bytes.")
}

func TestMiddleOfABusyStepIsCounted(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{start: func(m *member) {
			for i := range 100 {
				m.env.Log("looks at %d: %s", i, strings.Repeat("so it goes, ", 20))
				if i == 50 {
					m.env.Send(2, Elect{})
				}
			}
		}})
		addMember(w, "b", member{})
		return failAt(w, time.Second)
	})
	expectParts(t, got, "(77 more)", "b receives Elect")
	expectShortLines(t, got)
}

func TestLongStoryAbridgesWhatItHasShown(t *testing.T) {
	type Entry struct {
		Index, Term int
		Command     string
	}
	type Append struct{ Entries []Entry }
	var log []Entry
	var messages []sim.Message
	for i := 1; i <= 60; i++ {
		log = append(log, Entry{i, 1, fmt.Sprintf("transfer %d from the first account", i)})
		messages = append(messages, Append{log[max(0, i-3):]}, Next{})
	}
	got := report(t, nil, exchanging(messages...))
	expectParts(t, got, `sends Append{Entries:[{Index:8 …} {Index:9 …} {Index:10 Term:1 Command:"transfer 10 from the first account"}]} to b`,
		"b receives Append{…} from a", "… stands for what was printed before.")
	for _, e := range log {
		if strings.Count(got, `"`+e.Command+`"`) != 1 {
			t.Fatalf("want %q once in\n%s", e.Command, got)
		}
	}
}

func TestStoryOfVeryLongStepsIsCut(t *testing.T) {
	got := changing(t, func() *[24]string { return new([24]string) }, 100, func(slots *[24]string, node, step int) {
		for i := range slots {
			slots[i] = fmt.Sprint("value ", node, step, i)
		}
	})
	expectParts(t, got, "steps cut)")
}

func TestLongStoryNamesAStructOnceAndLeavesOutStatistics(t *testing.T) {
	type engine struct {
		Term, Commit int
		CallStats    struct{ Reads int }
	}
	got := changing(t, func() *engine { return new(engine) }, 90, func(e *engine, _, step int) {
		e.Term, e.Commit = step, step/2
		e.CallStats.Reads++
	})
	expectParts(t, got, "Library{Term 7 → 8, Commit 3 → 4}", "changes of statistics")
	expectNoParts(t, got, "Reads 7")
}

// A summarized node hides its fields, and has a status in their place.
type summarized struct {
	Library struct{ term, commit int } `seedbed:"-"`
}

func (s *summarized) Start(env sim.Env)               { env.After(time.Millisecond, func() { s.Library.commit = 4 }) }
func (s *summarized) Receive(sim.NodeID, sim.Message) {}

func (s *summarized) Status() string {
	return fmt.Sprintf("follower, term %d, commit index %d", s.Library.term, s.Library.commit)
}

func TestStatusReplacesHiddenFields(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		w.AddNode("a", func() sim.Node { return new(summarized) })
		return failAt(w, time.Second)
	})
	expectParts(t, got, "a: status follower, term 0, commit index 0", "  commit index 0 → 4\n")
	expectNoParts(t, got, "Library")
}

type Snapshot struct {
	Index int
	Data  []byte
	Text  string
	Keys  []int
}

// snapshots returns a world in which nine snapshots are made and sent, each with three parts of a size.
func snapshots(size int) *runner.Scenario {
	return runner.New("snapshots", func(w *sim.World) runner.Setup {
		var messages []sim.Message
		for i := range 9 {
			messages = append(messages, Snapshot{i, make([]byte, size), strings.Repeat("x", size), make([]int, size/8)})
		}
		return exchanging(messages...)(w)
	})
}

func TestHugeMessagesAreCutBeforeTheyAreFormatted(t *testing.T) {
	r, err := snapshots(1<<20).Run(t.Context(), runner.Config{Record: true, Plan: faults.Plan{}})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range r.World.Trace().Events {
		if len(e.Detail) > 20<<10 {
			t.Fatalf("the trace has a text of %d bytes", len(e.Detail))
		}
	}
	got := explain.Run(r).Story()
	expectParts(t, got, "sends Snapshot{Index:8", "1048576 bytes, CRC", "1,048,576 bytes in all")
	expectShortLines(t, got)
}

// BenchmarkReportOfHugeMessages records and explains a run with messages of 10 MB. Its baseline only makes the run.
func BenchmarkReportOfHugeMessages(b *testing.B) {
	for _, name := range []string{"baseline", "report"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				r, err := snapshots(10<<20/3).Run(b.Context(), runner.Config{Record: name == "report", Plan: faults.Plan{}})
				if err != nil {
					b.Fatal(err)
				}
				if name == "report" && explain.Run(r).Story() == "" {
					b.Fatal("no story")
				}
			}
		})
	}
}

func TestPartsOfTheSimulationAreNoState(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		start := func(a *adapter[[]any]) {
			file, _ := a.env.Disk().Create("log")
			a.Library = []any{a.env, a.env.Disk(), file, w, w.Network()}
		}
		w.AddNode("a", func() sim.Node { return &adapter[[]any]{start: start} })
		return failAt(w, time.Second)
	})
	expectParts(t, got, "a: Library [_ _ _ _ _]")
}

// A ticket has a method String that leaves out a field.
type ticket struct{ Issuer, Number int }

func (t ticket) String() string { return fmt.Sprint("ticket#", t.Number) }

func TestStateSpellsAnIDAsMessagesDo(t *testing.T) {
	type desk struct {
		Last ticket
		Seen map[ticket]int
	}
	create := func() *desk { return &desk{Seen: make(map[ticket]int)} }
	got := changing(t, create, 1, func(d *desk, _, _ int) {
		d.Last = ticket{1, 7}
		d.Seen[ticket{1, 8}] = 3
	})
	expectParts(t, got, "{Last:ticket#7 Seen:{ticket#8:3}}")
	expectNoParts(t, got, "Issuer")

	// What the method leaves out is shown where nothing else differs.
	got = changing(t, create, 2, func(d *desk, _, step int) {
		d.Last = ticket{step, 7}
		d.Seen[ticket{step, 8}] = step
	})
	expectParts(t, got, "Last:ticket#7{Issuer:1 Number:7}", "Last:ticket#7{Issuer:2 Number:7}", "ticket#8{Issuer:2 Number:8}")
}
