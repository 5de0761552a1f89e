//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"bufio"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

func binary(args ...string) sim.Command {
	return sim.Command{Package: "./testdata/program", Args: args}
}

func TestEachStartOfABinaryInitializesIt(t *testing.T) {
	t.Setenv("ZONE", "of the test")
	lines := run(t, 4*time.Second, func(w *sim.World) sim.NodeID {
		c := binary("start", "-x")
		c.Env = []string{"ZONE=b", "ZONE=a"}
		id := w.Program("api", c)
		w.At(2*time.Second, func() { w.Crash(id); w.Restart(id) })
		return id
	})
	if len(lines) != 4 {
		t.Fatalf("got %q", lines)
	}
	equal(t, []string{lines[0], lines[2]}, "[program start -x] api a  1 1 1 0", "[program start -x] api a  1 1 1 2")
	id1, mapping1, _ := strings.Cut(lines[1], " at ")
	id2, mapping2, _ := strings.Cut(lines[3], " at ")
	if id1 == id2 || mapping1 != mapping2 {
		t.Errorf("got %q and %q, want other random numbers and the same address", lines[1], lines[3])
	}
}

func TestMemoryOfABinary(t *testing.T) {
	lines := run(t, 4*time.Second, func(w *sim.World) sim.NodeID { return w.Program("a", binary("memory")) })
	equal(t, lines, "file true", "mapped true", "stacks", "true 2s", "pipe true <nil>", "the program has ended")
}

func TestExec(t *testing.T) {
	lines := run(t, time.Second, func(w *sim.World) sim.NodeID {
		return w.Go("client", func(p *sim.Process) {
			var output strings.Builder
			c := binary("copy", "/etc/app/config")
			c.Files = fstest.MapFS{"etc/app/config": {Data: []byte("file\n")}}
			c.Stdin, c.Stdout = "input", &output
			first := p.Exec(c)
			p.Log("%v %v %q", first, p.Exec(c), output.String())
			var exit interface{ ExitCode() int }
			if err := p.Exec(binary("exit", "3")); errors.As(err, &exit) {
				p.Log("%d %q", exit.ExitCode(), err)
			}
		})
	})
	equal(t, lines[3:], "changed", "input", "the program has ended", `<nil> <nil> "file\ninputchanged\ninput"`,
		"leaving with 3", `3 "exit status 3\nIts last output:\n  leaving with 3"`)
}

func TestFilesOfVersions(t *testing.T) {
	var output strings.Builder
	run(t, 5*time.Second, func(w *sim.World) sim.NodeID {
		output.Reset()
		version := func(text string) sim.Command {
			c := binary("copy", "/config")
			c.Files, c.Stdout = fstest.MapFS{"config": {Data: []byte(text)}}, &output
			return c
		}
		id := w.Program("a", version("first\n"), version("first\n"), version("second\n"))
		for i, next := range []int{1, 2, 0} {
			w.At(time.Duration(i+1)*time.Second, func() { w.SetVersion(id, next); w.Stop(id, time.Second); w.Restart(id) })
		}
		return id
	})
	equal(t, strings.Fields(output.String()), "first", "changed", "second", "first")
}

// runBinary runs a world without faults.
func runBinary(t *testing.T, build func(w *sim.World)) (*runner.Result, error) {
	return executor.Run(t.Context(), runner.Unwrap(scenarios.New("binary", func(w *sim.World) scenarios.Setup {
		build(w)
		return scenarios.Setup{Faults: "calm"}
	})), runner.Config{})
}

func contains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is not in:\n%s", part, text)
		}
	}
}

func TestFailuresOfABinary(t *testing.T) {
	outOfMemory := "out of memory"
	if info, ok := debug.ReadBuildInfo(); ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		outOfMemory = "too many address space collisions for -race mode" // as Go says without a simulation
	}
	for _, test := range []struct {
		args    []string
		checker string
		want    []string
	}{
		{[]string{"exit", "0"}, "", nil},
		{[]string{"exit", "7"}, "exit code", []string{"a has failed: exit status 7", "leaving with 7"}},
		{[]string{"panic"}, "panic", []string{"assignment to entry in nil map", "main.main\n    main.go:", "about to fail"}},
		{[]string{"allocate"}, "panic", []string{"fatal error: ", outOfMemory, "main.main\n    main.go:", "about to allocate"}},
		{[]string{"deadlock"}, "liveness", []string{"a waits in sync.Mutex.Lock:\n  main.main\n    main.go:"}},
		{[]string{"yield"}, "liveness", []string{"a waits in a busy loop:\n  main.main\n    main.go:"}},
		{[]string{"overflow"}, "panic", []string{"panicked: fatal error: stack overflow in main.descend at main.go:"}},
		{[]string{"unlock"}, "panic", []string{"panicked: fatal error: sync: unlock of unlocked mutex\n"}},
		{[]string{"print", "3000"}, "exit code", []string{"this is line 2998\n  this is line 2999"}},
		{[]string{"print", "80000"}, "exit code", []string{"this is line 79998\n  this is line 79999"}},
		{[]string{"exec"}, "unsupported", []string{"starts another program", "main.go:"}},
	} {
		t.Run(strings.Join(test.args, " "), func(t *testing.T) {
			r, err := runBinary(t, func(w *sim.World) { w.ClientProgram("a", binary(test.args...)) })
			switch {
			case err != nil:
				t.Fatal(err)
			case test.checker == "" && r.Verdict == checkers.Holds:
			case test.checker == "unsupported" && r.Verdict == checkers.Unknown:
				contains(t, r.Reason, test.want...)
			case len(r.Violations) != 1 || r.Violations[0].Checker != test.checker:
				t.Errorf("got %v %v %s, want a violation of %q", r.Verdict, r.Violations, r.Reason, test.checker)
			default:
				contains(t, r.Violations[0].Message, test.want...)
			}
		})
	}
}

func TestServerThatEndsAtOnce(t *testing.T) {
	usage := binary("exit", "0")
	for name, test := range map[string]struct {
		build func(w *sim.World) []sim.NodeID
		want  string
	}{
		"alone": {func(w *sim.World) []sim.NodeID { w.Program("a", usage); return nil },
			"a has exited with status 0 as soon as it started.\nIts last output:\n  leaving with 0"},
		"with a client": {func(w *sim.World) []sim.NodeID {
			w.Program("a", usage)
			w.Go("client", func(p *sim.Process) { p.Sleep(24 * time.Hour) })
			return nil
		}, "a: it has exited with status 0\nIts last output:\n  leaving with 0"},
		"it may": {func(w *sim.World) []sim.NodeID { return []sim.NodeID{w.Program("a", usage)} }, ""},
		"later":  {func(w *sim.World) []sim.NodeID { w.Program("a", binary("memory")); return nil }, ""},
	} {
		r, err := runner.Unwrap(scenarios.New("ends", func(w *sim.World) scenarios.Setup {
			return scenarios.Setup{Faults: "calm", MayExit: test.build(w)}
		})).Run(t.Context(), runner.Config{})
		if err != nil || (r.Verdict == checkers.Holds) != (test.want == "") {
			t.Fatalf("%s: got %v, %v", name, r, err)
		}
		if test.want != "" {
			contains(t, r.Violations[0].Message, test.want)
		}
	}
}

func TestRandomNumbersInFIPSMode(t *testing.T) {
	lines := run(t, time.Second, func(w *sim.World) sim.NodeID {
		c := binary("random")
		c.Env = []string{"GODEBUG=fips140=on"}
		return w.Program("a", c)
	})
	if len(lines) != 2 || !strings.HasPrefix(lines[0], "true ") {
		t.Errorf("got %q", lines)
	}
}

func TestRunsThatWaitForTheBuildOfAnotherAreNotStuck(t *testing.T) {
	var waiting engine.Monitor
	waiting.Advanced()
	done := make(chan struct{})
	go func() {
		defer close(done)
		runBinary(t, func(w *sim.World) { w.Program("a", sim.Command{Package: "./nowhere"}) }) // the go command must say so
	}()
	excused := false
	for running := true; running && !excused; runtime.Gosched() {
		select {
		case <-done:
			running = false
		default:
			excused = waiting.Advanced()
		}
	}
	if <-done; !excused || waiting.Advanced() {
		t.Errorf("another run advances during the build: %v, and after it: %v", excused, waiting.Advanced())
	}
}

func TestBadCommands(t *testing.T) {
	for want, c := range map[string]sim.Command{
		"files that another tool generates": {Package: "./testdata/unbuilt"},
		"want a main package":               {},
		"nowhere":                           {Package: "./nowhere"},
		"is package strings":                {Package: "strings"},
		"is no directory":                   {Package: ".", Dir: "nowhere"},
		"want a version such as":            {Package: "example.test/tool@latest"},
		`has "ZONE": want "NAME=value"`:     {Package: "./testdata/program", Env: []string{"ZONE"}},
		"zero byte":                         {Package: "./testdata/program", Args: []string{"a\x00"}},
		"the Files of a: ":                  {Package: "./testdata/program", Files: os.DirFS("nowhere")},
		"is a directory on every machine":   {Package: "./testdata/program", Files: fstest.MapFS{"etc": {}}},
	} {
		if _, err := runBinary(t, func(w *sim.World) { w.Program("a", c) }); err == nil {
			t.Errorf("%+v runs, want an error with %q", c, want)
		} else {
			contains(t, err.Error(), want)
		}
	}
}

// A lineClient is a client of the mode "serve".
type lineClient struct{ *sim.Process }

func (c lineClient) Do(in history.Input) (out history.Output, err error) {
	c.Run(func() {
		var conn net.Conn
		if conn, err = net.DialTimeout("tcp", "store:7000", time.Second); err != nil {
			return
		}
		defer conn.Close()
		conn.SetDeadline(time.Now().Add(time.Second))
		fmt.Fprintln(conn, in.Value)
		var line string
		if line, err = bufio.NewReader(conn).ReadString('\n'); in.F == history.Read {
			out.Value = strings.TrimSpace(line)
			out.Found = out.Value != ""
		}
	})
	return out, err
}

func storeBinary(args ...string) *runner.Scenario {
	return runner.Unwrap(scenarios.New("store", func(w *sim.World) scenarios.Setup {
		w.Program("store", binary(args...))
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: func(p *sim.Process) scenarios.Store { return lineClient{p} }, Operations: 20},
			Faults:   "crash",
			Check:    scenarios.Linearizable(w, "register"),
		}
	}))
}

// children returns the IDs of the child processes of this one.
func children(t *testing.T) (ids []string) {
	lists, _ := filepath.Glob("/proc/[0-9]*/stat") //seedbed:allow tests disturb real processes
	if len(lists) == 0 {
		t.Fatal("there is no /proc")
	}
	for _, list := range lists {
		text, _ := os.ReadFile(list) //seedbed:allow tests disturb real processes
		_, rest, _ := strings.Cut(string(text), ") ")
		//seedbed:allow tests disturb real processes
		if fields := strings.Fields(rest); len(fields) > 1 && fields[1] == fmt.Sprint(os.Getpid()) {
			ids = append(ids, filepath.Base(filepath.Dir(list)))
		}
	}
	return ids
}

func TestFailureOfABinaryIsConfirmedAndSaved(t *testing.T) {
	defer child.Keep()()
	s := storeBinary("serve", "careless")
	if _, err := storeBinary("serve").Run(t.Context(), runner.Config{}); err != nil { // leaves a process
		t.Fatal(err)
	}
	r, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{}})
	if err != nil || r.Verdict != checkers.Violated {
		t.Fatalf("got %v, %v", r, err)
	}
	if host.Of((*engine.World)(r.World)).Children().Reused() {
		t.Error("the failure is that of reused processes")
	}
	repro := store.NewRepro(r)
	builds := repro.Versions.Programs
	if len(builds) != 1 || !strings.HasSuffix(builds[0].Package, "/testdata/program") || builds[0].Sources == "" {
		t.Fatalf("the repro names %+v", builds)
	}
	for _, other := range []bool{false, true} {
		if other {
			builds[0].Flags += " -race"
		}
		replay, err := replayer.Exact(t.Context(), repro, s, false)
		if err != nil || !replay.SameTrace || replay.OtherVersions != other {
			t.Errorf("replay with other flags %v: %+v, %v", other, replay, err)
		}
	}
}

func TestBinaryInAnEndlessLoop(t *testing.T) {
	before := len(children(t))
	s := runner.Unwrap(scenarios.New("spin", func(w *sim.World) scenarios.Setup {
		w.Program("a", binary("spin"))
		return scenarios.Setup{Faults: "calm"}
	}))
	report, err := explore.Hunt{Scenario: s, Seeds: 1, Workers: 1, StuckAfter: time.Second}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	contains(t, fmt.Sprintf("%+v", report), "the program of a is running here", "main.spin()")
	for _, id := range children(t)[before:] { // the run may not have collected it yet
		if text, _ := os.ReadFile("/proc/" + id + "/stat"); strings.Contains(string(text), ") R ") {
			t.Errorf("process %s still runs", id)
		}
	}
}
