package fleet

import (
	"context"
	"errors"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"seedbed.example/examples/register"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// This program is also the server and the workers that tests kill.
const (
	roleVariable    = "FLEET_TEST_ROLE"
	addressVariable = "FLEET_TEST_ADDRESS"
)

// roles has the main function of each role. Files with build tags add their own.
var roles = map[string]func(address string){"server": serve, "worker": work}

func TestMain(m *testing.M) {
	role, ok := roles[os.Getenv(roleVariable)]
	if !ok {
		os.Exit(m.Run())
	}
	role(os.Getenv(addressVariable))
}

// serve runs a server, which stores its data in the current directory.
func serve(address string) {
	at, err := net.ResolveTCPAddr("tcp", address)
	if err != nil {
		panic(err)
	}
	s, err := server.NewServer(&server.Options{Host: at.IP.String(), Port: at.Port, JetStream: true, StoreDir: "store", NoSigs: true, NoLog: true})
	if err != nil {
		panic(err)
	}
	s.Start()
	s.WaitForShutdown()
}

func work(address string) {
	fleet, err := connect(context.Background(), address)
	if err == nil {
		err = fleet.Work(context.Background(), explore.Worker{Scenarios: bundled.All(), Workers: 1, Log: func(string, ...any) {}})
	}
	panic(err)
}

// connect connects to a server that may just be starting.
func connect(ctx context.Context, address string) (explore.Fleet, error) {
	for {
		fleet, err := connectFleet(ctx, "nats://"+address)
		if err == nil || !errors.Is(err, nats.ErrNoServers) {
			return fleet, err
		}
	}
}

// start starts this program in another role.
func start(t *testing.T, role, address, dir string) *exec.Cmd {
	t.Helper()
	c := exec.CommandContext(t.Context(), os.Args[0])
	c.Env, c.Dir = append(os.Environ(), roleVariable+"="+role, addressVariable+"="+address), dir
	c.Stderr = os.Stderr
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { kill(c) })
	return c
}

func kill(c *exec.Cmd) {
	_ = c.Process.Kill()
	_ = c.Wait()
}

func embedded(t testing.TB) explore.Fleet {
	t.Helper()
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	fleet, err := connectFleet(t.Context(), "embedded://127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(fleet.Close)
	return fleet
}

func mustRun(t *testing.T, h explore.Hunt) *explore.Report {
	t.Helper()
	report, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// summary returns what is the same in two hunts of the same seeds.
func summary(r *explore.Report) map[string]any {
	seeds := []uint64{}
	for _, f := range r.Failures {
		seeds = append(seeds, f.Seed)
	}
	return map[string]any{"runs": r.Runs, "failing seeds": seeds, "digest": r.Digest, "operations": r.Operations, "injected": r.Injected, "verdict": r.Verdict()}
}

// Workers are killed, and the server too. Each seed counts once.
func TestKilledWorkersAndServer(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	address, dir := listener.Addr().String(), t.TempDir()
	listener.Close()
	server := start(t, "server", address, dir)
	h := explore.Hunt{
		Scenario: bundled.Paxos(), Config: runner.Config{Mistake: "paxos.acceptKeepsPromise"}, From: 5000, Seeds: 10_000, KeepGoing: true,
	}
	if testing.Short() { // for the race detector, with which this hunt still lasts long enough for the kills
		h.Seeds /= 5
	}
	want := summary(mustRun(t, h))

	fleet, err := connect(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	defer fleet.Close()
	var workers []*exec.Cmd
	for range 3 {
		workers = append(workers, start(t, "worker", address, dir))
	}
	killed := 0
	h.Progress = func(r *explore.Report) {
		if killed == len(workers) || r.Runs < h.Seeds/5*uint64(killed+1) {
			return
		}
		kill(workers[killed])
		workers[killed] = start(t, "worker", address, dir)
		if killed++; killed == 2 {
			kill(server)
			server = start(t, "server", address, dir)
		}
	}
	got, err := fleet.Run(t.Context(), h, nil)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, summary(got)); diff != "" || killed != 3 {
		t.Errorf("%d workers were killed; -alone +fleet:\n%s", killed, diff)
	}
}

// A test's hunt is shared if the environment says so.
func TestSharedTest(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("SEEDBED_FLEET", "embedded://127.0.0.1:0")
	simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
		server := w.AddNode("server", func() sim.Node { return &register.Register{} })
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: scenarios.Server(server, 50*time.Millisecond)}, Faults: "crash", Check: scenarios.Linearizable(w, "register"),
		}
	})
}

// Later hunts say what has become of a finding.
func TestFindings(t *testing.T) {
	fleet := embedded(t)
	w := &explore.Worker{Scenarios: bundled.All(), Log: t.Logf}
	hunt := func(from uint64) *store.Finding {
		h := explore.Hunt{Scenario: bundled.CRDT(), Config: runner.Config{Mistake: "crdt.mergeNotCommutative"}, From: from, Seeds: 4}
		alone := h
		alone.KeepGoing = true
		got, err := fleet.Run(t.Context(), h, w)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(summary(mustRun(t, alone)), summary(got)); diff != "" {
			t.Errorf("-alone +fleet:\n%s", diff)
		}
		findings, err := fleet.Findings(t.Context())
		if err != nil || len(findings) == 0 {
			t.Fatal(findings, err)
		}
		repro, err := store.ReadRepro(strings.NewReader(findings[0].Repro))
		if err != nil {
			t.Fatal(err)
		}
		if replay, err := replayer.Exact(t.Context(), repro, h.Scenario, false); err != nil || !replay.SameTrace {
			t.Errorf("the file of the finding gives another run: %v", err)
		}
		return &findings[0]
	}
	if f := hunt(0); f.Status() != "new" {
		t.Errorf("after the first hunt: %s", f.Status())
	}
	if f := hunt(0); f.Status() != "known" {
		t.Errorf("after a hunt of the same seeds: %s", f.Status())
	}
	if f := hunt(1000); f.Status() != "known" {
		t.Errorf("after another hunt: %s", f.Status())
	}
}

// Those who start the same hunt at the same time share it.
func TestStartedTwice(t *testing.T) {
	fleet := embedded(t)
	h := explore.Hunt{Scenario: bundled.Outbox(), Seeds: 1000, KeepGoing: true}
	want := summary(mustRun(t, h))
	var running sync.WaitGroup
	for range 3 {
		running.Go(func() {
			got, err := fleet.Run(t.Context(), h, &explore.Worker{Scenarios: bundled.All(), Workers: 1, Log: t.Logf})
			if err != nil {
				t.Error(err)
			} else if diff := cmp.Diff(want, summary(got)); diff != "" {
				t.Errorf("-alone +fleet:\n%s", diff)
			}
		})
	}
	running.Wait()

	joined, err := fleet.(*client).join(t.Context(), &h)
	if err != nil {
		t.Fatal(err)
	}
	first, _ := joined.agreedSize(t.Context(), 123)
	if second, err := joined.agreedSize(t.Context(), 456); first != second || first == 0 || err != nil {
		t.Errorf("one adds ranges of %d seeds, and another one ranges of %d, %v", first, second, err)
	}
}

// A hunt can be canceled, and started again.
func TestCancel(t *testing.T) {
	fleet := embedded(t)
	h := explore.Hunt{Scenario: bundled.Lock(), Seeds: 100_000}
	h.Progress = func(r *explore.Report) {
		if r.Runs == 0 {
			return
		}
		if err := fleet.Cancel(t.Context(), h); err != nil && !strings.Contains(err.Error(), "no such hunt") {
			t.Error(err)
		}
	}
	for range 2 {
		if report, err := fleet.Run(t.Context(), h, &explore.Worker{Scenarios: bundled.All(), Log: t.Logf}); err == nil || err.Error() != "the hunt was canceled" {
			t.Errorf("%v, %v", report, err)
		}
	}
}
