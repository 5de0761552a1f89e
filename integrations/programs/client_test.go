// Package programs tests the binaries of released servers, and of small servers on released libraries. The clients
// speak the protocols themselves, so that the test need not compile a client library for each.
package programs

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// The worlds draw all other faults: those of the network and of clocks, crashes, pauses and graceful stops.
var diskFaults = []string{"syncfailure", "diskfull", "bitrot", "unreadable", "misdirect"}

// timeout is how long a client waits for an operation.
const timeout = time.Second

// A client has a connection to one of several servers. It moves on to the next one after an error.
type client struct {
	*sim.Process
	servers []string
	port    string
	greet   func() error // begins a new connection; may be nil

	server string // of the connection
	conn   net.Conn
	in     *bufio.Reader
	dialed int
}

// do calls f with a connection, on the client's machine.
func (c *client) do(f func() error) (err error) {
	c.Run(func() {
		if err = c.connect(); err == nil {
			err = f()
		}
	})
	if err != nil {
		c.Log("%s: %v", c.server, err)
		c.hangUp()
		c.Sleep(timeout / 10)
	}
	return err
}

func (c *client) connect() (err error) {
	deadline := time.Now().Add(timeout)
	if c.conn != nil {
		return c.conn.SetDeadline(deadline)
	}
	c.dialed++
	c.server = c.servers[(int(c.ID())+c.dialed)%len(c.servers)]
	if c.conn, err = net.DialTimeout("tcp", net.JoinHostPort(c.server, c.port), timeout); err != nil {
		return err
	}
	c.in = bufio.NewReader(c.conn)
	if err := c.conn.SetDeadline(deadline); err != nil || c.greet == nil {
		return err
	}
	return c.greet()
}

func (c *client) hangUp() {
	if c.conn != nil {
		c.Run(func() { c.conn.Close() })
		c.conn = nil
	}
}

// request makes an HTTP request, and returns the body of the answer. Unlike an http.Client it never changes the
// connection, so the answer comes from the process that was greeted.
func (c *client) request(method, path, body string) ([]byte, error) {
	request, err := http.NewRequest(method, "http://"+c.server+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	if err := request.Write(c.conn); err != nil {
		return nil, err
	}
	response, err := http.ReadResponse(c.in, request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", response.Status, answer)
	}
	return answer, err
}

// sendAll sends messages during the faults, and after them until one succeeds. It records each in the history.
func sendAll(c *scenarios.Client, send func(message string) error) {
	sent := 0
	next := func() bool {
		sent++
		message := fmt.Sprintf("%d.%d", c.Number, sent)
		op := c.Invoke(message)
		if send(message) != nil {
			op.Unknown()
			return false
		}
		op.OK(nil)
		return true
	}
	c.Each(func(int) { next() })
	c.AwaitHeal()
	for !next() {
	}
}
