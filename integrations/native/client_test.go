package native

import (
	"bufio"
	"errors"
	"io"
	"net"
	"strings"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A client sends the inline commands of Redis, on a machine or on the real kernel.
type client struct {
	address string
	timeout time.Duration
	conn    net.Conn // nil until the next command connects
	replies *bufio.Reader
}

// do returns the reply to a command, which is "" for nil.
func (c *client) do(command string) (reply string, err error) {
	if c.conn == nil {
		c.conn, err = net.DialTimeout("tcp", c.address, c.timeout)
		if err != nil {
			return "", err
		}
		c.replies = bufio.NewReader(c.conn)
	}
	c.conn.SetDeadline(time.Now().Add(c.timeout))
	_, err = io.WriteString(c.conn, command+"\r\n")
	if err == nil {
		reply, err = c.read()
	}
	if err != nil {
		c.conn.Close()
		c.conn = nil
	}
	return reply, err
}

func (c *client) read() (string, error) {
	line, err := c.replies.ReadString('\n')
	switch {
	case err != nil || line == "$-1\r\n":
		return "", err
	case line[0] == '-':
		return "", errors.New(line)
	case line[0] == '$': // no value has several lines
		line, err = c.replies.ReadString('\n')
	}
	return strings.TrimSpace(line), err
}

type store struct {
	*sim.Process
	client
}

func (s *store) Do(in history.Input) (out history.Output, err error) {
	s.Run(func() {
		if in.F == history.Write {
			_, err = s.do("SET " + in.Key + " " + in.Value)
			return
		}
		out.Value, err = s.do("GET " + in.Key)
		out.Found = out.Value != ""
	})
	return out, err
}

// linearizable returns the set-up of a world whose server is named kv.
func linearizable(w *sim.World) scenarios.Setup {
	connect := func(p *sim.Process) scenarios.Store {
		return &store{p, client{address: "kv:6379", timeout: 500 * time.Millisecond}}
	}
	return scenarios.Setup{
		Workload: scenarios.Workload{Store: connect, Keys: 2},
		Without:  []string{"baddisk"}, // neither SQLite nor Redis claims to survive one
		Check:    scenarios.Linearizable(w, "kv"),
	}
}
