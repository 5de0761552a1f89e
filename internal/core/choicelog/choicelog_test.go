package choicelog

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/sim/choice"
)

func TestAnOverrideChangesNoOtherAnswer(t *testing.T) {
	base := choice.Seed(9)
	over := WithOverrides(base, []choice.Override{override("network loss", "1->2", 3, 1), override("network loss", "1->2", 4, 99)})
	topic := choice.NewTopic("network loss", "1->2")
	for i := range uint64(10) {
		want := base.Choose(&topic, i, 2)
		if i == 3 || i == 4 {
			want = 1 // the highest answer possible instead of 99
		}
		if got := over.Choose(&topic, i, 2); got != want {
			t.Errorf("index %d: got %d, want %d", i, got, want)
		}
	}
}

func TestUnusedReturnsUnusedOverrides(t *testing.T) {
	used, unused := override("a", "b", 1, 1), override("a", "b", 2, 1)
	over := WithOverrides(choice.Zero{}, []choice.Override{used, unused})
	topic := choice.NewTopic("a", "b")
	for index := range uint64(2) {
		over.Choose(&topic, index, 2)
	}
	if diff := cmp.Diff([]choice.Override{unused}, over.Unused()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestRecordedOverridesRepeatAllAnswers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		recorder := new(Recorder).SetBase(choice.Seed(rapid.Uint64().Draw(t, "seed")))
		answersOf := func(source choice.Source) []uint64 {
			var answers []uint64
			for _, subject := range []string{"a", "b"} {
				topic := choice.NewTopic("domain", subject)
				for i := range uint64(20) {
					answers = append(answers, source.Choose(&topic, i, 3))
				}
			}
			return answers
		}
		want := answersOf(recorder)
		if got := answersOf(WithOverrides(choice.Zero{}, recorder.OverridesFor(choice.Zero{}))); !slices.Equal(got, want) {
			t.Fatalf("got %v, want the recorded answers %v", got, want)
		}
		if n := len(recorder.Decisions()); n != 40 {
			t.Fatalf("recorded %d decisions, want 40", n)
		}
	})
}

func TestOverridesAreSortedByKey(t *testing.T) {
	var want []choice.Override
	for _, domain := range []string{"a", "b"} {
		for _, subject := range []string{"a", "b"} {
			for _, index := range []uint64{0, 1, 1 << 32, 1<<63 - 1, 1 << 63, 1<<64 - 1} {
				want = append(want, override(domain, subject, index, 1))
			}
		}
	}
	recorder := new(Recorder).SetBase(WithOverrides(choice.Zero{}, want))
	for i := range want {
		o := want[(i*7+3)%len(want)]
		topic := choice.NewTopic(o.Domain, o.Subject)
		recorder.Choose(&topic, o.Index, 2)
	}
	if diff := cmp.Diff(want, recorder.OverridesFor(choice.Zero{})); diff != "" {
		t.Error(diff)
	}
}

// drawThree draws an ID, an operation of the test, and a latency.
func drawThree(source choice.Source) [3]uint64 {
	return [3]uint64{
		choice.NewStream(source, "rand", "a id").N(1 << 62),
		choice.NewStream(source, "rand", "a key").Shrinkable().N(1 << 62),
		choice.NewStream(source, "network latency", "1->2 Ping").N(1 << 62),
	}
}

func TestCalmKeepsOnlyTheNumbersOfTheCode(t *testing.T) {
	recorder := new(Recorder).SetBase(choice.Seed(17))
	seeded := drawThree(recorder)
	calm := choice.Calm(17)
	if got := drawThree(calm); got != [3]uint64{seeded[0]} || seeded[0] == 0 {
		t.Errorf("got %v, and the seed has %v", got, seeded)
	}

	overrides := recorder.OverridesFor(calm)
	if len(overrides) != 2 || drawThree(WithOverrides(calm, overrides)) != seeded {
		t.Errorf("the overrides %v don't repeat the run, or are more than two", overrides)
	}
}

// Lose the third message only.
func ExampleWithOverrides() {
	source := WithOverrides(choice.Zero{}, []choice.Override{
		{Key: choice.Key{Domain: "network loss", Subject: "1->2 Vote", Index: 2}, Value: 999_999},
	})
	loss := choice.NewStream(source, "network loss", "1->2 Vote")
	for i := range 4 {
		fmt.Println("message", i, "lost:", loss.Occurs(choice.Percent))
	}
	// Output:
	// message 0 lost: false
	// message 1 lost: false
	// message 2 lost: true
	// message 3 lost: false
}

func override(domain, subject string, index, value uint64) choice.Override {
	return choice.Override{Key: choice.Key{Domain: domain, Subject: subject, Index: index}, Value: value}
}
