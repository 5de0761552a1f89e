package triage_test

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// trusting is a world whose server saves a file at 1s, and expects to find it at 3s, also after a restart.
var trusting = runner.New("trusting", func(w *sim.World) runner.Setup {
	sectors := [][]byte{bytes.Repeat([]byte("a"), storage.SectorSize), bytes.Repeat([]byte("b"), storage.SectorSize)}
	starts := 0
	w.Serve("server", func(p *sim.Process) {
		starts++
		p.Sleep(time.Second)
		if starts == 1 {
			file, err := p.Disk().Create("data")
			p.Always("the file is created", errors.Join(err, p.Disk().SyncDir()) == nil)
			for i := 0; err == nil && i < len(sectors); i++ {
				_, _ = file.Write(sectors[i])
				_ = file.Sync()
			}
			p.Sleep(2 * time.Second)
		}
		var found []byte
		file, err := p.Disk().Open("data")
		if err == nil {
			found, _ = storage.ReadAll(file)
		}
		p.Always("the file is unchanged", bytes.Equal(found, bytes.Join(sectors, nil)))
	})
	for _, name := range []string{"b", "c"} { // only damage to a minority counts
		w.AddNode(name, func() sim.Node { return bystander{} })
	}
	w.Go("client 1", func(p *sim.Process) { p.Sleep(4 * time.Second) })
	return runner.Setup{Faults: "all"}
})

// The shrinker raises a rate to 100% if it can. Where it cannot, choices say which calls the rule strikes.
func TestRuleOfADiskAndTheCallsThatItStrikesAreOneFault(t *testing.T) {
	const rate = choice.Always / 4
	crash := faults.Entry{At: 2 * time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	for _, rule := range []faults.Fault{
		faults.BitRot{Node: 1, Rate: rate}, faults.Unreadable{Node: 1, Rate: rate}, faults.Misdirect{Node: 1, Rate: rate},
		faults.SyncFailure{Node: 1, Rate: rate}, faults.ReadError{Node: 1, Rate: rate},
		faults.WriteError{Node: 1, Rate: rate, Metadata: true},
	} {
		t.Run(string(faults.KindOf(rule)), func(t *testing.T) {
			joined := 0
			for seed := range uint64(30) {
				r := runWithChoicesOfDisks(t, seed, faults.Plan{{For: 4 * time.Second, Fault: rule}, crash})
				if r.Verdict != checkers.Violated {
					continue
				}
				needs := explain.Run(r, triage.Neighbors(t.Context(), trusting, r)...).Needs
				for _, f := range needs.Faults {
					if !strings.HasPrefix(f.Text, "at ") {
						t.Fatalf("seed %d: %s is no entry of the plan:\n%v", seed, f.Label, needs)
					}
					joined += strings.Count(f.Text, "\n")
				}
			}
			if joined == 0 {
				t.Error("no failure needs a choice")
			}
		})
	}
}

func TestChoiceOfADiskIsAPartOfTheRuleForThatDisk(t *testing.T) {
	names := []string{"store", "store 2"} // one begins with the other
	s := runner.New("mirrors", func(w *sim.World) runner.Setup {
		failures := 0
		for _, name := range names {
			w.Serve(name, func(p *sim.Process) {
				file, _ := p.Disk().Create("my data")
				p.Sleep(time.Second)
				if _, err := file.Write([]byte("x")); err != nil {
					failures++
				}
				p.Always("one copy is written", failures < len(names))
			})
		}
		w.Go("client 1", func(p *sim.Process) { p.Sleep(2 * time.Second) })
		return runner.Setup{Faults: "all"}
	})
	config := runner.Config{Choices: choice.Mode{Benign: true}, Record: true}
	for i, name := range names {
		rule := faults.WriteError{Node: sim.NodeID(i + 1), Rate: choice.Always / 2}
		config.Plan = append(config.Plan, faults.Entry{At: time.Duration(i+1) * time.Millisecond, Fault: rule})
		key := choice.Key{Domain: "disk write failure", Subject: name + " my data"}
		config.Overrides = append(config.Overrides, choice.Override{Key: key, Value: uint64(choice.Always) - 1})
	}
	r, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	needs := explain.Run(r, triage.Neighbors(t.Context(), s, r)...).Needs
	if len(needs.Faults) != len(names) {
		t.Fatalf("want a fault for each disk of a run that is %v:\n%v", r.Verdict, needs)
	}
	for i, name := range names {
		rule, effect, _ := strings.Cut(needs.Faults[i].Text, "\n")
		if !strings.Contains(rule, "on "+name+" with") || effect != "a failed write to “my data” on "+name+" (choice #0)" {
			t.Errorf("want the rule for %s and its failed write:\n%v", name, needs)
		}
	}
}

// runWithChoicesOfDisks returns a recorded run in which only the faults of disks are decided as a seed decides them.
func runWithChoicesOfDisks(t *testing.T, seed uint64, plan faults.Plan) *runner.Result {
	t.Helper()
	decisions := new(choicelog.Recorder)
	_, err := trusting.Run(t.Context(), runner.Config{Seed: seed, Plan: plan, Decisions: decisions})
	if err != nil {
		t.Fatal(err)
	}
	config := runner.Config{Plan: plan, Choices: choice.Mode{Benign: true}, Record: true}
	for _, d := range decisions.Decisions() {
		if strings.HasPrefix(d.Domain, "disk ") && d.Domain != "disk latency" && d.Value != 0 {
			config.Overrides = append(config.Overrides, choice.Override{Key: d.Key, Value: d.Value})
		}
	}
	r, err := trusting.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
