package garbage

import (
	"runtime/debug"
	"testing"
)

func TestTheHeapGrowsLessNearItsSize(t *testing.T) {
	for live, want := range map[uint64]int{0: 400, 10: 400, 100: 200, 200: 50, 290: 20, 1000: 20} {
		if got := growth(live, 300); got != want {
			t.Errorf("growth(%d, 300) = %d, want %d", live, got, want)
		}
	}
}

func TestStopRestoresTheSetting(t *testing.T) {
	t.Setenv("GOGC", "")
	defer debug.SetGCPercent(debug.SetGCPercent(77))
	stop := CollectNear(1 << 40)
	during := debug.SetGCPercent(mostGrowth)
	stop()
	if after := debug.SetGCPercent(77); during != mostGrowth || after != 77 {
		t.Errorf("got %d%% and then %d%%, want %d%% and 77%%", during, after, mostGrowth)
	}
}
