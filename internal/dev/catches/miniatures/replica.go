package miniatures

import (
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"sync"
	"time"

	"seedbed.example/sim/history"
)

const (
	staleRead        Bug = "stale-read"         // a leader reads without a quorum, as in the finding hashicorp-raft-verify-leader
	earlyAnswer      Bug = "early-answer"       // a write is answered before a quorum has it, as in hashicorp-raft-uncommitted
	voteIgnoresState Bug = "vote-ignores-state" // a candidate that lacks committed writes gets votes
	obeysOldLeader   Bug = "obeys-old-leader"   // a follower accepts the leader of an earlier term, as in hashicorp-raft-heartbeat
)

const (
	heartbeat       = 250 * time.Millisecond
	electionTimeout = time.Second // the shortest; the longest is twice as long
	peerTimeout     = 500 * time.Millisecond
)

// A replica is a server of a Raft without a log: its leader sends all data with each change.
type replica struct {
	bug   Bug
	name  string
	peers []string

	mu sync.Mutex
	durable
	isLeader bool
	deadline time.Time // at which it campaigns, or as a leader resigns
}

// durable is what a replica saves before it tells anybody.
type durable struct {
	Term     int
	VotedFor string
	State    state
}

// A state is the data after a change. Nobody changes its map.
type state struct {
	Term, Index int // of the change
	Data        map[string]string
}

func (s state) isOlderThan(other state) bool {
	return s.Term < other.Term || s.Term == other.Term && s.Index < other.Index
}

// A peerRequest asks for a vote, or to accept the state of a leader.
type peerRequest struct {
	ForVote bool
	From    string
	Term    int
	State   state
}

type peerAnswer struct {
	Term   int
	Agrees bool
}

const replicaPath = "/replica"

func (r *replica) load() {
	text, err := os.ReadFile(replicaPath)
	if !errors.Is(err, fs.ErrNotExist) {
		exitOn(err)
		exitOn(json.Unmarshal(text, &r.durable))
	}
	r.save() // after a kill, what was read may be only in the page cache
	r.extendDeadline()
}

func (r *replica) save() {
	text, err := json.Marshal(r.durable)
	exitOn(err)
	replaceFile(replicaPath, text)
}

func (r *replica) extendDeadline() {
	r.deadline = time.Now().Add(electionTimeout + rand.N(electionTimeout))
}

// observe makes the replica a follower if somebody has a later term.
func (r *replica) observe(term int) {
	if term > r.Term {
		r.Term, r.VotedFor, r.isLeader = term, "", false
		r.save()
	}
}

func (r *replica) answerPeer(request peerRequest) peerAnswer {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.observe(request.Term)
	isOutdated := request.Term < r.Term

	if request.ForVote {
		hasVoted := r.VotedFor != "" && r.VotedFor != request.From
		lacksChanges := request.State.isOlderThan(r.State) && r.bug != voteIgnoresState
		if isOutdated || hasVoted || lacksChanges {
			return peerAnswer{Term: r.Term}
		}
		r.VotedFor = request.From
		r.save()
		r.extendDeadline()
		return peerAnswer{Term: r.Term, Agrees: true}
	}

	if isOutdated && r.bug != obeysOldLeader {
		return peerAnswer{Term: r.Term}
	}
	if r.State.isOlderThan(request.State) {
		r.State = request.State
		r.save()
	}
	r.extendDeadline()
	return peerAnswer{Term: request.Term, Agrees: true}
}

// hasQuorum asks all peers, and reports whether one agrees. That is a majority of three.
func (r *replica) hasQuorum(request peerRequest) bool {
	agreements := make(chan bool, len(r.peers))
	for _, peer := range r.peers {
		go func() {
			var answer peerAnswer
			err := call("http://"+peer+"/peer", request, &answer, peerTimeout)
			r.mu.Lock()
			r.observe(answer.Term)
			r.mu.Unlock()
			agreements <- err == nil && answer.Agrees
		}()
	}
	for range r.peers {
		if <-agreements {
			return true
		}
	}
	return false
}

// tick sends the heartbeat of a leader, or campaigns if there has been no sign of a quorum or a leader for too long.
func (r *replica) tick() {
	r.mu.Lock()
	isDue := time.Now().After(r.deadline)
	if isDue {
		r.Term++
		r.VotedFor, r.isLeader = r.name, false
		r.save()
		r.extendDeadline()
	}
	request := peerRequest{ForVote: isDue, From: r.name, Term: r.Term, State: r.State}
	isSilent := !isDue && !r.isLeader
	r.mu.Unlock()
	if isSilent || !r.hasQuorum(request) {
		return
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if r.Term != request.Term {
		return
	}
	r.extendDeadline()
	if request.ForVote {
		// A state of its own term replaces whatever earlier leaders have left on the followers.
		r.isLeader = true
		r.State = state{Term: r.Term, Data: r.State.Data}
		r.save()
	}
}

var (
	errNoLeader = errors.New("this server is no leader")
	errNoQuorum = errors.New("no quorum has answered")
)

// do reads or writes a key. After errNoLeader, nothing has happened.
func (r *replica) do(in history.Input) (history.Output, error) {
	r.mu.Lock()
	if !r.isLeader {
		r.mu.Unlock()
		return history.Output{}, errNoLeader
	}
	var out history.Output
	if in.F == history.Write {
		data := make(map[string]string)
		maps.Copy(data, r.State.Data)
		data[in.Key] = in.Value
		r.State = state{Term: r.Term, Index: r.State.Index + 1, Data: data}
		r.save()
	} else {
		out.Value, out.Found = r.State.Data[in.Key]
	}
	request := peerRequest{From: r.name, Term: r.Term, State: r.State}
	r.mu.Unlock()

	skipsQuorum := r.bug == staleRead && in.F == history.Read || r.bug == earlyAnswer && in.F == history.Write
	if !skipsQuorum && !r.hasQuorum(request) {
		return history.Output{}, errNoQuorum
	}
	return out, nil
}
