package triage

import (
	"context"
	"os"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
)

// A Keeper saves the failures of a hunt that keeps going as they are found, one of each symptom. Their triage may be hours
// away, and a process that is killed before that leaves these files behind.
type Keeper struct {
	Scenario *runner.Scenario
	Path     func(*store.Repro) string // as in [Triage]

	looked int                         // at so many failures of the hunt
	files  map[shrinker.Symptom]string // has each symptom that was seen, with "" if that has no file
}

// UnshrunkSuffix ends the name of each file of a keeper.
const UnshrunkSuffix = "-unshrunk" + store.ReproSuffix

// mostSymptoms limits the files of a hunt whose failures all look different.
const mostSymptoms = 20

// Unseen returns those of all failures so far that are the first with their symptom, and that it has not returned before.
func (k *Keeper) Unseen(all []store.Failure) (unseen []store.Failure) {
	if k.files == nil {
		k.files = make(map[shrinker.Symptom]string)
	}
	for _, f := range all[k.looked:] {
		symptom := shrinker.SymptomOf(&f.Violations[0])
		_, seen := k.files[symptom]
		if !seen && len(k.files) < mostSymptoms {
			k.files[symptom] = ""
			unseen = append(unseen, f)
		}
	}
	k.looked = len(all)
	return unseen
}

// Save writes the repro file of a result of [Keeper.Unseen], and returns its path. If it can't, it returns "", and leaves
// the error to the triage.
func (k *Keeper) Save(ctx context.Context, f store.Failure) string {
	if f.Stuck {
		return ""
	}
	// A file has the plan and the parameters that the run has drawn, which a failure lacks.
	result, err := executor.Repeat(ctx, k.Scenario, f.Config())
	if err != nil || result.Verdict != checkers.Violated {
		return ""
	}
	repro := store.NewRepro(result)

	// The name is its own, so that removing the file never removes the one of a triage.
	path := strings.TrimSuffix(k.Path(repro), store.ReproSuffix) + UnshrunkSuffix
	if _, err := os.Lstat(path); err == nil { // an earlier hunt has left it, and it may be the user's by now
		return path
	}
	if err := repro.SaveAs(path); err != nil {
		return ""
	}
	k.files[shrinker.SymptomOf(&f.Violations[0])] = path
	return path
}

// Replace removes the file with the symptom of a violation, for which a triage has saved a better one.
func (k *Keeper) Replace(v *checkers.Violation) { k.remove(shrinker.SymptomOf(v)) }

// ReplaceAll removes all files, when the triage of the whole hunt is done.
func (k *Keeper) ReplaceAll() {
	for symptom := range k.files {
		k.remove(symptom)
	}
}

func (k *Keeper) remove(symptom shrinker.Symptom) {
	path := k.files[symptom]
	if path != "" {
		_ = os.Remove(path) // at worst the failure has two files
		k.files[symptom] = ""
	}
}
