package quorum

import (
	"time"

	"seedbed.example/sim"
)

// ask asks all replicas again and again, until a quorum has answered.
func (c *Client) ask(question sim.Message) []sim.Message {
	answers := make(map[sim.NodeID]sim.Message)
	for {
		for _, replica := range c.Replicas {
			c.Process.Send(replica, question)
		}
		for until := c.Process.Elapsed() + 50*time.Millisecond; c.Process.Elapsed() < until; {
			from, m, err := c.Process.Receive(until - c.Process.Elapsed())
			if err != nil {
				break
			}
			if number(m) == c.question {
				answers[from] = m
			}
			if len(answers) > len(c.Replicas)/2 {
				var all []sim.Message
				for _, replica := range c.Replicas {
					if answers[replica] != nil {
						all = append(all, answers[replica])
					}
				}
				return all
			}
		}
	}
}

// number returns the number of the question that a message answers.
func number(m sim.Message) int {
	switch m := m.(type) {
	case value:
		return m.Question
	case stored:
		return m.Question
	default:
		return 0
	}
}
