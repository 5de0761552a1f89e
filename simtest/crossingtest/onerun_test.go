//go:build long || slow

package crossingtest

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/examples/flaws"
	"seedbed.example/internal/dev/savedfailures"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	reprofile "seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/search/whatif"
	"seedbed.example/simtest"
)

// TestAFileHasOneRun compares each way to look at a saved failure with the run that the file reports.
func TestAFileHasOneRun(t *testing.T) {
	for _, saved := range savedfailures.All(t) {
		t.Run(saved.Name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			file := filepath.Join(dir, "saved.repro.json")
			saved.Repro = withList(t, saved)
			if err := saved.Repro.SaveAs(file); err != nil {
				t.Fatal(err)
			}
			served := pageOfServe(t, saved)
			command := func(args ...string) string {
				return outputOfChild(t, dir, saved, "1", append(args, file)...)
			}
			texts := map[string]string{"replay": command("replay"), "--explain": command("replay", "--explain")}
			command("view", "--html", "page.html")
			page, _ := os.ReadFile(filepath.Join(dir, "page.html"))
			if slices.ContainsFunc(flaws.All, func(f flaws.Flaw) bool { return f.Name == saved.Name }) {
				if err := saved.Repro.SaveAs(filepath.Join(dir, "testdata/seedbed/TestSavedFlaw/saved.repro.json")); err != nil {
					t.Fatal(err)
				}
				texts["go test"] = outputOfChild(t, dir, saved, "", "-test.run=^TestSavedFlaw$")
			}

			for way, text := range texts {
				printsPlan := way == "replay" && !served.Listed // with all its faults, and without the numbers of steps
				if !printsPlan && !strings.Contains(oneRow(text), oneRow(served.Headline)) {
					t.Errorf("serve shows %q, and %s prints\n%s", served.Headline, way, text)
				}
				count := len(labelOfFault.FindAllString(text, -1))
				if !printsPlan && (count != len(served.Needs.Faults) || !strings.Contains(oneRow(text), oneRow(served.Needs.String()))) {
					t.Errorf("serve shows\n%v\nand %s prints\n%s", served.Needs, way, text)
				}
			}
			for _, part := range []any{served.Violation, served.Needs} {
				text, _ := json.Marshal(part)
				if !strings.Contains(string(page), string(text)) {
					t.Errorf("serve shows %s, which the page of view lacks", text)
				}
			}
		})
	}
}

// withList returns a file as a hunt saves it, which is with a list of steps if one has the failure.
func withList(t *testing.T, saved savedfailures.Failure) *reprofile.Repro {
	if saved.Repro.Listed != nil {
		return saved.Repro
	}
	failed, err := saved.Scenario.Run(t.Context(), saved.Repro.Config())
	if err != nil {
		t.Fatal(err)
	}
	shrinker.Shrink{Scenario: saved.Scenario}.List(t.Context(), failed)
	return reprofile.NewRepro(failed)
}

var labelOfFault = regexp.MustCompile(`(?m)^ +F\d+  `)

// oneRow undoes the folding and the indentation of a text.
func oneRow(text string) string { return strings.Join(strings.Fields(text), " ") }

type servedPage struct {
	Headline, Violation string
	Needs               explain.Needs
	Listed              bool
}

// pageOfServe returns the run with which the command serve begins.
func pageOfServe(t *testing.T, saved savedfailures.Failure) servedPage {
	replay, err := replayer.Exact(t.Context(), saved.Repro, saved.Scenario, false)
	if err != nil {
		t.Fatal(err)
	}
	session, err := whatif.Open(t.Context(), saved.Scenario, saved.Repro, replay.Result, triage.In(t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	var answer struct{ Page servedPage }
	if err := json.Unmarshal(session.Answer(t.Context(), []byte(`{}`)), &answer); err != nil || answer.Page.Violation == "" {
		t.Fatalf("serve shows %+v: %v", answer, err)
	}
	return answer.Page
}

func outputOfChild(t *testing.T, dir string, saved savedfailures.Failure, asCommand string, args ...string) string {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	child := exec.CommandContext(t.Context(), self, args...)
	child.Dir, child.Env = dir, append(os.Environ(), savedVariable+"="+saved.Path, commandVariable+"="+asCommand)
	output, _ := child.CombinedOutput() // each one fails
	return string(output)
}

func TestSavedFlaw(t *testing.T) {
	for _, flaw := range flaws.All {
		if filepath.Base(os.Getenv(savedVariable)) == flaw.Name+".repro.json" {
			simtest.Run(t, 1, flaw.Flawed)
		}
	}
}
