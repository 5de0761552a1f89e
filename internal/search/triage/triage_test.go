package triage_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

type (
	Put    struct{ Value string }
	Get    struct{}
	Answer struct{ Value string }
)

// forgetful is a world whose server acknowledges the value "b" without a sync.
var forgetful = runner.New("forgetful", func(w *sim.World) runner.Setup {
	server := w.Serve("server", func(p *sim.Process) {
		file, err := p.Disk().Open("../data")
		if err != nil {
			file, _ = p.Disk().Create("../data")
			_ = p.Disk().SyncDir()
		}
		for {
			from, m, _ := p.Receive(sim.MaxTime)
			if put, ok := m.(Put); ok {
				_, _ = file.WriteAt([]byte(put.Value), 0)
			}
			if m == (Put{"a"}) {
				_ = file.Sync()
			}
			value, _ := storage.ReadAll(file)
			p.Send(from, Answer{string(value)})
		}
	})
	w.AddNode("bystander", func() sim.Node { return bystander{} })
	w.Go("client 1", func(p *sim.Process) {
		for _, m := range []sim.Message{Put{"a"}, Put{"b"}, Get{}, Put{"c"}} {
			p.Sleep(time.Second)
			answer, err := p.Call(server, m, time.Second)
			if m == (Get{}) && err == nil && answer == (Answer{"a"}) {
				_, _ = p.Call(server, Put{"d"}, time.Second)
				p.Never("b is lost", true)
			}
		}
	})
	return runner.Setup{}
})

type bystander struct{}

func (bystander) Start(sim.Env)                   {}
func (bystander) Receive(sim.NodeID, sim.Message) {}

// crashes returns a plan that crashes both servers at some times, in ms.
func crashes(times ...time.Duration) (plan faults.Plan) {
	for _, at := range times {
		both := faults.Crash{Nodes: []sim.NodeID{1, 2}}
		plan = append(plan, faults.Entry{At: at * time.Millisecond, For: time.Millisecond, Fault: both})
	}
	return plan
}

func record(t *testing.T, plan faults.Plan) *runner.Result {
	t.Helper()
	r, err := forgetful.Run(t.Context(), runner.Config{Plan: plan, Record: true})
	if err != nil || r.Verdict != checkers.Violated {
		t.Fatal(r, err)
	}
	return r
}

func TestStoryHasTheLostWriteAndOnlyTestedCauses(t *testing.T) {
	r := record(t, crashes(500, 2500))
	story := explain.Run(r, triage.Neighbors(t.Context(), forgetful, r)...).String()
	for _, want := range []string{
		"2.5s    server crashes [needed fault F1]\n",
		"the crash loses the unsynced write",
		"500ms    server crashes\n", "500ms    bystander crashes\n", "2.5s    bystander crashes\n",
	} {
		if !strings.Contains(story, want) {
			t.Errorf("missing: %sin:\n%s", want, story)
		}
	}
}

func TestRunWithManyFaultsHasOneNeighbor(t *testing.T) {
	r := record(t, crashes(100, 200, 300, 400, 500, 2500))
	neighbors := triage.Neighbors(t.Context(), forgetful, r)
	if len(neighbors) != 1 || neighbors[0].Without != "faults" || !neighbors[0].Passes() {
		t.Errorf("got %+v, want the run without faults", neighbors)
	}
}

// A process may be killed at any time.
func TestTheSmallestRunSoFarAlwaysHasAFile(t *testing.T) {
	dir := t.TempDir()
	onlyFile := func() *store.Repro {
		files, _ := filepath.Glob(filepath.Join(dir, "*"))
		if len(files) != 1 {
			t.Fatalf("the files are %q, want one", files)
		}
		repro, err := store.OpenRepro(files[0])
		if err != nil {
			t.Fatal(err)
		}
		return repro
	}
	sizes := make(map[int]bool)
	how := triage.Triage{Path: triage.In(dir), Shrink: shrinker.Shrink{Scenario: forgetful, Progress: func(*shrinker.Shrunk) {
		repro := onlyFile()
		if sizes[len(repro.Plan)] {
			return
		}
		sizes[len(repro.Plan)] = true
		if replay, err := replayer.Exact(t.Context(), repro, forgetful, false); err != nil || !replay.SameTrace {
			t.Errorf("the file with %d faults is another run: %v", len(repro.Plan), err)
		}
	}}}
	c, err := how.Run(t.Context(), triage.Failure{Config: runner.Config{Plan: crashes(100, 200, 300, 400, 500, 2500)}})
	if err != nil {
		t.Fatal(err)
	}
	if len(sizes) < 2 || onlyFile().TraceHash != c.Result.Hash {
		t.Errorf("the files had %v faults, and the last one is %v; want several, and the result", sizes, onlyFile().Plan)
	}
}

func TestDisksAreWrittenAsTheCrashAndTheRunHaveLeftThem(t *testing.T) {
	r, dir := record(t, crashes(2500)), filepath.Join(t.TempDir(), "disks")
	if err := triage.WriteDisks(t.Context(), forgetful, r, dir); err != nil {
		t.Fatal(err)
	}
	got := make(map[string]string)
	files, _ := filepath.Glob(filepath.Join(dir, "*", "*", "*"))
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		got[filepath.ToSlash(strings.TrimPrefix(file, dir))] = string(content)
	}
	want := map[string]string{"/server/crash-2.5s/..%2Fdata": "a", "/server/end/..%2Fdata": "d"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
	if err := triage.WriteDisks(t.Context(), forgetful, r, dir); err == nil || !strings.Contains(err.Error(), "not empty") {
		t.Errorf("a second time: %v, want an error", err)
	}
}

// hasty acknowledges a value before it saves it.
type hasty struct{ env sim.Env }

func (h *hasty) Start(env sim.Env) { h.env = env }

func (h *hasty) Receive(from sim.NodeID, _ sim.Message) {
	h.env.Send(from, Answer{"a"})
	_, _ = storage.ReplaceFile(h.env.Disk(), "data", []byte("a"))
}

func TestCrashDuringASyncIsNotToldAsAMissingSync(t *testing.T) {
	servers := map[string]func(*sim.World) sim.NodeID{
		"node": func(w *sim.World) sim.NodeID { return w.AddNode("server", func() sim.Node { return &hasty{} }) },
		"process": func(w *sim.World) sim.NodeID {
			return w.Serve("server", func(p *sim.Process) {
				from, _, _ := p.Receive(sim.MaxTime)
				p.Send(from, Answer{"a"})
				_, _ = storage.ReplaceFile(p.Disk(), "data", []byte("a"))
			})
		},
	}
	for name, add := range servers {
		s := runner.New(name, func(w *sim.World) runner.Setup {
			server := add(w)
			w.Disk(server).SetConditions(storage.Conditions{SyncLatency: storage.Latency{Min: 10 * time.Millisecond}})
			w.CrashAt(5*time.Millisecond, server)
			w.Go("client 1", func(p *sim.Process) {
				_, _ = p.Call(server, Put{"a"}, time.Second)
				p.Sleep(time.Second)
				p.Never("the server is down", !w.Up(server))
			})
			return runner.Setup{Faults: "calm"}
		})
		r, err := s.Run(t.Context(), runner.Config{Record: true})
		if err != nil {
			t.Fatal(err)
		}
		const want = "creates data.new, writes 1 byte to it; is interrupted by the crash that follows\n"
		if story := explain.Run(r).String(); !strings.Contains(story, want) {
			t.Errorf("%s: missing: %sin:\n%s", name, want, story)
		}
	}
}

func TestStoryHasALateMessageThatLooksLikeAllOthers(t *testing.T) {
	s := runner.New("gossip", func(w *sim.World) runner.Setup {
		replica := w.Serve("replica", func(p *sim.Process) {
			value := ""
			for {
				_, m, _ := p.Receive(sim.MaxTime)
				if put, ok := m.(Put); ok {
					value = put.Value
				} else {
					p.Never("the value goes back", value == "old")
				}
			}
		})
		w.Go("client 1", func(p *sim.Process) {
			for i := range 100 {
				p.Send(replica, Put{map[bool]string{true: "old", false: "new"}[i < 50]})
				p.Sleep(10 * time.Millisecond)
			}
			p.Sleep(2 * time.Second)
			p.Send(replica, Get{})
			p.Sleep(time.Second)
		})
		return runner.Setup{}
	})
	slow := faults.Entry{At: 200 * time.Millisecond, For: time.Millisecond, Fault: faults.Latency{Model: network.Constant(time.Second)}}
	r, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{slow}, Record: true, Choices: choice.Mode{Benign: true}})
	if err != nil {
		t.Fatal(err)
	}
	const want = `replica receives Put{Value:"old"} from client 1 (sent 1s earlier`
	if story := explain.Run(r).String(); !strings.Contains(story, want) {
		t.Errorf("missing: %sin:\n%s", want, story)
	}
}
