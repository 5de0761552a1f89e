package simtest

import (
	"encoding/binary"
	"flag"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestMinimizingOfFuzzInputsIsLimitedByDefault(t *testing.T) {
	for _, test := range []struct {
		arguments []string
		want      string
	}{
		{nil, "10x"},
		{[]string{"-test.fuzzminimizetime=30s"}, "30s"},
	} {
		flags := flag.NewFlagSet("test", flag.ContinueOnError)
		got := flags.String("test.fuzzminimizetime", "60s", "")
		if err := flags.Parse(test.arguments); err != nil {
			t.Fatal(err)
		}
		if limitMinimizing(flags); *got != test.want {
			t.Errorf("%q: %s, want %s", test.arguments, *got, test.want)
		}
	}
}

func FuzzFair(f *testing.F) {
	Fuzz(f, fairWorld)
	f.Log("minimizing takes at most", flag.Lookup("test.fuzzminimizetime").Value)
}

func TestFuzzLimitsMinimizing(t *testing.T) {
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	fuzz := exec.CommandContext(t.Context(), program, "-test.run=^$", "-test.fuzz=^FuzzFair$", "-test.fuzztime=1x", "-test.fuzzcachedir="+t.TempDir(), "-test.v")
	output, err := fuzz.CombinedOutput()
	if err != nil || !strings.Contains(string(output), "minimizing takes at most 10x") {
		t.Errorf("%v\n%s", err, output)
	}
}

func TestInputsGetWhatTheDefaultSearchHas(t *testing.T) {
	for name, world := range map[string]World{"a rest": lateRetryWorld, "an alternative that is not declared": evictingWorld} {
		p := newProperty(t, world)
		failures := 0
		for seed := range choice.Seed(100) {
			result, err := p.scenario.Run(t.Context(), randomInput(seed).config())
			if err != nil {
				t.Fatal(err)
			}
			if result.Verdict == checkers.Violated {
				failures++
			}
		}
		if failures == 0 {
			t.Errorf("no input finds the bug that needs %s", name)
		}
	}
}

// These are the toys of testdata/script/fuzz.txt.

func fuzzWith(world World, input fuzzInput) func(*testing.T) {
	return func(t *testing.T) {
		p := newProperty(t, world)
		t.Run("input", func(t *testing.T) { p.fuzz(t, input) })
	}
}

// inputOfSeed returns an input that has no bytes but those of its seed.
func inputOfSeed(seed uint64) fuzzInput {
	return fuzzInput{choices: binary.LittleEndian.AppendUint64(nil, seed)}
}

// lateRetryWorld fails only in a run that rests.
func lateRetryWorld(w *sim.World) scenarios.Setup {
	w.Serve("biller", func(p *sim.Process) {
		p.Sleep(2 * time.Minute)
		p.Always("the customer is charged once", false)
	})
	return scenarios.Setup{Faults: "calm", Rest: 10 * time.Minute}
}

// lateRepairWorld fails only in a run that does not rest.
func lateRepairWorld(w *sim.World) scenarios.Setup {
	repaired := false
	w.Serve("repairer", func(p *sim.Process) {
		p.Sleep(2 * time.Minute)
		repaired = true
	})
	check := func() (checkers.Verdict, []checkers.Violation) {
		if !repaired {
			return checkers.Violated, []checkers.Violation{{Checker: "repair", Message: "the replicas differ"}}
		}
		return checkers.Holds, nil
	}
	return scenarios.Setup{Faults: "calm", Rest: 10 * time.Minute, Check: check}
}

// evictingWorld fails if its server takes an alternative, which the Setup does not name.
func evictingWorld(w *sim.World) scenarios.Setup {
	w.Serve("cache", func(p *sim.Process) {
		for range 40 {
			p.Sleep(100 * time.Millisecond)
			p.Always("the entry is there", !p.Buggify("evict"))
		}
	})
	return scenarios.Setup{}
}
