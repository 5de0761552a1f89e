//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net"
	"net/http"
	"net/rpc"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A Voter forgets its vote when it restarts.
type Voter struct{ votedFor atomic.Int32 }

type Ballot struct {
	Term, Candidate int32
	Granted         bool
}

func (v *Voter) Vote(b Ballot, reply *Ballot) error {
	os.WriteFile("/tmp/term", fmt.Append(nil, b.Term), 0o600)
	*reply = Ballot{Term: b.Term, Granted: v.votedFor.CompareAndSwap(0, b.Candidate)}
	return nil
}

func (v *Voter) Beat(number int, _ *bool) error { return nil }

func TestStoryHasTheVotesAmongHeartbeats(t *testing.T) {
	s := runner.Unwrap(scenarios.New("votes", func(w *sim.World) scenarios.Setup {
		var leaders atomic.Int32
		w.Machine("voter", func() {
			server := rpc.NewServer()
			server.Register(new(Voter))
			listener, _ := net.Listen("tcp", ":80")
			http.Serve(listener, server)
		})
		for id := range int32(2) {
			w.Machine(fmt.Sprint("s", id+1), func() {
				time.Sleep(time.Duration(1+2*id) * time.Second)
				client, _ := rpc.DialHTTP("tcp", "voter:80")
				var reply Ballot
				client.Call("Voter.Vote", Ballot{Term: 7, Candidate: id + 1}, &reply)
				if reply.Granted {
					leaders.Add(1)
				}
				for number := 0; ; number++ {
					client.Call("Voter.Beat", number, new(bool))
					time.Sleep(10 * time.Millisecond)
				}
			})
		}
		return scenarios.Setup{Workload: scenarios.Workload{Clients: 1, Client: func(c *scenarios.Client) {
			c.AwaitHeal()
			c.Never("two leaders", leaders.Load() == 2)
		}}}
	}))
	story := storyOf(t, s, crashOf(1, 2*time.Second))
	contains(t, story, "s1 to voter: Voter.Vote {Term:7 Candidate:1 Granted:false} -> {Term:7 Candidate:0 Granted:true}",
		"s2 to voter: Voter.Vote {Term:7 Candidate:2 Granted:false} -> {Term:7 Candidate:0 Granted:true}")
	if strings.Count(story, "\n") > 40 {
		t.Errorf("the heartbeats are not folded:\n%s", story)
	}
}
