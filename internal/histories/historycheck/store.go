package historycheck

import (
	"path/filepath"
	"slices"

	"seedbed.example/internal/histories/historyfile"
)

// looksLike has, for Maelstrom's workloads that promise less than Jepsen's, the models that their operations suggest.
var looksLike = map[string][]string{
	"g-counter":  {"counter", "g-counter"},
	"pn-counter": {"counter", "g-counter"},
	"g-set":      {"set", "set-full"},
}

// ModelOf returns the model for the recording in a file if the user names none, or "". Maelstrom writes a history to
// store/WORKLOAD/TIME, and often only that path tells its workload from one of Jepsen.
func ModelOf(r *historyfile.Recording, path string) string {
	// Stores have links named latest, and the working directory may be inside the store.
	path, err := filepath.Abs(path)
	if err == nil {
		path, err = filepath.EvalSymlinks(path)
	}
	if err != nil || !ofJepsen(r) {
		return r.Model
	}
	name := filepath.Base(filepath.Dir(filepath.Dir(path)))
	if slices.Contains(looksLike[name], r.Model) {
		return name
	}
	return r.Model
}
