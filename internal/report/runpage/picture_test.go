//go:build long || slow

package runpage_test

import (
	"encoding/json"
	"testing"

	"seedbed.example/internal/report/runpage"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/bundled"
)

// Servers are drawn after each handler, also under faults, and that must not change the run.
func TestEachScenarioHasAPictureAndKeepsItsHash(t *testing.T) {
	for _, s := range bundled.All() {
		t.Run(s.ID, func(t *testing.T) {
			config := runner.Config{Seed: 3}
			plain, err := s.Run(t.Context(), config)
			if err != nil {
				t.Fatal(err)
			}
			config.Record = true
			recorded, err := s.Run(t.Context(), config)
			if err != nil {
				t.Fatal(err)
			}
			if plain.Hash != recorded.Hash || plain.Verdict != recorded.Verdict {
				t.Errorf("%v with hash %v, but recorded %v with %v", plain.Verdict, plain.Hash, recorded.Verdict, recorded.Hash)
			}
			text, err := runpage.Data(t.Context(), triage.Page(s, recorded))
			if err != nil {
				t.Fatal(err)
			}
			var data struct{ Frames, Story []json.RawMessage }
			if err := json.Unmarshal(text, &data); err != nil {
				t.Fatal(err)
			}
			if len(data.Frames) == 0 || len(data.Story) < recorded.Operations {
				t.Errorf("%d states, and %d key events for %d operations", len(data.Frames), len(data.Story), recorded.Operations)
			}
		})
	}
}
