package whatif

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// The addresses of a vote.
const (
	leader = iota + 1
	left
	right
)

type vote struct{}

// A voter sends its vote to the leader, and again if no ping has come after a second.
type voter struct{ retry sim.Timer }

func (v *voter) Start(env sim.Env) {
	env.Send(leader, vote{})
	v.retry = env.NewTimer(func() { env.Send(leader, vote{}) })
	v.retry.Reset(time.Second)
}

func (v *voter) Receive(sim.NodeID, sim.Message) { v.retry.Stop() }

// A teller answers the first vote with a ping to both voters. It must have one within half a second.
type teller struct {
	env      sim.Env
	deadline sim.Timer
	isLate   bool
	votes    int
}

func (t *teller) Start(env sim.Env) {
	t.env = env
	t.deadline = env.NewTimer(func() { t.isLate = true })
	t.deadline.Reset(time.Second / 2)
}

func (t *teller) Receive(sim.NodeID, sim.Message) {
	t.deadline.Stop()
	t.votes++
	if t.votes == 1 {
		t.env.Send(left, ping{})
		t.env.Send(right, ping{})
	}
	t.env.Always("a vote is in time", !t.isLate || t.votes < 2)
}

// newVote returns a session for the run of a list, and the faults that it offers.
func newVote(t *testing.T, steps ...steplist.Step) (tester, []fault) {
	s := runner.New("vote", func(w *sim.World) runner.Setup {
		w.AddNode("leader", func() sim.Node { return new(teller) })
		w.AddNode("left", func() sim.Node { return new(voter) })
		w.AddNode("right", func() sim.Node { return new(voter) })
		return runner.Setup{}
	})
	for i := range steps {
		steps[i].ID = i + 1
	}
	config := runner.Config{Mixed: true, Record: true, Plan: faults.Plan{}, Steps: &steplist.List{Steps: steps}}
	run, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	session, err := New(s, run, triage.In(dir))
	if err != nil {
		t.Fatal(err)
	}
	v := tester{t, session, dir}
	saved, _ := v.ask(request{})
	return v, saved.Faults
}

func voteOf(node, sentBy int) steplist.Step {
	return steplist.Step{Do: steplist.Deliver, Node: leader, From: node, Name: "vote", By: sentBy}
}

func timerOf(node int) steplist.Step { return steplist.Step{Do: steplist.Timer, Node: node} }

// Both votes are late because they follow the leader's timer, which either of them stops.
func TestRemovingADelayKeepsTheOthers(t *testing.T) {
	session, offered := newVote(t, timerOf(leader), voteOf(left, 0), voteOf(right, 0))
	delays := offered[0].Parts
	if len(offered) != 1 || len(delays) != 2 {
		t.Fatalf("want one fault of two delays: %+v", offered)
	}
	for i, delay := range delays {
		a, _ := session.ask(request{Edits: []edit{{Do: "remove", Fault: delay.Text, Event: delay.Event}}})
		if other := delays[1-i]; len(a.Faults) != 1 || a.Faults[0].Text != other.Text || len(a.Deeds[0].Also) > 0 {
			t.Errorf("without %+v, the faults are %+v, with %+v; want %+v", delay, a.Faults, a.Deeds, other)
		}
	}
}

// The first vote of left is lost. If the ping stops its second one, the step of that must not take the first in its place.
func TestStepOfAMessageThatIsGoneTakesNoOther(t *testing.T) {
	for do, also := range map[steplist.Action][]string{
		steplist.Deliver: nil,
		steplist.Drop:    {"vote from left to leader, sent at 1s, is no longer sent; before, it did not arrive"},
	} {
		second := voteOf(left, 2)
		second.Do = do
		session, _ := newVote(t, voteOf(right, 0), timerOf(left), second)
		toLeft := edit{Do: "deliver"}
		for sent, delivery := range conduct.Of(session.runs[0].World).Account().Deliveries {
			if delivery.Node == left {
				toLeft.Event, toLeft.After = sent, sent
			}
		}
		a, _ := session.ask(request{Edits: []edit{toLeft}})
		taken := conduct.Of(session.runs[1].World).Taken()
		hasVoted := slices.ContainsFunc(taken, func(t steplist.Taken) bool { return t.From == left })
		if hasVoted || !slices.Equal(textsOf(a.Deeds[0].Also), also) {
			t.Errorf("%s: want no vote of left, and %q; got %+v, and %+v", do, also, taken, a.Deeds)
		}
	}
}

func textsOf(all []consequence) (texts []string) {
	for _, c := range all {
		texts = append(texts, c.Text)
	}
	return texts
}
