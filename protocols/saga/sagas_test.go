package saga

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

// The model is a list of all sagas, which is searched from its start.
func TestSagasAreFoundByOrderAndProgress(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, model := newSagas(), []*Saga(nil)
		for range rapid.IntRange(0, 30).Draw(t, "changes") {
			saga := Saga{
				Order: Order{ID: fmt.Sprint(rapid.IntRange(1, 6).Draw(t, "order"))},
				Phase: rapid.SampledFrom([]Phase{placed, doing, completed, aborted}).Draw(t, "phase"),
			}
			i := slices.IndexFunc(model, func(before *Saga) bool { return before.ID == saga.ID })
			switch {
			case i < 0:
				model = append(model, &saga)
			case model[i].Ended():
				continue // for good
			default:
				model[i] = &saga
			}
			if err := s.Apply(encode(&saga)); err != nil {
				t.Fatal(err)
			}
			if rapid.Bool().Draw(t, "restart") {
				restored := newSagas()
				if err := restored.Restore(s.Snapshot()); err != nil {
					t.Fatal(err)
				}
				s = restored
			}
			var unfinished *Saga
			if i := slices.IndexFunc(model, func(saga *Saga) bool { return !saga.Ended() }); i >= 0 {
				unfinished = model[i]
			}
			if diff := cmp.Diff(model, s.All()) + cmp.Diff(unfinished, s.unfinished()); diff != "" {
				t.Fatalf("all and the first unfinished (-want +got):\n%s", diff)
			}
		}
		if s.find("none") != nil {
			t.Error("found an order that was not placed")
		}
	})
}
