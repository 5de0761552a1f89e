package tcp_test

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/realcode/tcp"
)

// A trace runs the commands of a file under testdata/traces, one a line, and shows all segments that two
// hosts send. The hosts are a and b, at 10.0.0.0 and 10.0.0.1; a segment takes 1 ms.
//
//	HOST listen PORT [BACKLOG]
//	HOST stop PORT        closes the listener
//	HOST dial CONN PORT [FROM]   connects to the other host, from port FROM or else 1000, 1001, ...
//	HOST accept CONN PORT
//	HOST reboot           loses its connections
//	CONN read | write N | shutdown | close | abort
//	CONN echo             from now on, sends back what it receives, at once
//	CONN keepalive IDLE INTERVAL COUNT
//	CONN timeout D        is TCP_USER_TIMEOUT
//	lose N                loses the next N segments
//	cut | heal            loses all segments, or none
//	delay D               the next segment takes so long
//	wait D
//	state                 lists the connections
type trace struct {
	*world
	output    strings.Builder
	listeners map[string]*tcp.Listener
	conns     map[string]*tcp.Conn
	port      int
	lose      int
	delay     time.Duration
}

func TestTraces(t *testing.T) {
	datadriven.Walk(t, "testdata/traces", func(t *testing.T, path string) {
		tr := &trace{world: newWorld(2), port: 1000, listeners: map[string]*tcp.Listener{}, conns: map[string]*tcp.Conn{}}
		tr.deliver = tr.show
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			tr.output.Reset()
			for line := range strings.Lines(d.Input) {
				if err := tr.command(strings.Fields(line)); err != nil {
					t.Fatalf("%s: %q: %v", d.Pos, line, err)
				}
				tr.hosts[0].stack.Flush()
				tr.hosts[1].stack.Flush()
			}
			return tr.output.String()
		})
	})
}

func (t *trace) printf(format string, args ...any) {
	fmt.Fprintf(&t.output, "%8v  %s\n", t.now, fmt.Sprintf(format, args...))
}

// show prints a segment and decides whether it arrives.
func (t *trace) show(from, to int, s *tcp.Segment) []time.Duration {
	if t.lose != 0 {
		t.lose--
		t.printf("%v (lost)", s)
		return nil
	}
	if t.delay > 0 {
		t.printf("%v (late)", s)
		d := t.delay
		t.delay = 0
		return []time.Duration{d}
	}
	t.printf("%v", s)
	return []time.Duration{time.Millisecond}
}

func (t *trace) command(words []string) error {
	number := func(i int) int {
		n, _ := strconv.Atoi(words[i])
		return n
	}
	duration := func(i int) time.Duration {
		d, _ := time.ParseDuration(words[i])
		return d
	}
	switch words[0] {
	case "lose":
		t.lose = number(1)
	case "cut":
		t.lose = -1
	case "heal":
		t.lose = 0
	case "delay":
		t.delay = duration(1)
	case "wait":
		t.run(t.now + duration(1))
	case "state":
		fmt.Fprintf(&t.output, "a:\n%vb:\n%v", t.hosts[0].stack, t.hosts[1].stack)
	case "a", "b":
		return t.host(words, int(words[0][0]-'a'), number)
	default:
		c := t.conns[words[0]]
		if c == nil {
			return fmt.Errorf("there is no connection %s", words[0])
		}
		switch words[1] {
		case "keepalive":
			c.KeepAlive(duration(2), duration(3), number(4))
		case "timeout":
			c.SetUserTimeout(duration(2))
		case "write":
			n, err := c.Write(make([]byte, number(2)))
			t.printf("%s wrote %d bytes, error %v", words[0], n, err)
		case "read":
			n, err := c.Read(make([]byte, 1<<20))
			if err == io.EOF {
				t.printf("%s read the end", words[0])
			} else {
				t.printf("%s read %d bytes, error %v", words[0], n, err)
			}
		case "echo":
			c.Changed = func() {
				p := make([]byte, 1000)
				n, _ := c.Read(p)
				c.Write(p[:n])
			}
		case "shutdown":
			c.CloseWrite()
		case "close":
			c.Close()
		case "abort":
			c.Abort()
		default:
			return fmt.Errorf("unknown command")
		}
	}
	return nil
}

func (t *trace) host(words []string, n int, number func(int) int) error {
	h := t.hosts[n]
	switch words[1] {
	case "listen":
		backlog := 10
		if len(words) > 3 {
			backlog = number(3)
		}
		t.listeners[words[0]+words[2]] = h.stack.Listen(address(n, number(2)), backlog)
	case "stop":
		t.listeners[words[0]+words[2]].Close()
	case "dial":
		port := t.port
		if len(words) > 4 {
			port = number(4)
		} else {
			t.port++
		}
		c := h.stack.Dial(address(n, port), address(1-n, number(3)))
		if c == nil {
			return fmt.Errorf("there is such a connection already")
		}
		t.conns[words[2]] = c
	case "accept":
		c := t.listeners[words[0]+words[3]].Accept()
		if c == nil {
			return fmt.Errorf("there is nothing to accept")
		}
		t.conns[words[2]] = c
	case "reboot":
		h.boot()
	default:
		return fmt.Errorf("unknown command")
	}
	return nil
}
