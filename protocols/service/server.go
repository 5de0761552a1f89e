package service

import (
	"cmp"
	"fmt"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Options configure a [Server].
type Options struct {
	Workers int             // how many requests it handles at the same time; default 1
	Queue   int             // how many more may wait for a worker; the server refuses others
	Work    network.Latency // how long a worker computes for a request

	// MaxWait sheds load: a request that has waited longer is refused, so that others are still answered
	// in time. 0 is no limit.
	MaxWait time.Duration

	// Calls returns the callers for the services that each request needs, one after another. The
	// worker waits for them. If one fails, the request fails.
	Calls func(env sim.Env, c *Client) []Caller

	Scaling Scaling // default none

	Rules *Rules // default [Correct]

	// Began is called when a worker begins to work on a request, for statistics and invariants. It may be nil.
	Began func(r *Request)
}

// A Server handles requests with a fixed number of workers.
type Server struct {
	options Options
	env     sim.Env
	client  *Client
	calls   []Caller
	random  *choice.Stream
	busy    int // workers
	queue   []task
	counts  Counts

	// For the picture of the cluster.
	last   Status // of the last request that has ended
	failed uint64 // requests whose calls have failed
	late   uint64 // requests that were answered or abandoned when nobody waited for them any more
}

// A task is a request that a server has received.
type task struct {
	from     sim.NodeID
	request  *Request
	arrived  time.Duration
	deadline time.Duration // on the server's clock
}

// Counts are statistics of a server since its start.
type Counts struct {
	Received uint64
	Refused  uint64
	Done     uint64
	Waiting  int // in the queue now
	Workers  int // all of them
}

// NewServer returns a server.
func NewServer(o Options) *Server {
	o.Workers = max(o.Workers, 1)
	o.Rules = cmp.Or(o.Rules, Correct())
	return &Server{options: o}
}

// Start implements [sim.Node].
func (s *Server) Start(env sim.Env) {
	narrate.Attach(env, s.sketch)
	s.env, s.client, s.random = env, newClient(env), env.Rand("work")
	if s.options.Calls != nil {
		s.calls = s.options.Calls(env, s.client)
	}
	if s.options.Scaling.Every > 0 {
		s.scale()
	}
}

// Counts returns the statistics.
func (s *Server) Counts() Counts {
	c := s.counts
	c.Waiting, c.Workers = len(s.queue), s.options.Workers
	return c
}

// Resize changes the number of workers. Those that are busy finish their requests.
func (s *Server) Resize(workers int) {
	s.options.Workers = max(workers, 1)
	s.next()
}

// Receive implements [sim.Node].
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Answer:
		s.client.Receive(m)
	case *Request:
		s.counts.Received++
		now := s.env.Elapsed()
		t := task{from, m, now, now + m.Wait}
		switch {
		case s.busy < s.options.Workers:
			s.begin(t)
		case len(s.queue) < s.options.Queue:
			s.queue = append(s.queue, t)
		default:
			s.refuse(t)
		}
	}
}

func (s *Server) refuse(t task) {
	s.counts.Refused++
	s.env.Send(t.from, &Answer{ID: t.request.ID, Status: Refused})
}

// begin gives a request to a free worker.
func (s *Server) begin(t task) {
	s.busy++
	if s.options.Began != nil {
		s.options.Began(t.request)
	}
	s.env.After(s.options.Work.Draw(s.random), func() { s.call(t, 0) })
}

// call makes the calls from number n on, and then ends the request.
func (s *Server) call(t task, n int) {
	if n == len(s.calls) {
		s.end(t, OK)
		return
	}
	deadline := s.options.Rules.Deadline(t.deadline, s.env.Elapsed())
	s.calls[n](Call{Trace: t.request.Trace, Key: t.request.Key, Deadline: deadline}, func(status Status) {
		if status != OK {
			s.end(t, status)
			return
		}
		s.call(t, n+1)
	})
}

// end answers a request, and gives the worker the next one.
func (s *Server) end(t task, status Status) {
	s.counts.Done++
	s.record(t, status)
	s.env.Send(t.from, &Answer{ID: t.request.ID, Status: status})
	s.busy--
	s.next()
}

// next gives free workers the next requests.
func (s *Server) next() {
	for now := s.env.Elapsed(); len(s.queue) > 0 && s.busy < s.options.Workers; {
		next := s.queue[0]
		s.queue = s.queue[1:]
		switch {
		case s.options.Rules.Abandon && now >= next.deadline: // nobody waits for it any more
			s.late++
		case s.options.MaxWait > 0 && now-next.arrived > s.options.MaxWait:
			s.refuse(next)
		default:
			s.begin(next)
		}
	}
}

// Status returns a one-line summary of the server's state.
func (s *Server) Status() string {
	return fmt.Sprintf("%d requests wait, %d of %d workers busy, %d refused", len(s.queue), s.busy, s.options.Workers, s.counts.Refused)
}
