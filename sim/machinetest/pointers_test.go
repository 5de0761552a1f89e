//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"net"
	"net/http"
	"regexp"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestReportListsTheSuspectServerFirst(t *testing.T) {
	report := stuckReport(t, scenarios.Setup{}, func(w *sim.World) {
		w.Machine("idle", func() { <-make(chan int) })
		w.Machine("silent", func() {
			go http.ListenAndServe(":80", http.HandlerFunc(func(http.ResponseWriter, *http.Request) { make(chan int) <- 1 }))
			<-make(chan int)
		})
		w.Machine("locked", func() {
			mutex := new(sync.Mutex)
			mutex.Lock()
			lockLater(mutex)
		})
		w.Go("asker", func(p *sim.Process) {
			p.Sleep(time.Second)
			web.Client(p, time.Second).Get("http://silent/")
		})
	})
	if !regexp.MustCompile(`(?s)of locked:.*of silent:\n1 goroutine waits to send.*of idle:`).MatchString(report) {
		t.Errorf("want the mutex, then the handler, then the idle server:\n%s", report)
	}
}

func TestEachNeededPauseHasItsPlaceAndMark(t *testing.T) {
	s := runner.Unwrap(scenarios.New("pauses", func(w *sim.World) scenarios.Setup {
		var late atomic.Int32
		w.Machine("server", func() {
			var mutex sync.Mutex
			for range 4 {
				start := time.Now()
				mutex.Lock()
				if time.Since(start) > 100*time.Millisecond {
					late.Add(1)
				}
				mutex.Unlock()
			}
			select {}
		})
		return scenarios.Setup{
			Faults: "clock", Without: faults.KindsExcept("preempt"), With: []string{"preempt"},
			Workload: scenarios.Workload{Clients: 1, Client: func(c *scenarios.Client) {
				c.AwaitHeal()
				c.Never("two steps were late", late.Load() >= 2)
			}},
		}
	}))
	source := &twoPauses{}
	plan := faults.Plan{{Fault: faults.Preempt{Nodes: []sim.NodeID{1}, By: faults.Duration(2 * time.Second)}}}
	mustRun(t, s, runner.Config{Source: source, Plan: plan})
	result := mustRun(t, s, runner.Config{Record: true, Plan: plan, Choices: choice.Mode{Benign: true}, Overrides: source.chosen})
	explanation := explain.Run(result, triage.Neighbors(t.Context(), s, result)...)
	text := explanation.Needs.String() + "\n" + explanation.Story()
	const pause = `server pauses a goroutine for \S+ms in \S+ \(pointers_test.go:\d+\).*`
	for _, want := range []string{
		`this fault.*\n +F1  at 0s: ` + pause + `\n +at \S+ms: ` + pause, // the plan has only one entry
		pause + `\[needed fault F1\]\n.*` + pause + `\[needed fault F1\]`,
	} {
		if !regexp.MustCompile(want).MatchString(text) {
			t.Errorf("want %s in\n%s", want, text)
		}
	}
}

// twoPauses chooses a pause at two passes of the first call site.
type twoPauses struct{ chosen []choice.Override }

func (s *twoPauses) Choose(topic *choice.Topic, index, _ uint64) uint64 {
	if topic.Domain != "rare pause" || len(s.chosen) == 2 || len(s.chosen) == 1 && s.chosen[0].Subject != topic.Subject {
		return 0
	}
	s.chosen = append(s.chosen, choice.Override{Key: choice.Key{Domain: topic.Domain, Subject: topic.Subject, Index: index}, Value: 1})
	return 1
}

func TestStallLeadsWithTheHandlerOfARawConnection(t *testing.T) {
	report := stuckReport(t, scenarios.Setup{}, func(w *sim.World) {
		w.Machine("idle", func() { <-make(chan int) })
		w.Machine("silent", func() {
			listener, _ := net.Listen("tcp", ":7000")
			for {
				conn, _ := listener.Accept()
				go func() {
					defer conn.Close()
					<-make(chan int)
				}()
			}
		})
		w.Machine("asker", func() {
			time.Sleep(time.Second)
			conn, _ := net.Dial("tcp", "silent:7000")
			conn.Read(make([]byte, 1))
		})
	})
	if !regexp.MustCompile(`(?s)of silent:\n1 goroutine waits to receive.*of idle:`).MatchString(report) {
		t.Errorf("want the handler before the idle server:\n%s", report)
	}
}
