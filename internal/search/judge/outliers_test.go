package judge_test

import (
	"fmt"
	"testing"

	"seedbed.example/internal/search/judge"
)

func TestOnlyRunsFarBeyondTheAverageAreOutliers(t *testing.T) {
	var costs judge.Costs
	for seed := range uint64(1000) {
		costs.Add(seed, 100+seed%100)
	}
	costs.Add(1000, 900)
	if got := costs.Outliers(); got != nil {
		t.Errorf("got %v, want none", got)
	}
	costs.Add(1001, 15_000)
	const want = "[seed 1001 (15,000 events, 100 times the average)]"
	if got := fmt.Sprint(costs.Outliers()); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
