//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/machinetest/testdata/files"
	"seedbed.example/storage"
)

// fileUsers add the same server as a machine and as a program.
var fileUsers = map[string]func(w *sim.World, how string) sim.NodeID{
	"machine": func(w *sim.World, how string) sim.NodeID { return w.Machine("a", func() { files.Use(how) }) },
	"program": func(w *sim.World, how string) sim.NodeID { return w.Program("a", binary("files", how)) },
}

func TestFaultsOfDisksAndKills(t *testing.T) {
	defer child.Keep()()
	const (
		kill  = `{"at":"1s","for":"1s","fault":"kill","nodes":[1]}`
		first = `{"at":"500ms","for":"1s","node":1,`
		write = "write /f: input/output error"
		well  = "<nil> <nil> <nil> <nil> 10000"
	)
	crash := func(at string) string { return `{"at":"` + at + `","for":"1ms","fault":"crash","nodes":[1]}` }
	point := func(name string) string {
		return `{"at":"0s","fault":"point","node":1,"times":1,"passes":"` + name +
			`","then":"kill","nodes":[1],"lasts":"1s"}`
	}
	for name, test := range map[string]struct {
		how  string
		plan []string
		want string
	}{
		"kill":              {"serve", []string{kill}, `found ""; written; found "x"; written`},
		"crash while down":  {"serve", []string{kill, crash("1.5s")}, `found ""; written; found ""; written`},
		"crash after 29 s":  {"serve", []string{crash("29s")}, `found ""; written; found ""; written`},
		"crash after 31 s":  {"serve", []string{crash("31s")}, `found ""; written; found "x"; written`},
		"kill before write": {"serve", []string{point("write")}, `found ""; found ""; written`},
		"kill after write":  {"serve", []string{point("write done")}, `found ""; found "x"; written`},

		"writes fail": {"calls", []string{first + `"fault":"writeerror","rate":"100%"}`},
			write + " " + write + " <nil> <nil> 3; " + well},
		"endless retries": {"retry", []string{first + `"fault":"writeerror","rate":"100%"}`}, "written at 1.5"},
		"one write fails": {"calls", []string{first + `"fault":"writeerror","rate":"100%","once":true}`},
			write + " <nil> <nil> <nil> 3; " + well},
		"all changes fail": {"calls", []string{first + `"fault":"writeerror","rate":"100%","metadata":true}`},
			write + " " + write + " <nil> mkdir /1: input/output error 3; " + well},
		"reads fail": {"calls", []string{first + `"fault":"readerror","rate":"100%"}`},
			"<nil> <nil> read /f: input/output error <nil> 10000; " + well},
		"few bytes": {"calls", []string{first + `"fault":"disklimit","unit":"bytes","free":4096}`},
			"write /f: no space left on device <nil> <nil> mkdir /1: no space left on device 8192; " + well},
		"no inodes": {"calls", []string{first + `"fault":"disklimit","unit":"inodes"}`},
			"<nil> <nil> <nil> mkdir /1: no space left on device 10000; " + well},

		"SIGBUS": {"map", []string{`{"at":"500ms","for":"700ms","node":1,"fault":"disklimit","unit":"bytes"}`},
			"found 0; stored into page 0; found 7; stored into page 0; stored into page 1"},
		"SIGBUS without a call": {"map and sleep",
			[]string{`{"at":"500ms","for":"650ms","node":1,"fault":"disklimit","unit":"bytes"}`},
			"found 0; stored into page 0; found 7; stored into page 0; stored into page 1"},
		"mapping written back": {"map", []string{crash("36s")},
			"found 0; stored into page 0; stored into page 1; found 7; stored into page 0; stored into page 1"},
	} {
		for kind, add := range fileUsers {
			lines := run(t, 40*time.Second, func(w *sim.World) sim.NodeID {
				w.SetBaseDisk(storage.Conditions{Lose: choice.Always})
				id := add(w, test.how)
				faults.Inject(w, []sim.NodeID{id}, readPlan(t, test.plan...))
				return id
			})
			lines = slices.DeleteFunc(lines, func(line string) bool {
				return line == "SIGKILL" || strings.Contains(line, "bus error")
			})
			got := strings.Join(lines, "; ")
			if got != test.want {
				t.Errorf("%s, on a %s:\n got %s\nwant %s", name, kind, got, test.want)
			}
		}
	}
}

func TestPeersNoticeAKillAtOnce(t *testing.T) {
	for _, add := range fileUsers {
		lines := run(t, 3*time.Second, func(w *sim.World) sim.NodeID {
			id := add(w, "serve")
			w.At(time.Second, func() { w.Kill(id) })
			return w.Machine("client", func() {
				time.Sleep(time.Second / 2)
				c, _ := net.Dial("tcp4", "a:80")
				_, err := c.Read(make([]byte, 1))
				fmt.Println(err == io.EOF, time.Now().Second())
				c.Write([]byte("x"))
				time.Sleep(time.Second / 10)
				_, reset := c.Write([]byte("x"))
				_, refused := net.Dial("tcp4", "a:80")
				for _, err := range []error{reset, refused} {
					fmt.Println(err.Error()[strings.LastIndex(err.Error(), ": ")+2:])
				}
			})
		})
		equal(t, lines, "true 1", "broken pipe", "connection refused", "the program has ended")
	}
}

func TestReportExplainsAKillAndAFailedWrite(t *testing.T) {
	s := runner.Unwrap(scenarios.New("kill", func(w *sim.World) scenarios.Setup {
		fileUsers["machine"](w, "serve")
		w.At(3*time.Second, func() { w.Violate("test", "", "it ends here") })
		return scenarios.Setup{}
	}))
	plan := readPlan(t, `{"at":"1s","for":"1s","fault":"kill","nodes":[1]}`,
		`{"at":"1.5s","fault":"writeerror","node":1,"rate":"100%"}`)
	r, err := s.Run(t.Context(), runner.Config{Plan: plan, Record: true})
	if err != nil {
		t.Fatal(err)
	}
	text := explain.Run(r).String()
	if !strings.Contains(text, "a is killed") || !strings.Contains(text, `writes "x" to it`) ||
		!strings.Contains(text, "fails to write it (input/output error)") ||
		len(explain.UnplannedFaults(r)) > 0 {
		t.Errorf("got %s\nand the unplanned faults %q", text, explain.UnplannedFaults(r))
	}
}
