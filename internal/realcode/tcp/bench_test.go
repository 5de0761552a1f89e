package tcp_test

import (
	"testing"
	"time"

	"seedbed.example/internal/realcode/tcp"
)

// A wire joins two stacks without a network: what one sends, the other receives next.
type wire struct {
	stacks  [2]*tcp.Stack
	packets []*tcp.Segment
	now     time.Duration
}

type wireEnd struct{ *wire }

func (w wireEnd) Send(s *tcp.Segment)       { w.packets = append(w.packets, s) }
func (w wireEnd) Elapsed() time.Duration    { return w.now }
func (w wireEnd) KeepsConnections() bool    { return false }
func (w wireEnd) NewTimer(func()) tcp.Timer { return stopped{} }

type stopped struct{}

func (stopped) Reset(time.Duration) {}
func (stopped) Stop()               {}

// connect returns both ends of a connection.
func connect(w *wire) (client, server *tcp.Conn) {
	w.stacks = [2]*tcp.Stack{tcp.New(wireEnd{w}, 1), tcp.New(wireEnd{w}, 2)}
	l := w.stacks[1].Listen(address(1, 80), 1)
	client = w.stacks[0].Dial(address(0, 1000), address(1, 80))
	w.settle()
	return client, l.Accept()
}

// settle delivers until nothing is under way.
func (w *wire) settle() {
	for len(w.packets) > 0 {
		for i := 0; i < len(w.packets); i++ {
			s := w.packets[i]
			w.stacks[s.To.Addr().As4()[3]].Receive(s)
		}
		w.packets = w.packets[:0]
		w.stacks[0].Flush()
		w.stacks[1].Flush()
	}
}

// BenchmarkMessage measures a message of 100 bytes with its acknowledgment.
func BenchmarkMessage(b *testing.B) {
	w := new(wire)
	client, server := connect(w)
	message, buffer := make([]byte, 100), make([]byte, 1000)
	b.ReportAllocs()
	for b.Loop() {
		client.Write(message)
		w.settle()
		if n, _ := server.Read(buffer); n != 100 {
			b.Fatal(n)
		}
	}
}

// BenchmarkRequest measures a request of 100 bytes and its answer.
func BenchmarkRequest(b *testing.B) {
	w := new(wire)
	client, server := connect(w)
	message, buffer := make([]byte, 100), make([]byte, 1000)
	server.Changed = func() {
		server.Read(buffer)
		server.Write(message)
	}
	b.ReportAllocs()
	for b.Loop() {
		client.Write(message)
		w.settle()
		if n, _ := client.Read(buffer); n != 100 {
			b.Fatal(n)
		}
	}
}

// BenchmarkBulk measures sending 1 MB.
func BenchmarkBulk(b *testing.B) {
	w := new(wire)
	client, server := connect(w)
	data, buffer := make([]byte, 1<<17), make([]byte, 1<<17)
	b.SetBytes(1 << 20)
	b.ReportAllocs()
	for b.Loop() {
		for range 8 {
			client.Write(data)
			w.settle()
			server.Read(buffer)
			w.stacks[1].Flush()
			w.settle()
		}
	}
}

// BenchmarkConnect measures connecting and closing.
func BenchmarkConnect(b *testing.B) {
	w := new(wire)
	connect(w)
	l := w.stacks[1].Listen(address(1, 81), 1)
	port := 0
	b.ReportAllocs()
	for b.Loop() {
		port++
		w.now += time.Minute
		client := w.stacks[0].Dial(address(0, port), address(1, 81))
		w.settle()
		accepted := l.Accept()
		client.Close()
		w.settle()
		accepted.Close()
		w.settle()
	}
}
