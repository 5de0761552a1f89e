package rapidseed_test

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	_ "seedbed.example/internal/dev/rapidseed"
)

func TestDrawsRepeatUnlessAnotherSeedIsChosen(t *testing.T) {
	const childVariable = "PRINT_DRAWS"
	if os.Getenv(childVariable) != "" {
		var draws []uint64
		rapid.Check(t, func(rt *rapid.T) { draws = append(draws, rapid.Uint64().Draw(rt, "number")) })
		fmt.Println("draws", draws)
		return
	}

	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	environment := slices.DeleteFunc(os.Environ(), func(setting string) bool { return strings.HasPrefix(setting, "RAPID_") })
	draws := func(variables []string, flags ...string) string {
		child := exec.CommandContext(t.Context(), program, append(flags, "-test.run=^"+t.Name()+"$")...)
		child.Env = slices.Concat(environment, variables, []string{childVariable + "=yes"})
		output, err := child.CombinedOutput()
		found := regexp.MustCompile(`draws \[\d.*\]`).Find(output)
		if err != nil || found == nil {
			t.Fatalf("%v\n%s", err, output)
		}
		return string(found)
	}

	fixed := draws(nil)
	if draws(nil) != fixed {
		t.Error("two processes draw different numbers")
	}
	byFlag := draws(nil, "-rapid.seed=1000000")
	if byFlag == fixed {
		t.Error("-rapid.seed has no effect")
	}
	if draws([]string{"RAPID_SEED=1000000"}) != byFlag {
		t.Error("RAPID_SEED does not give the draws of -rapid.seed")
	}
}
