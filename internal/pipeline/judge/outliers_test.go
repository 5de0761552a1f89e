package judge

import (
	"fmt"
	"testing"
	"time"
)

func TestOnlyRunsFarBeyondTheAverageAreOutliers(t *testing.T) {
	var costs Costs
	for seed := range uint64(1000) {
		costs.Add(seed, 100+seed%100, 10*time.Millisecond)
	}
	costs.Add(1000, 900, 900*time.Millisecond)
	if got := costs.Outliers(); got != nil {
		t.Errorf("got %v, want none", got)
	}
	costs.Add(1001, 15_000, 10*time.Millisecond)
	costs.Add(1002, 100, 12*time.Second)
	const want = "[seed 1001 (15,000 events, 100 times the average) seed 1002 (12s, 1102 times the average)]"
	if got := fmt.Sprint(costs.Outliers()); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
