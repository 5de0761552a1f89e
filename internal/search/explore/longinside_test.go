//go:build long || slow

package explore

import (
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/spectest"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
)

func TestHuntIsTheSameWhenItIsResumedOrDivided(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		spec := drawHuntSpec(rt)
		sent := spectest.ViaJSON(rt, spec) // as a fleet does
		h, err := HuntOf(sent, []*runner.Scenario{spectest.Echo()})
		if err != nil {
			rt.Fatal(err)
		}
		spectest.Same(rt, "hunt", spec, h.Define())
		h.Seeds, h.KeepGoing = 4, true
		whole, err := h.Run(t.Context())
		if err != nil {
			rt.Fatal(err)
		}
		type result struct {
			Verdict  checkers.Verdict
			Reason   string
			Ignored  uint64
			Failures []store.Failure
		}
		resultOf := func(r *Report) result {
			return spectest.ViaJSON(rt, result{r.Verdict(), r.Reason(), r.IgnoredRuns(), r.Failures})
		}

		parts := make(chan *Part, 1)
		parts <- spectest.ViaJSON(rt, whole.Part())
		close(parts)
		spectest.Same(rt, "parts", resultOf(whole), resultOf(h.Collect(t.Context(), parts)))

		dir := t.TempDir()
		var resumed *Report
		for _, h.Seeds = range []uint64{2, 4, 4} {
			session, err := OpenSession(dir, &h)
			if err == nil {
				resumed, err = session.Run(t.Context(), h)
			}
			if err != nil {
				rt.Fatal(err)
			}
		}
		spectest.Same(rt, "saved state", resultOf(whole), resultOf(resumed))
	})
}
