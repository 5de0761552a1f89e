package choice_test

import (
	"reflect"
	"testing"

	"seedbed.example/sim/choice"
)

// drawThree draws an ID, an operation of the test, and a latency.
func drawThree(source choice.Source) [3]uint64 {
	return [3]uint64{
		choice.NewStream(source, "rand", "a id").N(1 << 62),
		choice.NewStream(source, "rand", "a key").Shrinkable().N(1 << 62),
		choice.NewStream(source, "network latency", "1->2 Ping").N(1 << 62),
	}
}

func TestCalmKeepsOnlyTheNumbersOfTheCode(t *testing.T) {
	recorder := choice.Record(choice.Seed(17))
	seeded := drawThree(recorder)
	calm := choice.Calm(17)
	if got := drawThree(calm); got != [3]uint64{seeded[0]} || seeded[0] == 0 {
		t.Errorf("got %v, and the seed has %v", got, seeded)
	}

	overrides := recorder.OverridesFor(calm)
	if len(overrides) != 2 || drawThree(choice.WithOverrides(calm, overrides)) != seeded {
		t.Errorf("the overrides %v don't repeat the run, or are more than two", overrides)
	}
}

func TestCalmModeAsText(t *testing.T) {
	var mode choice.Mode
	err := mode.UnmarshalText([]byte("calm 18446744073709551615"))
	if err != nil || !reflect.DeepEqual(mode.Source(3), choice.Calm(1<<64-1)) {
		t.Errorf("got %v, %v", mode, err)
	}
	for _, text := range []string{"calm", "calm -1", "calm 1 2", "calm 01", "calm 18446744073709551616"} {
		if mode.UnmarshalText([]byte(text)) == nil {
			t.Errorf("%q is read as %v", text, mode)
		}
	}
}
