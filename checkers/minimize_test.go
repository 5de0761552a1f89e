package checkers

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"seedbed.example/models"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

func TestCounterexampleOfALongHistoryIsShort(t *testing.T) {
	violated := 0
	for seed := range 60 {
		result := Linearizable(t.Context(), stale(seed, 200, 20*choice.Percent), kv(), 0)
		if result.Verdict != Violated {
			continue
		}
		violated++
		if c := result.Counterexample; len(c.Operations) > 12 || linearizable(c.Operations, "kv") {
			t.Errorf("seed %d: %d operations: %v", seed, len(c.Operations), c)
		}
	}
	if violated < 50 {
		t.Errorf("only %d of 60 histories are violated, want 50", violated)
	}
}

// The counterexample is the same if a step of the model takes a hundred times
// as long.
func TestCounterexampleDoesNotDependOnTheSpeedOfTheMachine(t *testing.T) {
	slow := kv()
	step := slow.Porcupine.Step
	slow.Porcupine.Step = func(state, input, output any) (bool, any) {
		waste()
		return step(state, input, output)
	}
	for seed := range 3 {
		h := stale(seed, 100, 20*choice.Percent)
		if diff := cmp.Diff(Linearizable(t.Context(), h, kv(), 0), Linearizable(t.Context(), h, slow, 0), cmpopts.IgnoreUnexported(Counterexample{})); diff != "" {
			t.Errorf("seed %d (-fast +slow):\n%s", seed, diff)
		}
	}
}

var wasted uint64

func waste() {
	for i := range uint64(10_000) {
		wasted = wasted*31 + i
	}
}

// Even if few steps are allowed, the operations kept are not linearizable.
func TestMinimizerWithFewStepsIsCorrect(t *testing.T) {
	s := newSearch(unlimited(t.Context()), kv())
	s.direct = nil
	all := stale(1, 100, 20*choice.Percent).Operations()
	f, _ := s.decideAll(all, byKey(all), 1<<20)
	for _, steps := range []int{0, 1, 10, 100, 300} {
		m := newMinimizer(t.Context(), kv(), 1)
		m.left, m.direct = steps, nil
		few, at := m.bisect(*f)
		if kept := m.reduce(few, at); porcupine.CheckOperations(kv().Porcupine, kept) {
			t.Errorf("%d steps: %v is linearizable", steps, kept)
		}
		if m.left > 0 {
			t.Errorf("%d steps: %d are left, want 0", steps, m.left)
		}
	}
}

// crowded returns a correct history of a register with five values, in which some writes time out. Its failures are hard
// to show, since many writes can explain each read.
func crowded(seed choice.Seed, operations int) *history.History {
	const clients, values = 8, 5
	draw := choice.NewStream(seed, "test", "crowded")
	h := new(history.History)
	store := make(map[string]history.Output)
	type pending struct {
		id  history.ID
		in  history.Input
		out *history.Output // nil until the operation has taken effect
	}
	var open [clients]*pending
	for now := time.Duration(0); h.Len() < operations; now += time.Microsecond {
		client := int(draw.N(clients))
		switch p := open[client]; {
		case p == nil:
			old, value := fmt.Sprint(draw.N(values)), fmt.Sprint(draw.N(values))
			inputs := []history.Input{{F: history.Read}, {F: history.Write, Value: value}, {F: history.CAS, Old: old, Value: value}}
			in := inputs[draw.N(uint64(len(inputs)))]
			open[client] = &pending{id: h.Invoke(client, now, in), in: in}
		case p.out == nil:
			p.out = new(apply(store, p.in))
		case p.in.F == history.Write && draw.Occurs(4*choice.Percent):
			h.Return(p.id, now, history.Unknown, nil)
			open[client] = nil
		case refused(p.in, *p.out):
			h.Return(p.id, now, history.Failed, nil)
			open[client] = nil
		default:
			h.Return(p.id, now, history.OK, *p.out)
			open[client] = nil
		}
	}
	return h
}

// withEmptyRead lets a read near the end of a history find nothing, and returns it.
func withEmptyRead(h *history.History) *history.Operation {
	all := h.Operations()
	for i := len(all) * 3 / 4; ; i++ {
		if read := &all[i]; function(read.Input) == history.Read && read.Outcome == history.OK {
			read.Output = history.Output{}
			return read
		}
	}
}

// plainKV is a model for which there is only the general search.
func plainKV() models.Model {
	model := kv()
	model.ID = "plain"
	return model
}

func TestNoOperationIsBlamedWithoutAProof(t *testing.T) {
	h := crowded(1, 100)
	withEmptyRead(h)
	all := h.Operations()
	f, _ := newSearch(unlimited(t.Context()), kv()).decideAll(all, byKey(all), 1<<20)
	ended, stop := context.WithCancel(t.Context())
	stop()
	c := minimize(ended, kv(), *f, all)
	if c.Unexplained.Invoked != 0 || strings.Contains(c.Reason, "client") || len(c.Operations) == 0 {
		t.Errorf("the counterexample blames event %d: %v", c.Unexplained.Invoked, c)
	}
}

// The last answer of a failure may have no part in it.
func TestLastNeededAnswerIsBlamed(t *testing.T) {
	h := crowded(1, 40)
	wrong := withEmptyRead(h)
	var operations []porcupine.Operation
	for _, op := range h.Operations() {
		if matters(&op) {
			operations = append(operations, converted(&op))
		}
	}
	answers := returns(operations)
	if answers[len(answers)-1] == int64(wrong.Returned) {
		t.Fatal("the wrong answer is the last one")
	}
	_, at, proven := newMinimizer(t.Context(), kv(), 1).lastNeeded(operations)
	if !proven || at != int64(wrong.Returned) {
		t.Errorf("event %d is blamed, proven: %v; want event %d", at, proven, wrong.Returned)
	}
}
