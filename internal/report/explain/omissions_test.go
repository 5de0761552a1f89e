package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestRestartOfANodeShowsWhatItDestroys(t *testing.T) {
	plan := faults.Plan{{At: time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	got := explained(t, plan, func(w *sim.World) runner.Setup {
		w.AddNode("node 1", func() sim.Node {
			return &server{start: func(env sim.Env) {
				write := func(name string) {
					file, _ := env.Disk().Create(name)
					file.Write([]byte("data"))
					file.Sync()
					env.Disk().SyncDir()
				}
				env.Disk().Remove("log")
				for i := range 20 {
					write(fmt.Sprint("index", i))
				}
				if w.Now() > time.Second {
					panic("the log is gone")
				}
				env.After(time.Millisecond, func() { write("log") })
			}}
		})
		return runner.Setup{}
	})
	expectParts(t, got, "removes log (destroying 4 bytes)")
}

func TestDeepJSONStaysAString(t *testing.T) {
	deep := strings.Repeat(`{"a":`, 9000) + "1" + strings.Repeat("}", 9000)
	got := explained(t, nil, func(w *sim.World) runner.Setup {
		w.AddNode("node 1", func() sim.Node {
			return &server{start: func(env sim.Env) {
				env.Send(2, document{deep})
				env.Send(2, document{strings.Replace(deep, "1", "2", 1)})
			}}
		})
		w.AddNode("node 2", func() sim.Node { return new(keeper) })
		return runner.Setup{}
	})
	if len(got) > 5000 || strings.Contains(got, "a.a.a") {
		t.Errorf("the report has %d bytes, and begins with\n%.2000s", len(got), got)
	}
}

// What the report says about a torn write must be what the node then finds in its file.
func TestReportSaysWhatATornWriteHasLeft(t *testing.T) {
	const sector = 512
	want := map[string]string{
		"xxx": "keeps all of the unsynced write of 1,536 bytes",
		"xx":  "keeps only the first 1,024 bytes of the unsynced write of 1,536 bytes\n",
		"":    "loses the unsynced write of 1,536 bytes\n",
		"0x":  "keeps only bytes 512 to 1,023 of the unsynced write of 1,536 bytes (of the rest, the file has 512 bytes as zeros)",
		"oxx": "keeps only the last 1,024 bytes of",
		"oxo": "keeps only bytes 512 to 1,023 of",
		"xox": "keeps only bytes 0 to 511 and 1,024 to 1,535 of",
	}
	plan := faults.Plan{
		{Fault: faults.PowerLoss{Tear: choice.Always}},
		{At: time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
	}
	seen := make(map[string]bool)
	for seed := range uint64(200) {
		sectors := "" // x for new data, o for old data, 0 for zeros
		start := func(env sim.Env) {
			file, err := env.Disk().Open("log")
			if err == nil {
				data := make([]byte, 3*sector)
				size, _ := file.ReadAt(data, 0)
				for i := 0; i < size; i += sector {
					sectors += string(max(data[i], '0'))
				}
				panic("damaged")
			}
			file, _ = env.Disk().Create("log")
			env.Disk().SyncDir()
			if seed%2 == 0 {
				file.WriteAt([]byte(strings.Repeat("o", 3*sector)), 0)
				file.Sync()
			}
			file.WriteAt([]byte(strings.Repeat("x", 3*sector)), 0)
		}
		result, err := runner.New("torn", func(w *sim.World) runner.Setup {
			w.AddNode("node 1", func() sim.Node { return &server{start: start} })
			return runner.Setup{}
		}).Run(t.Context(), runner.Config{Record: true, Plan: plan, Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		seen[sectors] = true
		expectParts(t, explain.Run(result).String(), want[sectors])
	}
	for sectors := range want {
		if !seen[sectors] {
			t.Errorf("no crash has left the sectors %q, only %v", sectors, seen)
		}
	}
}

type document struct{ Body string }

type keeper struct{ Last string }

func (*keeper) Start(sim.Env) {}

func (k *keeper) Receive(_ sim.NodeID, m sim.Message) {
	if k.Last != "" {
		defer panic("a second document")
	}
	k.Last = m.(document).Body
}
