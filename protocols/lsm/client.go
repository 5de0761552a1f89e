package lsm

import (
	"errors"
	"time"

	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// ErrNotConnected means that the request was not sent.
var ErrNotConnected = errors.New("the server does not answer: nothing was sent")

// A Client is a process's connection to a [Server].
type Client struct {
	Timeout time.Duration // for each answer; default 1 s

	process     *sim.Process
	server      sim.NodeID
	incarnation uint64 // of the server; 0 if the client is not connected
	number      uint64 // of the last request
}

// NewClient returns a client.
func NewClient(p *sim.Process, server sim.NodeID) *Client {
	return &Client{Timeout: time.Second, process: p, server: server}
}

// Requests returns how many requests the client has sent. They are numbered from 1.
func (c *Client) Requests() uint64 { return c.number }

// Do carries out a [history.Read], [history.Write] or [history.Delete]. The error [rpc.ErrUnknown] means that no
// answer arrived in time, or that the server has restarted. A write may have taken effect, or may do so later.
func (c *Client) Do(in history.Input) (history.Output, error) {
	answer, err := c.ask(&Request{Input: in})
	if err != nil {
		return history.Output{}, err
	}
	return answer.(*Answer).Output, nil
}

// Scan returns all rows at one moment. It asks for some of them at a time.
func (c *Client) Scan(limit int) (rows []Row, err error) {
	for page := (&Page{}); !page.Last; {
		from := ""
		if len(rows) > 0 {
			from = rows[len(rows)-1].Key + "\x00"
		}
		if page, err = c.page(&Scan{From: from, Limit: limit, Snapshot: page.Snapshot}); err != nil {
			return nil, err
		}
		rows = append(rows, page.Rows...)
	}
	return rows, nil
}

// Range returns the first rows whose keys are not before from, at most limit.
func (c *Client) Range(from string, limit int) ([]Row, error) {
	page, err := c.page(&Scan{From: from, Limit: limit, Single: true})
	if err != nil {
		return nil, err
	}
	return page.Rows, nil
}

func (c *Client) page(m *Scan) (*Page, error) {
	answer, err := c.ask(&Request{Scan: m})
	if err != nil {
		return nil, err
	}
	return answer.(*Page), nil
}

func (c *Client) ask(m *Request) (answer sim.Message, err error) {
	if c.incarnation == 0 {
		answer, err := c.process.Call(c.server, &Connect{}, c.Timeout)
		if err != nil {
			return nil, ErrNotConnected
		}
		c.incarnation = answer.(*Connected).Incarnation
	}
	c.number++
	m.Incarnation, m.Number = c.incarnation, c.number
	answer, err = c.process.Call(c.server, m, c.Timeout)
	if _, closed := answer.(*Closed); closed || err != nil {
		c.incarnation = 0
		return nil, rpc.ErrUnknown
	}
	return answer, nil
}
