package learner

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
	"seedbed.example/storage"
)

type (
	Ask       struct{ Term int }
	Vote      struct{ Term int }
	Heartbeat struct{ Term int }
)

// A Voter elects leaders after random timeouts. Its bug is that it keeps its term only in memory, so it votes in the
// same term again after a crash. FIXED=1 corrects that.
type Voter struct {
	env     sim.Env
	timeout sim.Timer
	elected func(term int)

	term   int          // the latest one in which it has voted or heard of a leader
	votes  []sim.NodeID // for itself in that term; nil unless it is a candidate
	leader bool
}

const voters = 3

func (v *Voter) Start(env sim.Env) {
	v.env = env
	v.timeout = env.NewTimer(v.wake)
	v.check(env.Disk().SyncDir())
	if file, err := env.Disk().Open("term"); err == nil {
		text, err := storage.ReadAll(file)
		v.check(err)
		v.term, err = strconv.Atoi(string(text))
		v.check(err)
	}
	v.wait()
}

func (v *Voter) check(err error) {
	if err != nil {
		v.env.Halt(err)
	}
}

func (v *Voter) setTerm(term int) {
	if os.Getenv("FIXED") != "" && term != v.term {
		_, err := storage.ReplaceFile(v.env.Disk(), "term", []byte(strconv.Itoa(term)))
		v.check(err)
	}
	v.term = term
}

func (v *Voter) wait() {
	v.timeout.Reset(v.env.Rand("election timeout").Between(150*time.Millisecond, 300*time.Millisecond))
}

func (v *Voter) broadcast(m sim.Message) {
	for id := sim.NodeID(1); id <= voters; id++ {
		if id != v.env.ID() {
			v.env.Send(id, m)
		}
	}
}

func (v *Voter) wake() {
	if v.leader {
		v.broadcast(Heartbeat{v.term})
		v.timeout.Reset(100 * time.Millisecond)
		return
	}
	v.setTerm(v.term + 1)
	v.votes = []sim.NodeID{v.env.ID()}
	v.broadcast(Ask{v.term})
	v.wait()
}

func (v *Voter) follow(term int) {
	v.setTerm(term)
	v.votes, v.leader = nil, false
	v.wait()
}

func (v *Voter) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case Ask:
		if m.Term > v.term {
			v.follow(m.Term)
			v.env.Send(from, Vote(m))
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
	if len(v.votes) > voters/2 {
		v.votes, v.leader = nil, true
		v.elected(v.term)
		v.wake()
	}
}

func TestElection(t *testing.T) {
	simtest.Run(t, 2000, func(w *sim.World) scenarios.Setup {
		t.Cleanup(func() { t.Log("trace hash", w.Hash()) })
		hasLeader := make(map[int]bool)
		elected := func(term int) {
			w.Always("a term has one leader", !hasLeader[term])
			hasLeader[term] = true
		}
		for i := range voters {
			w.AddNode(fmt.Sprint("voter", i+1), func() sim.Node { return &Voter{elected: elected} })
		}
		return scenarios.Setup{Faults: "crash", Span: 2 * time.Second}
	})
}
