package schedules

import (
	"cmp"
	"slices"
)

// neededSelect describes a select on which a failure without choices depends, or returns "" if it finds none.
//
// A select takes one of its ready cases by default, and that may be the very one with which the test fails. A schedule has
// only the exceptions, so shrinking can't show this. The test is run with another case for one select at a time, the
// latest first, since that is nearest to the failure.
func (s *shrinker) neededSelect() string {
	const mostRuns = 60
	s.runsLeft = affordable(selectBudget, max(s.runCost(), processCost), 0, mostRuns)
	if !s.running() {
		return ""
	}
	natural, err := s.naturalRun()
	if err != nil {
		s.err = err
		return ""
	}
	selects := slices.DeleteFunc(slices.Clone(natural.events), func(e event) bool { return e.kind != zero+choose })
	if len(selects) == 0 {
		return ""
	}
	d, err := s.Binary.describer(s.ctx, natural)
	if err != nil {
		s.err = err
		return ""
	}
	for _, e := range slices.Backward(selects) {
		if _, passes := s.firstThat(s.withOtherCases(e), (*result).passed); passes {
			return d.selectText(e)
		}
	}
	return ""
}

// withOtherCases returns the runs in which a select takes another case. An answer that is too high stands for the last.
func (s *shrinker) withOtherCases(e event) (requests []request) {
	for _, answer := range []uint32{1, 2} {
		other := Choice{goroutine: e.goroutine, index: e.index, kind: choose, answer: answer}
		requests = append(requests, s.with([]Choice{other}))
	}
	return requests
}

// selectText says where a select is that has taken its default case.
func (d *describer) selectText(e event) string {
	place, ok := d.find(e.stack, ofUser)
	if !ok {
		place, _ = d.find(e.stack, outsideOfSync)
	}
	return place.String() + d.source(place) + whichCase(cmp.Or(d.names[e.goroutine], earlierGoroutine))
}

// whichCase returns the line that follows the place of a select. It gives no number of a case, because the compiler
// sorts them: the runtime has the sends first, and then the receives in reverse order.
func whichCase(goroutine string) string {
	return "\n      here several cases are ready, and it matters which one " + goroutine + " takes"
}
