//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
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
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// outcome returns the number of an error, or else the error.
func outcome(err error) error {
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		return errno
	}
	return err
}

func TestKernelOfAPausedProgramGoesOn(t *testing.T) {
	equal(t, run(t, time.Minute, func(w *sim.World) sim.NodeID {
		server := w.Machine("server", func() {
			listener, _ := net.Listen("tcp", ":1")
			c, _ := listener.Accept()
			io.Copy(c, c)
			c.Close()
		})
		w.At(time.Second, func() { w.Pause(server) })
		w.At(30*time.Second, func() { w.Resume(server) })
		return w.Machine("client", func() {
			time.Sleep(2 * time.Second)
			c, err := net.DialTimeout("tcp", "server:1", time.Second)
			fmt.Println("connected:", err)
			c.Write([]byte("hello"))
			c.(*net.TCPConn).CloseWrite()
			echo, err := io.ReadAll(c)
			fmt.Println(string(echo), err, sinceStart().Round(time.Second))
			idle()
		})
	}), "connected: <nil>", "hello <nil> 30s")
}

func TestKernelOutlivesAProgramThatFails(t *testing.T) {
	const size = 40_000
	ends := map[string]func(){
		"exit":   func() { os.Exit(1) },
		"signal": func() { syscall.Kill(os.Getpid(), syscall.SIGKILL) },
	}
	for name, end := range ends {
		t.Run(name, func(t *testing.T) {
			equal(t, run(t, 10*time.Second, func(w *sim.World) sim.NodeID {
				w.Network().SetLatency(network.Constant(10 * time.Millisecond))
				server := w.Machine("server", func() {
					listener, err := net.Listen("tcp", ":1")
					if err != nil {
						panic(err)
					}
					unread, _ := listener.Accept()
					unread.SetDeadline(time.Now().Add(2 * time.Second)) // which outlives the process
					c, _ := listener.Accept()
					go c.Read(make([]byte, 1))
					time.Sleep(time.Second)
					c.Write(make([]byte, size))
					end()
				})
				// The data must be sent again, at last by the kernel of the next process.
				w.At(time.Second, func() {
					cut := w.Network().Impose(network.Condition{From: []int{int(server)}, Cut: true})
					w.At(1700*time.Millisecond, func() { w.Network().Remove(cut) })
				})
				return w.Machine("client", func() {
					unread, _ := net.Dial("tcp", "server:1")
					unread.Write([]byte("hello"))
					c, _ := net.Dial("tcp", "server:1")
					data, err := io.ReadAll(c)
					fmt.Println(len(data), err)
					unread.Write([]byte("again"))
					_, err = unread.Read(make([]byte, 1))
					fmt.Println(outcome(err))
					_, err = net.Dial("tcp", "server:1")
					fmt.Println(err)
					idle()
				})
			}), fmt.Sprint(size, " <nil>"), "connection reset by peer", "<nil>")
		})
	}
}

func TestConnectionsAreRefusedUntilTheRestartOrACrash(t *testing.T) {
	equal(t, run(t, 10*time.Second, func(w *sim.World) sim.NodeID {
		server := w.Machine("server", func() { os.Exit(3) })
		w.At(200*time.Millisecond, func() {
			if w.Up(server) || fmt.Sprint(w.HaltReason(server)) != "exit status 3" {
				t.Errorf("up %v, halted by %v", w.Up(server), w.HaltReason(server))
			}
			w.Crash(server)
		})
		return w.Machine("client", func() {
			for range 2 {
				time.Sleep(150 * time.Millisecond)
				_, err := net.DialTimeout("tcp", "server:1", 2*time.Second)
				fmt.Println(errors.Is(err, syscall.ECONNREFUSED))
			}
			idle()
		})
	}), "true", "false")
}

func TestPageCacheOutlivesAProgramButNotACrash(t *testing.T) {
	for crash, want := range map[bool]string{false: "4", true: "0"} {
		equal(t, run(t, 600*time.Millisecond, func(w *sim.World) sim.NodeID {
			w.SetBaseDisk(storage.Conditions{Lose: choice.Always})
			id := w.Machine("a", func() {
				if data, _ := os.ReadFile("/file"); sinceStart() > 0 {
					fmt.Println(len(data))
					idle()
				}
				os.WriteFile("/file", []byte("data"), 0o600)
				os.Exit(1)
			})
			if crash {
				w.At(100*time.Millisecond, func() { w.Crash(id); w.Restart(id) })
			}
			return id
		}), "exit status 1", want)
	}
}

func TestStop(t *testing.T) {
	onTerm := func(f func()) func() {
		return func() {
			c := make(chan os.Signal, 1)
			signal.Notify(c, syscall.SIGTERM)
			<-c
			f()
		}
	}
	for name, test := range map[string]struct {
		main    func()
		restart time.Duration // the stop is at 1s, with 5s of grace
		want    []string
	}{
		"dies":          {idle, 4 * time.Second, []string{"signal: terminated", "starts at 4s"}},
		"fails":         {onTerm(func() { os.Exit(3) }), 4 * time.Second, []string{"exit status 3", "starts at 4s"}},
		"hangs":         {onTerm(idle), 9 * time.Second, []string{"signal: killed", "starts at 9s"}},
		"early restart": {onTerm(idle), 2 * time.Second, []string{"signal: killed", "starts at 6s"}},
		"drains": {drains, 3 * time.Second,
			[]string{"drains at 1s", "the program has ended", "exit status 0", "starts at 3s"}},
		"has ended": {func() {}, 2 * time.Second,
			[]string{"the program has ended", "exit status 0", "starts at 2s", "the program has ended"}},
	} {
		t.Run(name, func(t *testing.T) {
			equal(t, run(t, time.Minute, func(w *sim.World) sim.NodeID {
				id := w.Machine("a", func() {
					fmt.Println("starts at", sinceStart())
					test.main()
				})
				w.At(time.Second, func() { w.Stop(id, 5*time.Second) })
				w.At(test.restart, func() {
					if reason := w.HaltReason(id); reason != nil {
						t.Errorf("it has halted: %v", reason)
					}
					w.Restart(id)
				})
				return id
			}), append([]string{"starts at 0s"}, test.want...)...)
		})
	}
}

func TestReportsHaveTheLastOutput(t *testing.T) {
	const output = "Its last output:\n  first\n  unfinished"
	for name, test := range map[string]struct {
		end  func()
		line string // of the explanation
	}{
		"exit":   {func() { os.Exit(1) }, "exits: exit status 1"},
		"signal": {func() { syscall.Kill(os.Getpid(), syscall.SIGKILL) }, "exits: signal: killed"},
		"panic":  {func() { panic("broken") }, "server panicked: broken"},
	} {
		result, err := runner.Unwrap(scenarios.New("output", func(w *sim.World) scenarios.Setup {
			w.Machine("server", func() {
				fmt.Print("first\nunfinished")
				test.end()
			})
			w.Go("client", func(p *sim.Process) { p.Sleep(time.Hour) })
			return scenarios.Setup{Faults: "calm", Span: time.Second, Bound: 1100 * time.Millisecond}
		})).Run(t.Context(), runner.Config{Record: true})
		if err != nil {
			t.Fatal(err)
		}
		if found := result.Violations; len(found) != 1 || !strings.Contains(found[0].Message, output) {
			t.Errorf("%s: got %v, want a violation with the output", name, found)
		}
		contains(t, explain.Run(result).String(), "logs: first\n", "logs: unfinished\n", test.line)
	}
}
