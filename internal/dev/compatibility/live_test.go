//go:build long || slow

package compatibility_test

import (
	"bytes"
	"context"
	"log/slog"
	"net"
	"testing"

	"seedbed.example/examples/register"
	"seedbed.example/protocols/raft"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/sim/live"
)

// serve runs a node on a copy of a directory. The context ends when the node does.
func serve(t *testing.T, dir string, node sim.Node, receives sim.Message) (ctx context.Context, address string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	options := live.Options{
		ID: 1, Listener: listener, Dir: copyOf(t, dir), Receives: []sim.Message{receives},
		Log: slog.New(slog.DiscardHandler),
	}
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		defer stop()
		if err := live.Run(t.Context(), node, options); err != nil {
			t.Error(err)
		}
	}()
	t.Cleanup(func() { <-ctx.Done() })
	return ctx, listener.Addr().String()
}

func serveRegister(t *testing.T, dir string) {
	ctx, address := serve(t, dir, &register.Register{}, history.Input{})
	out, err := live.Call[history.Output](ctx, address, 100, history.Input{F: history.Read})
	if err != nil || out.Value != "hello" {
		t.Errorf(`got %q, %v; want "hello"`, out.Value, err)
	}
}

// A text is a state machine that appends its commands.
type text []byte

func (s *text) Apply(command []byte) []byte { *s = append(*s, command...); return nil }
func (s *text) Query([]byte) []byte         { return bytes.Clone(*s) }
func (s *text) Snapshot() []byte            { return bytes.Clone(*s) }
func (s *text) Restore(state []byte) error  { *s = bytes.Clone(state); return nil }

// Three commands are in the snapshot, and three in the write-ahead log.
func serveRaft(t *testing.T, dir string) {
	node := raft.New(raft.Options{Voters: []sim.NodeID{1}, Machine: func() raft.StateMachine { return new(text) }})
	ctx, address := serve(t, dir, node, &raft.Read{})
	for {
		reply, err := live.Call[*raft.Reply](ctx, address, 100, &raft.Read{})
		if err != nil {
			t.Fatal(err)
		}
		if reply.Status == raft.OK { // it has elected itself
			if string(reply.Result) != "abcdef" {
				t.Errorf(`got %q, want "abcdef"`, reply.Result)
			}
			return
		}
	}
}
