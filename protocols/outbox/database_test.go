package outbox

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// words is a state that records every change, in order.
type words []string

func (w *words) Apply(change string) error {
	*w = append(*w, change)
	return nil
}
func (w *words) Snapshot() string { return strings.Join(*w, " ") }
func (w *words) Restore(snapshot string) error {
	*w = strings.Fields(snapshot)
	return nil
}

// A server commits the transactions that it receives, and answers "done".
type server struct {
	env   sim.Env
	rules *Rules
	db    *Database
	words words
}

func (c *server) Start(env sim.Env) {
	c.env, c.db = env, OpenDatabase(env, &c.words, c.rules, 5)
}

func (c *server) Receive(from sim.NodeID, m sim.Message) {
	c.db.Commit(m.(Transaction))
	c.env.Send(from, "done")
}

// newServer returns a world with a server whose disk takes a while to sync, and
// may lose unsynced data.
func newServer(choices choice.Source, rules *Rules) (*sim.World, sim.NodeID) {
	w := sim.NewWorld(sim.Options{Choices: choices, Disk: storage.Conditions{
		SyncLatency: storage.Latency{Min: time.Millisecond}, Lose: 50 * choice.Percent,
	}})
	return w, w.AddNode("server", func() sim.Node { return &server{rules: rules} })
}

// commitDuringCrashes commits transactions while the server crashes again and
// again. It returns a description of what is wrong afterwards, or "".
func commitDuringCrashes(seed choice.Source, rules *Rules) string {
	w, id := newServer(seed, rules)
	var done []string
	w.Go("client", func(p *sim.Process) {
		for i := range 30 {
			word := fmt.Sprint(i)
			topic := []string{"a", "b"}[p.Rand("topic").N(2)]
			tx := Transaction{Change: word, Messages: []Draft{{topic, word}, {topic, word}}}
			if answer, err := p.Call(id, tx, 10*time.Millisecond); err == nil && answer == "done" {
				done = append(done, word)
			}
		}
	})
	draw := choice.NewStream(seed, "test", "crash")
	for at := time.Duration(0); at < 100*time.Millisecond; {
		at += draw.Between(100*time.Microsecond, 10*time.Millisecond)
		w.CrashAt(at, id)
		w.At(at+time.Millisecond, func() { w.Restart(id) })
	}
	w.RunFor(time.Second)
	w.Restart(id)
	if w.RunFor(time.Second); !w.Up(id) {
		return fmt.Sprint("the server is down: ", w.HaltReason(id))
	}
	c := w.Node(id).(*server)
	for _, word := range done {
		if !slices.Contains(c.words, word) {
			return fmt.Sprintf("%s was committed but is missing: %v", word, c.words)
		}
	}
	var bodies []string
	last := map[string]uint64{}
	for _, row := range c.db.rows {
		if last[row.Topic]++; row.Sequence != last[row.Topic] {
			return fmt.Sprintf("%v follows %d messages of its topic", row.ID, last[row.Topic]-1)
		}
		bodies = append(bodies, row.Body)
	}
	var want []string
	for _, word := range c.words {
		want = append(want, word, word)
	}
	return cmp.Diff(want, bodies)
}

func TestTransactionIsAtomic(t *testing.T) {
	for seed := range choice.Seed(200) {
		if wrong := commitDuringCrashes(seed, Correct()); wrong != "" {
			t.Fatalf("seed %d: %s", seed, wrong)
		}
	}
}

// This shows that TestTransactionIsAtomic can fail.
func TestTransactionInTwoRecordsIsNotAtomic(t *testing.T) {
	rules := Correct()
	rules.Records = func(r Record) []Record {
		rows := Record{Rows: r.Rows}
		r.Rows = nil
		return []Record{r, rows}
	}
	for seed := range choice.Seed(200) {
		if commitDuringCrashes(seed, rules) != "" {
			return
		}
	}
	t.Error("no transaction was applied in part")
}

// Messages arrive in any order, and repeatedly. The inbox stores only those
// after a gap one by one.
func TestInboxRecognizesProcessedMessages(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var in inbox
		seen := make(map[ID]bool)
		for range rapid.IntRange(0, 60).Draw(t, "messages") {
			id := ID{
				Topic: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "topic"), Source: sim.NodeID(rapid.IntRange(1, 2).Draw(t, "source")),
				Sequence: rapid.Uint64Range(1, 12).Draw(t, "sequence"),
			}
			in.add(id, Correct().Prune)
			seen[id] = true
		}
		for _, topic := range []string{"a", "b"} {
			for source := sim.NodeID(1); source <= 2; source++ {
				all, gap := true, 0
				for sequence := uint64(1); sequence <= 13; sequence++ {
					id := ID{topic, source, sequence}
					if in.has(id) != seen[id] {
						t.Fatalf("%v: processed: %v; has returned %v", id, seen[id], in.has(id))
					}
					if all = all && seen[id]; !all && seen[id] {
						gap++
					}
				}
				if s := in.of(ID{topic, source, 0}); s != nil && len(s.Beyond) != gap {
					t.Fatalf("%v: want %d messages after the gap", *s, gap)
				}
			}
		}
	})
}

func TestSentRemovesOnlyNextMessage(t *testing.T) {
	w, id := newServer(choice.Zero{}, Correct())
	w.RunFor(0)
	w.Go("client", func(p *sim.Process) {
		for i := range 4 {
			if _, err := p.Call(id, Transaction{Messages: []Draft{{"a", fmt.Sprint(i)}}}, time.Second); err != nil {
				t.Error(err)
			}
		}
	})
	w.RunFor(time.Second)
	db := w.Node(id).(*server).db
	next, _ := db.Next()
	second := db.rows[1]
	db.Sent(second.ID)
	if again, _ := db.Next(); again != next || db.Unsent() != 4 {
		t.Errorf("next is %v of %d messages after Sent for another message", again, db.Unsent())
	}
	db.Sent(next.ID)
	if again, _ := db.Next(); again != second || db.Unsent() != 3 {
		t.Errorf("next is %v of %d messages, want %v of 3", again, db.Unsent(), second)
	}
	w.Disk(id).SetConditions(storage.Conditions{}) // unsynced data survives
	w.Crash(id)
	w.Restart(id)
	w.RunFor(time.Second)
	if again, _ := w.Node(id).(*server).db.Next(); again != second {
		t.Errorf("next after a restart is %v, want %v", again, second)
	}
}

func TestInvalidRecordStopsServer(t *testing.T) {
	w, id := newServer(choice.Zero{}, Correct())
	w.RunFor(time.Second)
	log := w.Node(id).(*server).db.log
	log.Append([]byte("no record"))
	log.Sync()
	w.RunFor(time.Second)
	w.Crash(id)
	w.Restart(id)
	w.RunFor(100 * time.Millisecond)
	if reason := w.HaltReason(id); reason == nil || !strings.Contains(reason.Error(), "record 1") {
		t.Errorf("the server stopped with the error %v, want one about record 1", reason)
	}
}
