package main

import (
	"os"
	"path/filepath"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/models"
)

func TestEachWorkloadHasItsVerdictInBothFormatsAndForPorcupine(t *testing.T) {
	for _, w := range workloads {
		operations, want := 200, checkers.Holds
		if w.stale {
			operations, want = 10_000, checkers.Violated
		}
		if w.isLinearizable(operations) == w.stale {
			t.Errorf("%s: Porcupine disagrees with the verdict %s", w.name, want)
		}
		for name, format := range map[string]historyfile.Format{"h.jsonl": historyfile.JSONLines, "h.edn": historyfile.JepsenEDN} {
			path := filepath.Join(t.TempDir(), name)
			if err := w.write(path, operations); err != nil {
				t.Fatal(err)
			}
			file, err := os.Open(path)
			if err != nil {
				t.Fatal(err)
			}
			defer file.Close()
			r, err := historyfile.Decode(file, format)
			if err != nil {
				t.Fatalf("%s, %s: %v", w.name, name, err)
			}
			model, _ := models.Find(w.model)
			got := checkers.Linearizable(t.Context(), r.History, model, 0).Verdict
			if got != want || r.History.Len() != operations {
				t.Errorf("%s, %s: %d operations, %s, want %d, %s", w.name, name, r.History.Len(), got, operations, want)
			}
		}
	}
}
