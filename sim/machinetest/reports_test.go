//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"io"
	"net"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

func explained(t *testing.T, config runner.Config, build func(w *sim.World) scenarios.Setup) string {
	t.Helper()
	config.Record = true
	result, err := runner.Unwrap(scenarios.New("report", build)).Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return explain.Run(result).String()
}

func TestReportOfAGracefulStopHasTheOutputAfterTheSignal(t *testing.T) {
	plan := readPlan(t, `{"at":"1s","for":"1s","fault":"stop","node":1,"grace":"1s"}`)
	report := explained(t, runner.Config{Plan: plan}, func(w *sim.World) scenarios.Setup {
		w.MachineWith("a", func() {
			stop := make(chan os.Signal, 1)
			signal.Notify(stop, syscall.SIGTERM)
			fmt.Println("serves")
			<-stop
			fmt.Println("drains")
		}, sim.Command{})
		return scenarios.Setup{Faults: "calm"}
	})
	contains(t, strings.Join(strings.Fields(report), " "), "a gets SIGTERM", "1s a logs: drains 1s a exits: exit status 0", "2s a restarts")
}

func TestReportOfACrashLoopTellsItOnce(t *testing.T) {
	report := explained(t, runner.Config{}, func(w *sim.World) scenarios.Setup {
		w.Machine("a", func() {
			fmt.Println("no token")
			os.Exit(1)
		})
		return scenarios.Setup{Faults: "calm"}
	})
	if strings.Count(report, "no token") != 1 || strings.Count(report, "a exits") != 1 || !strings.Contains(report, " times until ") {
		t.Errorf("want the output and the exit once, with a count:\n%s", report)
	}
}

// A forgetfulStore gets an answer to each operation from machine a, and never finds a value.
type forgetfulStore struct{ *sim.Process }

func (s forgetfulStore) Do(history.Input) (out history.Output, err error) {
	s.Run(func() { err = awaitByte("a:1") })
	return out, err
}

func awaitByte(address string) error {
	conn, err := net.DialTimeout("tcp", address, time.Second)
	if err != nil {
		return err
	}
	defer conn.Close()
	_, err = io.ReadFull(conn, make([]byte, 1))
	return err
}

func TestReportNamesThePeerThatAProgramHasAskedWithoutItsPorts(t *testing.T) {
	serve := func(before func()) {
		listener, _ := net.Listen("tcp", ":1")
		for {
			conn, _ := listener.Accept()
			before()
			conn.Write([]byte{1})
		}
	}
	report := explained(t, runner.Config{Seed: 1}, func(w *sim.World) scenarios.Setup {
		w.Machine("a", func() { serve(func() { awaitByte("b:1") }) })
		w.Machine("b", func() { serve(func() {}) })
		store := func(p *sim.Process) scenarios.Store { return forgetfulStore{p} }
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: store, Clients: 1, Operations: 10},
			Faults:   "calm", Check: scenarios.Linearizable(w, "register"),
		}
	})
	contains(t, report, "-> nothing\n", "b to a: <01>\n", "a to client 1: <01>\n")
}

func TestReportOfAStopShowsAFileThatIsLeftEmpty(t *testing.T) {
	plan := readPlan(t, `{"at":"1s","for":"1s","fault":"stop","node":1,"grace":"1s"}`)
	report := explained(t, runner.Config{Plan: plan}, func(w *sim.World) scenarios.Setup {
		w.MachineWith("a", func() {
			stop := make(chan os.Signal, 1)
			signal.Notify(stop, syscall.SIGTERM)
			os.WriteFile("/index", []byte("all"), 0o600)
			<-stop
			os.Truncate("/index", 0)
		}, sim.Command{})
		return scenarios.Setup{Faults: "calm"}
	})
	contains(t, report, "a truncates index to 0 bytes")
}
