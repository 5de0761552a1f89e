package simtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
)

// environment is a getenv over a list of NAME=value.
func environment(list ...string) func(string) string {
	return func(name string) string {
		for _, entry := range list {
			if key, value, _ := strings.Cut(entry, "="); key == name {
				return value
			}
		}
		return ""
	}
}

func TestReadSettings(t *testing.T) {
	plan := filepath.Join(t.TempDir(), "plan.json")
	if err := os.WriteFile(plan, []byte(`[{"at": "1s", "fault": "pause", "node": 2}]`), 0o644); err != nil {
		t.Fatal(err)
	}
	parameters := func(list ...string) runner.Config {
		config := runner.Config{Parameters: make(map[string]string)}
		for _, assignment := range list {
			name, value, _ := strings.Cut(assignment, "=")
			config.Parameters[name] = value
		}
		return config
	}
	planned := parameters("keys=1")
	planned.Plan = faults.Plan{{At: time.Second, Fault: faults.Pause{Node: 2}}}
	for _, test := range []struct {
		environment []string
		want        settings
	}{
		{nil, settings{}},
		{[]string{"SEEDBED_SEED=0"}, settings{one: true}},
		{
			[]string{"SEEDBED_FROM=7", "SEEDBED_SEEDS=100000", "SEEDBED_FOR=1m30s", "SEEDBED_STRATEGY=pct"},
			settings{from: 7, seeds: 100_000, length: 90 * time.Second, strategy: "pct"},
		},
		{[]string{"SEEDBED_DOCTOR=3", "SEEDBED_DOCTOR_OUT=out"}, settings{doctor: 3, doctorOut: "out"}},
		{[]string{"SEEDBED_SET=clients=10  span=2s faults=chaos"}, settings{set: "clients=10  span=2s faults=chaos", config: parameters("clients=10", "span=2s", "faults=chaos")}},
		{[]string{"SEEDBED_SET=faults=" + plan + " keys=1"}, settings{set: "faults=" + plan + " keys=1", config: planned}},
	} {
		got, err := readSettings(environment(test.environment...))
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(test.want, got, cmp.AllowUnexported(settings{})); diff != "" {
			t.Errorf("%q:\n%s", test.environment, diff)
		}
	}
}

func TestReadSettingsNamesInvalidVariable(t *testing.T) {
	for _, entry := range []string{
		"SEEDBED_SEED=18446744073709551616", "SEEDBED_SEED=0x2a", "SEEDBED_SEEDS=0", "SEEDBED_SEEDS=many",
		"SEEDBED_FOR=10", "SEEDBED_FOR=-1s", "SEEDBED_DOCTOR=0", "SEEDBED_DOCTOR_OUT=out",
		"SEEDBED_FROM=-1", "SEEDBED_SET=clients", "SEEDBED_SET=faults=crsh", "SEEDBED_SET=faults=.",
		"SEEDBED_STRATEGY=ptc", "SEEDBED_STRATEGY=replay",
	} {
		name, _, _ := strings.Cut(entry, "=")
		if _, err := readSettings(environment(entry)); err == nil || !strings.HasPrefix(err.Error(), name) {
			t.Errorf("%s: %v", entry, err)
		}
	}
}

func TestSettingsThatExcludeEachOther(t *testing.T) {
	for _, other := range []string{"SEEDBED_DOCTOR=3", "SEEDBED_STRATEGY=pct"} {
		if _, err := readSettings(environment("SEEDBED_SEED=1", other)); err == nil || !strings.Contains(err.Error(), "unset one of them") {
			t.Errorf("%s: %v", other, err)
		}
	}
}

func TestShortRunsTenthOfSeeds(t *testing.T) {
	for seeds, want := range map[Seeds]Seeds{1: 1, 10: 10, 50: 10, 100: 10, 1000: 100} {
		if got := seeds.short(); got != want {
			t.Errorf("%d seeds: %d with -short, want %d", seeds, got, want)
		}
	}
}
