package paxos

import (
	"encoding/json"
	"time"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// ask sends a request to all acceptors and returns the first answers, from a majority of them. It returns nil if there are not so many
// within 50 ms.
func (p *Proposer) ask(request sim.Message) []sim.Message {
	for _, acceptor := range p.Acceptors {
		p.Process.Send(acceptor, request)
	}
	answers := make(map[sim.NodeID]sim.Message)
	for until := p.Process.Elapsed() + 50*time.Millisecond; p.Process.Elapsed() < until; {
		from, m, err := p.Process.Receive(until - p.Process.Elapsed())
		if err == nil && isAnswer(m, request) {
			answers[from] = m
		}
		if len(answers) > len(p.Acceptors)/2 {
			var all []sim.Message
			for _, acceptor := range p.Acceptors {
				if answers[acceptor] != nil {
					all = append(all, answers[acceptor])
				}
			}
			return all
		}
	}
	return nil
}

// isAnswer reports whether m is an answer to this request, and not to an earlier one.
func isAnswer(m, request sim.Message) bool {
	switch m := m.(type) {
	case promise:
		return request == prepare{m.Ballot}
	case accepted:
		r, ok := request.(accept)
		return ok && r.Proposal.Ballot == m.Ballot
	default:
		return false
	}
}

// load reads what an acceptor has saved, if anything.
func load(env sim.Env, state any) {
	file, err := env.Disk().Open("state")
	if err != nil {
		return // nothing was saved yet
	}
	text, err := storage.ReadAll(file)
	if err == nil {
		err = json.Unmarshal(text, state)
	}
	if err != nil {
		env.Halt(err)
	}
}

// save stores the state of an acceptor on its disk. It returns when the state is safe there, even if the acceptor crashes.
func save(env sim.Env, state any) {
	text, err := json.Marshal(state)
	if err == nil {
		_, err = storage.ReplaceFile(env.Disk(), "state", text)
	}
	if err != nil {
		env.Halt(err)
	}
}
