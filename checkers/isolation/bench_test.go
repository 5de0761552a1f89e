package isolation

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// A store is the database of the benchmarks. A transaction reads from a snapshot that is up to so many commits old. If
// another transaction has changed what it writes since, it begins again with the current one.
type store struct {
	lists    bool
	age      int // 0 for strict serializable, otherwise strong snapshot isolation
	commits  int
	versions map[string][]stored
}

type stored struct {
	commit int
	value  string
}

func (s *store) at(key string, commit int) (latest stored) {
	for _, v := range s.versions[key] {
		if v.commit <= commit {
			latest = v
		}
	}
	return latest
}

func (s *store) execute(steps []history.Step, began int, r *rand.Rand) {
	snapshot := max(began, s.commits-r.IntN(s.age+1))
	for _, step := range steps {
		if step.F != history.Read && s.at(step.Key, s.commits).commit > snapshot {
			snapshot = s.commits
		}
	}
	s.commits++
	own := make(map[string]string)
	for i := range steps {
		step := &steps[i]
		value, ok := own[step.Key]
		if !ok {
			value = s.at(step.Key, snapshot).value
		}
		switch {
		case step.F == history.Read:
			step.Value, step.Found = value, value != ""
			continue
		case s.lists && value != "":
			value = strings.TrimSuffix(value, "]") + " " + step.Value + "]"
		case s.lists:
			value = history.List(step.Value)
		default:
			value = step.Value
		}
		own[step.Key] = value
	}
	for key, value := range own {
		s.versions[key] = append(s.versions[key], stored{s.commits, value})
	}
}

// simulate returns a history of transactions like those that Elle generates: one to four reads or writes of ten
// keys, each of which is replaced by a new one after 100 writes.
func simulate(s store, transactions, clients int) *history.History {
	s.versions = make(map[string][]stored)
	r, h := rand.New(rand.NewPCG(1, 2)), new(history.History)
	type client struct {
		phase, began int
		id           history.ID
		steps        []history.Step
	}
	all := make([]client, clients)
	var active [10]struct{ key, writes int }
	for i := range active {
		active[i].key = i
	}
	keys := len(active)
	for now := time.Duration(0); h.Len() < transactions; now++ {
		i := r.IntN(clients)
		c := &all[i]
		switch c.phase++; c.phase {
		case 1:
			c.steps, c.began = nil, s.commits
			for range 1 + r.IntN(4) {
				k := &active[r.IntN(len(active))]
				step := history.Step{F: history.Read, Key: fmt.Sprint(k.key)}
				if r.IntN(2) == 0 {
					k.writes++
					step.F, step.Value = history.Write, fmt.Sprint(k.writes)
					if s.lists {
						step.F = history.Append
					}
				}
				c.steps = append(c.steps, step)
				if k.writes == 100 {
					k.key, k.writes = keys, 0
					keys++
				}
			}
			c.id = h.Invoke(i, now, history.Transaction(c.steps...))
		case 2:
			s.execute(c.steps, c.began, r)
		case 3:
			c.phase = 0
			h.Return(c.id, now, history.OK, history.Answer(c.steps...))
		}
	}
	return h
}

var databases = []struct {
	name  string
	store store
	has   Level
}{
	{"lists, strict serializable", store{lists: true}, StrictSerializable},
	{"lists, snapshot isolation", store{lists: true, age: 3}, StrongSnapshotIsolation},
	{"registers, strict serializable", store{}, StrictSerializable},
	{"registers, snapshot isolation", store{age: 3}, StrongSnapshotIsolation},
}

func BenchmarkJudge(b *testing.B) {
	for _, d := range databases {
		for _, transactions := range []int{200, 100_000} {
			b.Run(fmt.Sprintf("%s, %d", d.name, transactions), func(b *testing.B) {
				h := simulate(d.store, transactions, min(50, transactions/20))
				for b.Loop() {
					if r := Judge(h); r.Verdict(d.has) != checkers.Holds {
						b.Fatalf("%v, want %v\n%v", r, d.has, r.Violations(d.has))
					}
				}
			})
		}
	}
}

func TestJudgeLongHistories(t *testing.T) {
	for _, d := range databases {
		r := Judge(simulate(d.store, 5000, 20))
		if got := r.Verdict(d.has); got != checkers.Holds {
			t.Errorf("%s: %v %v, %v", d.name, d.has, got, r)
		}
		if got := r.Verdict(StrictSerializable); d.store.age > 0 && got != checkers.Violated {
			t.Errorf("%s: strict serializable %v, although there is write skew", d.name, got)
		}
	}
}

// BenchmarkComponents compares the two ways to find out that a graph has no cycle: see docs/decisions/design.md.
func BenchmarkComponents(b *testing.B) {
	for _, transactions := range []int{200, 100_000} {
		d := &database{clock: &clock{ctx: b.Context()}}
		h := simulate(databases[0].store, transactions, min(50, transactions/20))
		if err := d.read(h.Operations(), nil); err != nil {
			b.Fatal(err)
		}
		g := d.graph()
		all := make([]int32, g.nodes)
		for node := range g.nodes {
			all[node] = node
		}
		b.Run(fmt.Sprintf("sorted, %d", transactions), func(b *testing.B) {
			for b.Loop() {
				g.unsortable()
			}
		})
		b.Run(fmt.Sprintf("gonum, %d", transactions), func(b *testing.B) {
			for b.Loop() {
				if c := (walk{g, g2, realtimeOrder}).components(all); len(c) > 0 {
					b.Fatalf("%d components", len(c))
				}
			}
		})
	}
}
