package postgres

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/simtest"
)

func TestBank(t *testing.T) { simtest.Run(t, slow.Or[simtest.Seeds](30, 1000), bank{}.world()) }

// Each process runs the seeds in another order, so that its server has another past. The hash has all that it sends.
func TestOneHashInAllProcesses(t *testing.T) {
	processes, seeds := slow.Or(2, 10), slow.Or(12, 100)
	run := func(seed int, record bool) *runner.Result {
		b := bank{}
		if seed%4 == 3 {
			b = bank{noLock: true, isolation: pgx.Serializable}
		}
		config := runner.Config{Seed: uint64(seed), Mixed: true, Record: record}
		return must(newScenario("bank", b.world()).Run(t.Context(), config))
	}
	if order, err := strconv.ParseUint(os.Getenv(asChild), 10, 64); err == nil {
		for _, seed := range rand.New(rand.NewPCG(order, 0)).Perm(seeds) {
			fmt.Printf("seed %03d %v\n", seed, run(seed, false).Hash)
		}
		return
	}
	var want []string
	var waits, deadlocks, conflicts int
	for seed := range seeds {
		result := run(seed, true)
		if result.Verdict != checkers.Holds {
			t.Fatalf("seed %d: %s %s %v", seed, result.Verdict, result.Reason, result.Violations)
		}
		want = append(want, fmt.Sprintf("seed %03d %v", seed, result.Hash))
		trace := result.World.Trace().String()
		waits, deadlocks = waits+strings.Count(trace, " waits for a "), deadlocks+strings.Count(trace, "40P01")
		conflicts += strings.Count(trace, "40001")
	}
	t.Logf("%d seeds in %d processes, with %d lock waits, %d deadlocks and %d serialization failures",
		seeds, processes, waits, deadlocks, conflicts)
	if waits == 0 || deadlocks == 0 || conflicts == 0 {
		t.Error("want some of each")
	}
	for order := 1; order < processes; order++ {
		output, err := child(t, strconv.Itoa(order)).CombinedOutput()
		got := regexp.MustCompile(`seed \d+ \w+`).FindAllString(string(output), -1)
		if slices.Sort(got); err != nil || len(got) != seeds {
			t.Fatalf("process %d: %v\n%s", order, err, output)
		}
		for seed := range got {
			if got[seed] != want[seed] {
				t.Errorf("process %d has %s, want %s", order, got[seed], want[seed])
			}
		}
	}
}

func TestReplaySaysIfPostgresDiffers(t *testing.T) {
	scenario := newScenario("bank", bank{}.world())
	repro := store.NewRepro(must(scenario.Run(t.Context(), runner.Config{Seed: 1})))
	own := repro.Versions.Postgres
	if !regexp.MustCompile(`^\d+\.\d+$`).MatchString(own) {
		t.Fatalf("the repro has the version %q of PostgreSQL", own)
	}
	for saved, want := range map[string]string{
		own:   "",
		"":    "", // as in the files of earlier releases
		"9.6": "The saved run had PostgreSQL 9.6, and this one has " + own + ".",
	} {
		repro.Versions.Postgres = saved
		got := must(replayer.Exact(t.Context(), repro, scenario, false)).AboutSoftware()
		if got != want {
			t.Errorf("with %q in the file, the replay says %q, want %q", saved, got, want)
		}
	}
}
