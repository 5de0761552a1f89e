package quorum

import "seedbed.example/sim"

// A version orders values.
type version struct{ Number int }

func (v version) before(w version) bool { return v.Number < w.Number }

// Messages between clients and replicas. Question is a client's number for a question and its answers.
type (
	get   struct{ Question int }
	value struct {
		Question int
		Version  version
		Text     string
	}
	put struct {
		Question int
		Version  version
		Text     string
	}
	stored struct{ Question int }
)

// A Replica keeps a value.
type Replica struct {
	env     sim.Env
	version version
	text    string
}

// Start is called when the replica starts.
func (r *Replica) Start(env sim.Env) { r.env = env }

// Receive is called for each message.
func (r *Replica) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case get:
		r.env.Send(from, value{m.Question, r.version, r.text})
	case put:
		r.version, r.text = m.Version, m.Text
		r.env.Send(from, stored{m.Question})
	}
}

// A Client reads and writes the value.
type Client struct {
	Process  *sim.Process
	Replicas []sim.NodeID
	question int
}

// Read returns the value.
func (c *Client) Read() string {
	return c.newest().Text
}

// Write changes the value.
func (c *Client) Write(text string) {
	c.store(version{c.newest().Version.Number + 1}, text)
}

// newest returns the newest value of a quorum.
func (c *Client) newest() (newest value) {
	c.question++
	for _, answer := range c.ask(get{c.question}) {
		if v := answer.(value); newest.Version.before(v.Version) {
			newest = v
		}
	}
	return newest
}

// store returns when a quorum has the value, or a later one.
func (c *Client) store(v version, text string) {
	c.question++
	c.ask(put{c.question, v, text})
}
