package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/sim/live"
)

// The test binary is also the server: the test starts it with this variable.
const serve = "LIVE_TEST_SERVE"

func TestMain(m *testing.M) {
	if os.Getenv(serve) != "" {
		main()
		return
	}
	m.Run()
}

// start starts the server and returns its address.
func start(ctx context.Context, t *testing.T, dir string) (*exec.Cmd, string) {
	server := exec.CommandContext(ctx, os.Args[0], "127.0.0.1:0", dir)
	server.Env = append(os.Environ(), serve+"=1")
	server.Stderr = os.Stderr
	stdout, err := server.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	line, err := bufio.NewReader(stdout).ReadString('\n')
	address, ok := strings.CutPrefix(strings.TrimSpace(line), "listening on ")
	if !ok {
		t.Fatalf("the server printed %q, %v: want its address", line, err)
	}
	return server, address
}

// Clients read and write until the server is killed, again and again. Each time it must still have
// what it has acknowledged.
func TestKilledServerKeepsAcknowledgedWrites(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute) // in case that the server hangs
	defer cancel()
	r, dir := recorder{start: time.Now()}, t.TempDir()
	for range 5 {
		server, address := start(ctx, t, dir)
		if answers := r.useUntilKilled(ctx, server, address); answers < 100 {
			t.Errorf("the server answered %d times, want at least 100", answers)
		}
		if err := server.Wait(); err == nil || err.Error() != "signal: killed" {
			t.Errorf("the server ended with %v before it was killed", err)
		}
	}
	server, address := start(ctx, t, dir)
	if !r.do(ctx, 0, address, history.Input{F: history.Read}) {
		t.Error("the last server has not answered")
	}
	server.Process.Signal(os.Interrupt)
	if err := server.Wait(); err != nil {
		t.Errorf("the server ended with %v after an interrupt", err)
	}
	model, _ := models.Find("register")
	for _, violation := range checkers.Linearizable(ctx, &r.history, model, 0).Violations() {
		t.Error(violation.Message)
	}
}

// useUntilKilled lets four clients use the server. It kills the server after 100 answers, and
// returns how many there were.
func (r *recorder) useUntilKilled(ctx context.Context, server *exec.Cmd, address string) int32 {
	var answers atomic.Int32
	var clients sync.WaitGroup
	for client := range 4 {
		clients.Go(func() {
			in := history.Input{F: history.Read}
			for r.do(ctx, client, address, in) {
				answer := answers.Add(1)
				if answer == 100 {
					server.Process.Kill()
				}
				in = history.Input{F: history.Read}
				if answer%2 == 0 {
					in = history.Input{F: history.Write, Value: fmt.Sprintf("%s/%d", address, answer)}
				}
			}
		})
	}
	clients.Wait()
	return answers.Load()
}

// A recorder records operations that run at the same time.
type recorder struct {
	mu      sync.Mutex
	start   time.Time
	history history.History
}

// do sends a request, and reports whether it was answered.
func (r *recorder) do(ctx context.Context, client int, address string, in history.Input) bool {
	r.mu.Lock()
	id := r.history.Invoke(client, time.Since(r.start), in)
	r.mu.Unlock()
	out, err := live.Call[history.Output](ctx, address, sim.NodeID(100+client), in)
	r.mu.Lock()
	defer r.mu.Unlock()
	if err != nil {
		r.history.Return(id, time.Since(r.start), history.Unknown, nil)
		return false
	}
	r.history.Return(id, time.Since(r.start), history.OK, out)
	return true
}
