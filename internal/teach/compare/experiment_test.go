//go:build long || slow

package compare

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	sweep "seedbed.example/internal/dev/slow"
)

// What the comparisons say is true for any seed, and so are the predictions in docs/course/services.md.
func TestLessonsAreTrueForAnySeed(t *testing.T) {
	never := func(r Result) bool { return r.Recovered == nil }
	within := func(r Result, d time.Duration) bool { return r.Recovered != nil && *r.Recovered <= d }
	truths := map[string]func(r []Result) bool{
		"retries": func(r []Result) bool {
			return lessonAgrees(t, r) && never(r[1]) && never(r[2]) && r[1].Requests > 380 && r[1].Requests <= 400 && within(r[0], 3*time.Second) && within(r[3], 3*time.Second) && r[3].Before > r[0].Before+1
		},
		"breaker": func(r []Result) bool {
			return r[0].During[0] < 30 && r[1].During[0] > r[2].During[0]+10 && r[2].During[0] > 50
		},
		"bulkhead": func(r []Result) bool { return r[0].During[0] < 20 && r[1].During[0] > 95 },
		"deadlines": func(r []Result) bool {
			return r[0].Wasted > 3*r[1].Wasted && !within(r[0], 4*time.Second) && within(r[1], 2*time.Second) && r[2].During[0] > 2*r[1].During[0]
		},
		"herd": func(r []Result) bool {
			return never(r[0]) && within(r[1], 3*time.Second) && r[1].During[0] < 80 && r[2].During[0] > 95
		},
		"rollout": func(r []Result) bool {
			return r[0].During[0] < 93 && r[2].During[0] > 98 && r[3].During[0] < r[2].During[0] && r[4].During[0] < 80 && r[5].After < 55 && r[6].After > 95 && r[6].During[0] > 90
		},
		"identity": func(r []Result) bool {
			return r[0].During[0] < 60 && r[1].During[0] > 95 && r[2].During[1] > 95 && r[3].During[1] < 25 && r[1].After < 5 && r[1].During[1] > 40 && r[1].During[1] < 75
		},
		"cost": func(r []Result) bool {
			return r[2].Workers < r[1].Workers && r[2].After > r[3].After+5 && r[0].During[0] < 95 && r[1].During[0] > 95 && r[1].During[1] < 20 && r[4].During[1] > 95 && r[5].During[1] > 95 && 10*r[5].Workers < 9*r[4].Workers && 10*r[5].Workers > 7*r[4].Workers
		},
		"balancing": func(r []Result) bool {
			return r[0].During[0] >= 88 && r[0].During[0] <= 92 && r[1].During[0] >= 96 && r[2].During[0] >= 96 && r[3].During[0] > r[0].During[0]
		},
	}
	seeds := sweep.Or[uint64](1, 3)
	if testing.Short() {
		seeds = 1
	}
	for _, e := range experiments() {
		for seed := range seeds {
			var results []Result
			for _, v := range e.Variants {
				s := e.Run(v, seed)
				results = append(results, e.Sum(&s))
			}
			if !truths[e.ID](results) {
				t.Errorf("%s, seed %d: %s", e.ID, seed, e.Lesson(results))
			}
		}
	}
}

func TestAlerts(t *testing.T) {
	for seed := range uint64(20) {
		var r []AlertResult
		for _, a := range Alerts {
			r = append(r, RunAlert(a, seed, nil))
		}
		if r[0].FalseAlarms < 5 || r[0].Missed > 0 || r[2].FalseAlarms > 1 || r[2].Missed == 0 || r[3].FalseAlarms > 2 || r[3].Missed > 0 {
			t.Errorf("seed %d: %s", seed, AlertsLesson(r))
		}
	}
}

func TestMigrations(t *testing.T) {
	differ := 0
	for seed := range uint64(10) {
		dual, captured := RunMigration(Migrations[0], seed, nil), RunMigration(Migrations[1], seed, nil)
		if differ += dual.Differ; captured.Differ > 0 || dual.Writes < 1000 || captured.Writes < 1000 {
			t.Errorf("seed %d: %+v, %+v", seed, dual, captured)
		}
	}
	if differ < 10 {
		t.Errorf("%d rows differ after dual writes in ten runs, want more", differ)
	}
}

func TestSameSeedGivesTheSameSeries(t *testing.T) {
	for _, e := range experiments() {
		v := e.Variants[len(e.Variants)-1]
		e.Length = sweep.Or(e.Events[0].From+2*time.Second, e.Length)
		if diff := cmp.Diff(e.Run(v, 7), e.Run(v, 7)); diff != "" {
			t.Errorf("%s:\n%s", e.ID, diff)
		}
	}
}

// lessonAgrees reports whether the lesson on retry storms says what the comparison "retries" has shown.
func lessonAgrees(t *testing.T, r []Result) bool {
	text, err := os.ReadFile("../course/storm/lesson.md")
	if err != nil {
		t.Error(err)
	}
	agrees, lesson := true, strings.Join(strings.Fields(string(text)), " ")
	for i, subject := range map[int]string{
		1: "With three retries", 2: "With random waits (jitter)", 3: "With a budget of 10 retries for 100 requests",
	} {
		claim := subject + " it recovers"
		if r[i].Recovered == nil {
			claim = subject + " it never recovers"
		}
		if !strings.Contains(lesson, claim) {
			t.Errorf("the lesson does not say: %s", claim)
			agrees = false
		}
	}
	return agrees
}

// experiments returns all experiments.
func experiments() []Experiment {
	return []Experiment{
		retriesExperiment(nil), breakerExperiment(nil), bulkheadExperiment(nil), deadlinesExperiment(nil),
		herdExperiment(nil), balancingExperiment(nil), rolloutExperiment(nil), identityExperiment(nil),
		costExperiment(nil),
	}
}
