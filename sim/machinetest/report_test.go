//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// unsynced is a register that syncs nothing. A request is one byte: a new value, or "?".
func unsynced() {
	listener, err := net.Listen("tcp", ":1")
	for err == nil {
		var c net.Conn
		if c, err = listener.Accept(); err != nil {
			break
		}
		request := make([]byte, 1)
		if _, err = c.Read(request); request[0] != '?' {
			err = errors.Join(os.WriteFile("/tmp/new", request, 0o600), os.Rename("/tmp/new", "/tmp/value"))
		}
		value, _ := os.ReadFile("/tmp/value")
		c.Write(value)
		c.Close()
	}
	panic(err)
}

func TestReportShowsFilesAndSettingsButNoSegments(t *testing.T) {
	scenario := runner.Unwrap(scenarios.New("unsynced", func(w *sim.World) scenarios.Setup {
		sim.Choose(w, "sync", true, false)
		sim.Choose(w, "cache", 10, 20)
		w.Machine("server", unsynced)
		w.Go("client 1", func(p *sim.Process) {
			for _, in := range []history.Input{{F: history.Write, Value: "a"}, {F: history.Read}} {
				p.Sleep(time.Second)
				op := p.Invoke(in)
				var value []byte
				p.Run(func() {
					c, err := net.Dial("tcp", "server:1")
					if err != nil {
						panic(err)
					}
					defer c.Close()
					io.WriteString(c, (in.Value + "?")[:1])
					value, _ = io.ReadAll(c)
				})
				op.OK(history.Output{Value: string(value), Found: len(value) > 0})
			}
		})
		return scenarios.Setup{Check: scenarios.Linearizable(w, "register")}
	}))
	result, err := scenario.Run(t.Context(), runner.Config{
		Record: true, Choices: choice.Mode{Benign: true},
		Overrides: []choice.Override{{Key: choice.Key{Domain: "settings", Subject: "sync"}, Value: 1}},
		Plan:      faults.Plan{{At: 1500 * time.Millisecond, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}},
	})
	if err != nil {
		t.Fatal(err)
	}
	got := explain.Run(result).String()
	for _, want := range []string{
		"  settings: sync=false\n", "default settings: cache=10\n", `client 1: write "a"`, `client 1 to server: "a"`,
		`creates /tmp/new, writes "a" to it, renames it to /tmp/value`,
		"undone, because the directory was not synced: create /tmp/new; rename /tmp/new to /tmp/value\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("missing: %s\n%s", want, got)
		}
	}
	if strings.Contains(got, "Segment") {
		t.Errorf("the report has segments of TCP:\n%s", got)
	}
}

func TestReportOfAPanicIsShort(t *testing.T) {
	scenario := runner.Unwrap(scenarios.New("panic", func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() {
			listener, _ := net.Listen("tcp", ":1")
			c, _ := listener.Accept()
			io.CopyN(c, c, 3)
			panic("the third byte")
		})
		w.Machine("sender", func() {
			time.Sleep(time.Second)
			c, _ := net.Dial("tcp", "server:1")
			c.Write([]byte{1})
			io.Copy(c, c)
		})
		return scenarios.Setup{}
	}))
	result, err := scenario.Run(t.Context(), runner.Config{Record: true, Choices: choice.Mode{Benign: true}})
	if err != nil {
		t.Fatal(err)
	}
	got := explain.Run(result).String()
	if strings.Count(got, "sender to server: <01>\n") != 3 || strings.Contains(strings.ToLower(got), "segment") {
		t.Errorf("want only the data before the panic:\n%s", got)
	}
}

func TestReportShowsSizesOfDamagedFiles(t *testing.T) {
	scenario := runner.Unwrap(scenarios.New("sizes", func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() {
			if _, err := os.Stat("/tmp/log"); err == nil {
				panic("damaged")
			}
			for name, synced := range map[string]string{"/tmp/log": "abc", "/tmp/new": ""} {
				file, _ := os.Create(name)
				file.WriteString(synced)
				file.Sync()
				file.WriteString("lost")
			}
			select {}
		})
		return scenarios.Setup{}
	}))
	result, err := scenario.Run(t.Context(), runner.Config{Record: true, Plan: faults.Plan{
		{Fault: faults.PowerLoss{Lose: choice.Always}},
		{At: time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	contains(t, explain.Run(result).String(),
		`/tmp/log is left with 3 bytes: the crash loses the unsynced write of "lost"`, "/tmp/new is left with 0 bytes")
}
