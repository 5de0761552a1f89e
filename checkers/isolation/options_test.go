package isolation

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

func TestLevels(t *testing.T) {
	for i, l := range mainLevels {
		if l != Level(i) || len(mainLevels) != int(StrictSerializable)+1 {
			t.Errorf("%v is at index %d of %d, want the main levels in the order of their values", l, i, len(mainLevels))
		}
	}
	all := AllLevels()
	if len(all) != len(levels) {
		t.Errorf("%d levels, want %d", len(all), len(levels))
	}
	for i, l := range all {
		if at := slices.IndexFunc(all[i+1:], l.Implies); at >= 0 {
			t.Errorf("%v comes before %v, which it implies", l, all[i+1+at])
		}
	}
	for name, want := range map[string]Level{
		":strong-serializable": StrictSerializable, "PL-2.99": RepeatableRead, "REPEATABLE READ": RepeatableRead,
		":causal-cerone": CausalCerone, "causal": Causal, "read_atomic": ReadAtomic, ":PL-SI": SnapshotIsolation,
	} {
		if got, ok := Find(name); !ok || got != want {
			t.Errorf("Find(%q) = %v, %v, want %v", name, got, ok, want)
		}
	}
	if got := slices.DeleteFunc(all, func(l Level) bool { return !l.isMain() }); !slices.Equal(got, mainLevels) {
		t.Errorf("the main levels are in the order %v among all, want %v", got, mainLevels)
	}
}

// A history has the same levels if each register has a value at first, and each list an element.
func TestInitialValuesChangeNoVerdict(t *testing.T) {
	for seed := range uint64(2000) {
		h := randomHistory(rand.New(rand.NewPCG(seed, 2)))
		want, initial := Judge(h).verdicts, "0"
		if strings.Contains(show(h), "append") {
			initial = "[0]"
		}
		for i := range h.Operations() {
			op := &h.Operations()[i]
			if op.Outcome != history.OK {
				continue
			}
			steps := stepsOf(op)
			for j, s := range steps {
				if s.F == history.Read && !s.Found {
					steps[j].Value, steps[j].Found = initial, true
				} else if s.F == history.Read {
					steps[j].Value = strings.Replace(s.Value, "[", "[0 ", 1)
				}
			}
			op.Output = history.Answer(steps...)
		}
		r, err := judge(t.Context(), h, Options{Initial: func(string) (string, bool) { return initial, true }}, true)
		if err != nil || r.verdicts != want {
			t.Fatalf("seed %d: %v, %v, want %v\n%s", seed, r.verdicts, err, want, show(h))
		}
	}
}

// A countdown is a context that ends when it has been asked so many times.
type countdown struct {
	context.Context
	left int
}

func (c *countdown) Err() error {
	if c.left--; c.left < 0 {
		return context.Canceled
	}
	return nil
}

func TestAStoppedCheckSaysOnlyWhatItKnows(t *testing.T) {
	h := simulate(store{age: 3}, 1000, 20)
	all := &countdown{t.Context(), 1 << 30}
	full, _ := JudgeContext(all, h, Options{})
	asked := 1<<30 - all.left
	if asked < 30 {
		t.Fatalf("the check looked at its context %d times, want at least 30", asked)
	}
	for left := 0; left < asked; left += asked / 15 {
		ctx := &countdown{t.Context(), left}
		r, err := JudgeContext(ctx, h, Options{})
		if err != nil || ctx.left != -1 || !strings.HasSuffix(r.String(), "(out of time)") {
			t.Fatalf("after %d of %d looks: %v, %v, and %d more looks", left, asked, r, err, -1-ctx.left)
		}
		for _, l := range AllLevels() {
			if got := r.Verdict(l); got != checkers.Unknown && got != full.Verdict(l) {
				t.Errorf("after %d of %d looks: %v %v, want %v or unknown", left, asked, l, got, full.Verdict(l))
			}
		}
	}
}
