package schedules

import "testing"

func TestHeadlineOfATesterThatReportsByItself(t *testing.T) {
	for _, c := range []struct {
		phase                 uint64
		output, headline, way string
	}{
		{running, "2026/12/26 12:00:01 leader 2\n2026/12/26 12:00:03 entry 7 differs\n", "entry 7 differs", "entry # differs"},
		{between, "\x1b[31mFatal: no leader\x1b[0m\ncleaning up\n--- FAIL: TestA\n", "Fatal: no leader", "Fatal: no leader"},
		{between, "leader 2\n--- FAIL: TestA\n", "the test fails", ""},
	} {
		r := result{output: c.output}
		r.Phase = c.phase
		if r.headline() != c.headline || r.way() != c.way {
			t.Errorf("%q: got the headline %q and the way %q", c.output, r.headline(), r.way())
		}
	}
}
