package slow

import "testing"

func TestThreeThirdsHaveEachSeedOnce(t *testing.T) {
	for _, n := range []uint64{3, 200, 1000, 1001} {
		next := uint64(0)
		for _, which := range []string{"0", "1", "2"} {
			from, to := third(which, n)
			if from != next || to-from < n/3 {
				t.Errorf("third %s of %d is %d to %d, want at least %d seeds from %d", which, n, from, to, n/3, next)
			}
			next = to
		}
		from, to := third("", n)
		if next != n || from != 0 || to != n {
			t.Errorf("of %d seeds, the thirds end at %d, and all are %d to %d", n, next, from, to)
		}
	}
}
