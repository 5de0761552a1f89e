package learner

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

type (
	Ask       struct{ Term int }
	Vote      struct{ Term int }
	Heartbeat struct{ Term int }
)

// A Voter elects leaders after random timeouts. Its bug is that it keeps its term only in memory, so it votes in the
// same term again after a crash.
type Voter struct {
	env     sim.Env
	timeout sim.Timer
	voters  int
	elected func(term int)

	term   int          // the latest one in which it has voted or heard of a leader
	votes  []sim.NodeID // for itself in that term; nil unless it is a candidate
	leader bool
}

func (v *Voter) Start(env sim.Env) {
	v.env = env
	v.timeout = env.NewTimer(v.wake)
	v.wait()
}

func (v *Voter) wait() {
	v.timeout.Reset(v.env.Rand("election timeout").Between(150*time.Millisecond, 300*time.Millisecond))
}

func (v *Voter) broadcast(m sim.Message) {
	for id := sim.NodeID(1); int(id) <= v.voters; id++ {
		if id != v.env.ID() {
			v.env.Send(id, m)
		}
	}
}

func (v *Voter) wake() {
	if v.leader {
		if !v.env.Buggify("skip a heartbeat") {
			v.broadcast(Heartbeat{v.term})
		}
		v.timeout.Reset(100 * time.Millisecond)
		return
	}
	v.term++
	v.votes = []sim.NodeID{v.env.ID()}
	v.broadcast(Ask{v.term})
	v.wait()
}

func (v *Voter) follow(term int) {
	v.term = term
	v.votes, v.leader = nil, false
	v.wait()
}

func (v *Voter) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case Ask:
		if m.Term > v.term {
			v.follow(m.Term)
			v.env.Send(from, Vote(m))
			v.env.Point("voted")
		}
	case Heartbeat:
		if m.Term >= v.term {
			v.follow(m.Term)
		}
	case Vote:
		if m.Term == v.term && v.votes != nil {
			v.count(from)
		}
	}
}

func (v *Voter) count(from sim.NodeID) {
	if slices.Contains(v.votes, from) {
		return
	}
	v.votes = append(v.votes, from)
	if len(v.votes) > v.voters/2 {
		v.votes, v.leader = nil, true
		v.elected(v.term)
		v.wake()
	}
}

// election has the default profile, and declares neither its point nor its alternative.
func election(voters int) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		hasLeader := make(map[int]bool)
		elected := func(term int) {
			w.Always("a term has one leader", !hasLeader[term])
			hasLeader[term] = true
		}
		for i := range voters {
			w.AddNode(fmt.Sprint("voter", i+1), func() sim.Node { return &Voter{voters: voters, elected: elected} })
		}
		return scenarios.Setup{Span: 2 * time.Second}
	}
}

// declaredElection names its profile, and all that faults may refer to.
func declaredElection(w *sim.World) scenarios.Setup {
	setup := election(3)(w)
	setup.Faults = "chaos"
	setup.Kinds = []string{"Ask", "Vote", "Heartbeat"}
	setup.Points = []string{"voted"}
	setup.Alternatives = []string{"skip a heartbeat"}
	return setup
}
