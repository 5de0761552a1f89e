package tcp_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/realcode/tcp"
)

// A program is one end of a connection. It writes all its data, reads all that comes, and closes.
type program struct {
	conn     *tcp.Conn
	data     []byte // to write
	written  int
	shut     bool
	received []byte
	eof      bool
	closed   bool
	err      error
	pause    func() bool // whether the program does nothing this time
}

func (p *program) attach(c *tcp.Conn) {
	p.conn = c
	c.Changed = p.step
	p.step()
}

// step does what can be done without waiting.
func (p *program) step() {
	if p.closed || p.conn.Connecting() || p.pause != nil && p.pause() {
		return
	}
	buffer := make([]byte, 50_000)
	for p.err == nil && !p.eof {
		n, err := p.conn.Read(buffer)
		p.received = append(p.received, buffer[:n]...)
		if err == io.EOF {
			p.eof = true
		} else if err != nil {
			p.err = err
		}
		if n == 0 {
			break
		}
	}
	for p.err == nil && p.written < len(p.data) {
		end := min(len(p.data), p.written+1+len(p.data)/7)
		n, err := p.conn.Write(p.data[p.written:end])
		p.written += n
		p.err = err
		if n == 0 {
			break
		}
	}
	if p.err == nil && p.written == len(p.data) && !p.shut {
		p.shut = true
		p.conn.CloseWrite()
	}
	if p.err != nil || p.eof && p.shut {
		p.closed = true
		p.conn.Close()
	}
}

// check reports whether the program has received data, or a part of it from the beginning on.
func (p *program) check(data []byte, all bool) error {
	if !bytes.HasPrefix(data, p.received) {
		return errors.New("received what was not sent")
	}
	if all && (len(p.received) != len(data) || !p.eof || p.err != nil || !p.closed) {
		return fmt.Errorf("received %d of %d bytes, end %v, error %v", len(p.received), len(data), p.eof, p.err)
	}
	return nil
}

// A weather is what the network does for some time.
type weather struct {
	length               time.Duration
	loss, duplicate, cut float64 // cut is for one direction
	delay                time.Duration
}

func drawWeather(t *rapid.T) weather {
	rate := rapid.SampledFrom([]float64{0, 0, 0.02, 0.3})
	return weather{
		length:    time.Duration(rapid.IntRange(1, 5000).Draw(t, "length")) * time.Millisecond,
		loss:      rate.Draw(t, "loss"),
		duplicate: rate.Draw(t, "duplicate"),
		cut:       rapid.SampledFrom([]float64{0, 0, 0, 1}).Draw(t, "cut"),
		delay:     time.Duration(rapid.SampledFrom([]int{0, 1, 10, 300}).Draw(t, "delay")) * time.Millisecond,
	}
}

// blow lets the network deliver segments as in w.
func (w weather) blow(world *world, random *rand.Rand) {
	world.deliver = func(from, to int, s *tcp.Segment) (delays []time.Duration) {
		if random.Float64() < w.loss || from == 0 && random.Float64() < w.cut {
			return nil
		}
		delays = append(delays, time.Microsecond+time.Duration(random.Int64N(int64(w.delay)+1)))
		if random.Float64() < w.duplicate {
			delays = append(delays, time.Duration(random.Int64N(int64(5*time.Second))))
		}
		return delays
	}
}

// forgotten is long enough for each connection to end after its last segment.
const forgotten = 20 * time.Minute

// What arrives is a prefix of what was sent, all of it arrives when the network gets well, and no
// connection is left.
func TestStreams(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld(2)
		random := rand.New(rand.NewPCG(1, rapid.Uint64().Draw(t, "seed")))
		listener := w.hosts[1].stack.Listen(address(1, 80), rapid.IntRange(0, 5).Draw(t, "backlog"))
		servers := make(map[string]*program)
		var clients []*program
		listener.Changed = func() {
			for c := listener.Accept(); c != nil; c = listener.Accept() {
				servers[c.Remote().String()].attach(c)
			}
		}
		size := rapid.SampledFrom([]int{0, 1, 100, 70_000, 600_000})
		drawProgram := func(name string) *program {
			p := &program{data: make([]byte, size.Draw(t, name))}
			for i := range p.data {
				p.data[i] = byte(random.Uint32())
			}
			return p
		}
		for i := range rapid.IntRange(1, 3).Draw(t, "connections") {
			from := address(0, 1000+i)
			servers[from.String()] = drawProgram("server")
			client := drawProgram("client")
			clients = append(clients, client)
			client.attach(w.hosts[0].stack.Dial(from, address(1, 80)))
		}
		// changeOptions changes them at any moment, also while data is on its way.
		changeOptions := func() {
			buffer := rapid.SampledFrom([]int{0, 2304, 50_000, 1 << 20})
			for i, client := range clients {
				for _, p := range []*program{client, servers[address(0, 1000+i).String()]} {
					if p.conn != nil && rapid.Bool().Draw(t, "options") {
						p.conn.SetOptions(tcp.Options{
							ReceiveBuffer: buffer.Draw(t, "receive"), SendBuffer: buffer.Draw(t, "send"),
							Nagle: rapid.Bool().Draw(t, "nagle"), Cork: rapid.Bool().Draw(t, "cork"),
						})
						p.step()
					}
				}
			}
			w.hosts[0].stack.Flush()
			w.hosts[1].stack.Flush()
		}
		check := func(all bool) {
			t.Helper()
			for i, client := range clients {
				server := servers[address(0, 1000+i).String()]
				if err := errors.Join(client.check(server.data, all), server.check(client.data, all)); err != nil {
					t.Fatalf("connection %d at %v: %v\n%v%v", i, w.now, err, w.hosts[0].stack, w.hosts[1].stack)
				}
			}
		}
		for range rapid.IntRange(0, 4).Draw(t, "changes") {
			phase := drawWeather(t)
			phase.blow(w, random)
			changeOptions()
			w.run(w.now + phase.length)
			check(false)
		}
		weather{}.blow(w, random)
		w.run(w.now + forgotten)
		check(true)
		if left := w.hosts[0].stack.String() + w.hosts[1].stack.String(); left != "" {
			t.Fatalf("connections are left:\n%s", left)
		}
		if len(w.events) > 0 {
			t.Fatalf("%d events are left", len(w.events))
		}
	})
}

// After a restart of one end, the other one gets an error, unless it had all data before. Nobody
// receives what was sent to an earlier boot.
func TestRestarts(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld(2)
		random := rand.New(rand.NewPCG(1, rapid.Uint64().Draw(t, "seed")))
		drawWeather(t).blow(w, random)
		data := func(life int) []byte { return bytes.Repeat([]byte{byte(life)}, 200_000) }
		var all []*program
		server := func() {
			h := w.hosts[1]
			l := h.stack.Listen(address(1, 80), 10)
			l.Changed = func() {
				for c := l.Accept(); c != nil; c = l.Accept() {
					p := &program{data: data(h.life)}
					all = append(all, p)
					p.attach(c)
				}
			}
		}
		dial := func() {
			h := w.hosts[0]
			c := h.stack.Dial(address(0, 1000), address(1, 80))
			if c == nil {
				return // there is still the last one
			}
			c.KeepAlive(15*time.Second, 15*time.Second, 9)
			p := &program{data: data(h.life)}
			all = append(all, p)
			p.attach(c)
		}
		server()
		for range rapid.IntRange(1, 5).Draw(t, "restarts") {
			dial()
			w.run(w.now + time.Duration(rapid.IntRange(0, 3000).Draw(t, "life"))*time.Millisecond)
			restarted := rapid.IntRange(1, 3).Draw(t, "restarted") // the client, the server or both
			if restarted != 2 {
				w.hosts[0].boot()
			}
			if restarted != 1 {
				w.hosts[1].boot()
				server()
			}
		}
		weather{}.blow(w, random)
		w.run(w.now + forgotten)
		dial()
		w.run(w.now + forgotten)
		for i, p := range all {
			for j := 1; j < len(p.received); j++ {
				if p.received[j] != p.received[0] {
					t.Fatalf("program %d received data of two lives", i)
				}
			}
		}
		if last := all[len(all)-1]; len(last.received) != 200_000 || last.err != nil {
			t.Fatalf("received %d bytes on a good network, error %v", len(last.received), last.err)
		}
	})
}
