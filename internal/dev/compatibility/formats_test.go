//go:build long || slow

package compatibility_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	seedbedmodule "seedbed.example/internal/base/module"
	"seedbed.example/internal/dev/compatibility"
	"seedbed.example/internal/dev/historytest"
	"seedbed.example/internal/gotest/schedules"
	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/internal/teach/compare"
	"seedbed.example/internal/teach/course"
	"seedbed.example/internal/teach/playground"
	"seedbed.example/sim"
)

func unmarshal[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatalf("%v in:\n%s", err, text)
	}
	return value
}

func openRepro(t *testing.T, file string) { checkRepro(t, read(t, file)) }

func checkRepro(t *testing.T, text []byte) {
	repro, err := store.ReadRepro(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	var written bytes.Buffer
	if err := repro.WriteJSON(&written); err != nil {
		t.Fatal(err)
	}
	stored := decode(t, seedbedmodule.Translate(text)).(map[string]any)
	delete(stored, "seedbed-repro") // it may be written in a later version
	delete(stored, "search")        // it has figures about the search that has found the run, so the reader drops it
	if v, ok := stored["violation"].(map[string]any); ok && v["kind"] == "sync.(*WaitGroup).Go.func1.1" {
		delete(v, "kind") // it does not name the function that has panicked, so the reader drops it
	}
	if p, ok := stored["parameters"].(map[string]any); ok && p["bound"] == "30s" && repro.Parameters["bound"] == "" {
		delete(p, "bound") // the test has not stated it, so the reader leaves it to the default, which is as long
	}
	checkWhole(t, "", stored, decode(t, written.Bytes()))
}

func openPlan(t *testing.T, file string) faults.Plan {
	plan, err := faults.ReadPlan(bytes.NewReader(read(t, file)))
	if err != nil {
		t.Fatal(err)
	}
	var written bytes.Buffer
	if err := plan.WriteJSON(&written); err != nil {
		t.Fatal(err)
	}
	checkWhole(t, "", decode(t, read(t, file)), decode(t, written.Bytes()))
	return plan
}

// The entries of this plan were drawn for different runs, so each is possible, but not all together.
func openPlanOfEveryKind(t *testing.T, file string) {
	shape := faults.Shape{Nodes: 5, Span: 5 * time.Second}
	if !strings.Contains(file, "bfadf2d") && !strings.Contains(file, "ebdbc4f") { // which have no programs or databases
		shape.Connections, shape.SystemCalls, shape.Threads = true, true, true
		shape.Versions = []int{2, 2, 2, 2, 0}
		shape.Databases = []sim.NodeID{5}
		shape.Actions = []string{"backup"}
	}
	for _, entry := range openPlan(t, file) {
		shape := shape
		if api, ok := entry.Fault.(faults.API); ok { // a node that the partitions of the other runs don't have
			shape.Nodes = int(api.Node)
			shape.APIs = []sim.NodeID{api.Node}
		}
		if err := (faults.Plan{entry}).Check(shape); err != nil {
			t.Error(err)
		}
	}
}

func runPlan(t *testing.T, file string) {
	openPlan(t, file)
	out, _ := seedbed(t, ".", 0, "run", "primarybackup", "--set", "span=4s", "--faults", file, "--format", "json")
	checkWhole(t, "plan", decode(t, read(t, file)), decode(t, []byte(out)).(map[string]any)["plan"])
}

// The name of a history has the verdict of the run that recorded it.
func checkHistory(t *testing.T, file string) {
	stored := read(t, file)
	recording, err := historyfile.Decode(bytes.NewReader(stored), historyfile.JSONLines)
	if err != nil {
		t.Fatal(err)
	}
	written := historytest.JSONLines(recording.History, recording.Model)
	lines := func(text []byte) any {
		all := decode(t, fmt.Appendf(nil, "[%s]", bytes.ReplaceAll(bytes.TrimSpace(text), []byte("\n"), []byte(","))))
		delete(all.([]any)[0].(map[string]any), "seedbed-history")
		return all
	}
	checkWhole(t, "", lines(stored), lines([]byte(written)))

	verdict := strings.Split(path.Base(file), ".")[1]
	out, _ := seedbed(t, ".", map[string]int{"holds": 0, "violated": 1}[verdict], "check", file, "--format", "json")
	got := unmarshal[struct {
		Verdict    string
		Operations int
	}](t, out)
	if calls := bytes.Count(stored, []byte(`"invoke"`)); got.Verdict != verdict || got.Operations != calls {
		t.Errorf("got %+v, want the verdict %s for %d operations", got, verdict, calls)
	}
}

// resumeHunt gives a hunt two more seeds.
func resumeHunt(t *testing.T, dir string) {
	work := copyOf(t, dir)
	write(t, filepath.Join(work, "plan.json"), `[{"at":"300ms","for":"500ms","fault":"isolate","node":1}]`)
	hunt := map[string]struct {
		flags string
		runs  uint64
	}{
		"lsm":    {"--mistake lsm.ackBeforeSync --ignore ^liveness --set operations=30", 10},
		"outbox": {"--mistake outbox.dualWrite", 6},
		"raft": {"--mistake raft.staleLeaderRead --faults plan.json --from 1240 " +
			"--nodes 3 --set clients=2 --set operations=20 --set span=1s", 8},
	}[path.Base(dir)]
	var failed []uint64
	for line := range strings.Lines(string(read(t, dir+"/results.jsonl"))) {
		if f := unmarshal[struct{ Failure *struct{ Seed uint64 } }](t, line).Failure; f != nil {
			failed = append(failed, f.Seed)
		}
	}
	command := fmt.Sprintf("hunt %s %s --seeds %d --resume . --shrink=false", path.Base(dir), hunt.flags, hunt.runs+2)
	out, _ := seedbed(t, work, 1, strings.Fields(command+" --format json")...)
	got := unmarshal[struct {
		Runs, EarlierRuns uint64
		Seeds             []uint64
	}](t, out)
	earlier := got.Seeds[:min(len(failed), len(got.Seeds))]
	if got.EarlierRuns != hunt.runs || got.Runs != 2 || !slices.Equal(earlier, failed) {
		t.Errorf("got %+v, want 2 runs after %d earlier ones, of which %v have failed", got, hunt.runs, failed)
	}
}

// replayMaelstrom replays the failure of a node that forwards each message only once.
func replayMaelstrom(t *testing.T, dir string) {
	files, err := filepath.Glob(dir + "/repros/*")
	if err != nil || len(files) != 1 {
		t.Fatalf("want one repro file: %v, %v", files, err)
	}
	if !hasPrograms {
		return
	}
	out, _ := seedbed(t, dir, 1, "replay", "--exact", "repros/"+filepath.Base(files[0]))
	contains(t, out, `"set-full" failed: lost`, "Reproduced")
}

type playgroundAnswer struct {
	Error  string
	Failed bool
	Run    json.RawMessage
}

func askPlayground(t *testing.T, experiment string) playgroundAnswer {
	request := []byte(`{"run": ` + experiment + `}`)
	return unmarshal[playgroundAnswer](t, string(playground.Answer(t.Context(), bundled.All(), request, nil)))
}

// fragmentOf returns what follows the # in a file with an address of the playground.
func fragmentOf(t *testing.T, file string) string {
	address, err := url.Parse(strings.TrimSpace(string(read(t, file))))
	if err != nil {
		t.Fatal(err)
	}
	return address.Fragment
}

// Each address shows a violation. The tests in internal/dev/browser also open them in the page.
func openAddress(t *testing.T, file string) {
	experiment := fragmentOf(t, file)
	answer := askPlayground(t, experiment)
	if answer.Error != "" {
		t.Fatal(answer.Error)
	}
	checkWhole(t, "", decode(t, []byte(experiment)), decode(t, answer.Run))

	// This address has a plan, but its failure depends on the latencies that its seed draws, and a seed's run may change.
	if strings.HasSuffix(filepath.ToSlash(file), "ebdbc4f/playground/shrunk.url") {
		for seed := 0; seed < 1000 && !answer.Failed; seed++ {
			answer = askPlayground(t, strings.Replace(experiment, `"seed":250`, fmt.Sprint(`"seed":`, seed), 1))
		}
	}
	if !answer.Failed {
		t.Error("the run holds, want a violation")
	}
}

// The page itself reads the address of a comparison. Here its name and its settings must still exist.
func openComparison(t *testing.T, file string) {
	address := unmarshal[struct {
		Comparison string
		Settings   compare.Settings
	}](t, fragmentOf(t, file))
	figure, err := compare.Draw(address.Comparison, 1, address.Settings, func(compare.Figure) {})
	if err != nil || len(figure.Charts) == 0 {
		t.Errorf("got %d charts and the error %v", len(figure.Charts), err)
	}
}

// learnerModule returns the directory of a module that requires today's Seedbed.
func learnerModule(t *testing.T) string {
	dir := t.TempDir()
	clone, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	_, requirements, _ := strings.Cut(string(read(t, root+"go.mod")), "\n")
	write(t, filepath.Join(dir, "go.mod"), fmt.Sprintf(
		"module example.com/learner\n%s\nrequire seedbed.example v0.0.0\nreplace seedbed.example => %q\n",
		requirements, clone))
	write(t, filepath.Join(dir, "go.sum"), string(read(t, root+"go.sum")))
	return dir
}

// repeatsFirstLesson reports whether an earlier release has the same code for the first lesson, in the same format.
func repeatsFirstLesson(t *testing.T, dir string) bool {
	unpacked := path.Dir(path.Dir(dir))
	content := func(release string) (all string) {
		for _, name := range []string{".version", "counter.go", "solution/counter.go"} {
			text, _ := os.ReadFile(path.Join(unpacked, release, "lessons/promise", name)) // the oldest has no .version
			all += string(text)
		}
		return all
	}
	own := path.Base(path.Dir(dir))
	for _, release := range compatibility.Releases(t, root) {
		if content(release) == content(own) {
			return release != own
		}
	}
	return false
}

// All lessons were started. For the first, the learner has also asked for a hint and for the solution.
func continueLessons(t *testing.T, dir string) {
	module := learnerModule(t)
	lessons := filepath.Join(module, "lessons")
	if err := os.CopyFS(lessons, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	finished, _ := filepath.Glob(dir + "/*/.finished")
	list, _ := seedbed(t, module, 0, "learn")
	if got := strings.Count(list, "  finished  "); got != len(finished) {
		t.Errorf("%d lessons are finished, want %d:\n%s", got, len(finished), list)
	}
	out, _ := seedbed(t, module, 0, "learn", "hint", "promise")
	contains(t, out, "Hint 2 of")
	if !repeatsFirstLesson(t, dir) {
		out, _ = seedbed(t, module, 1, "learn", "check", "promise")
		contains(t, out, "passes in the world", "FAILS in the world")
		write(t, filepath.Join(lessons, "promise", "counter.go"), string(read(t, dir+"/promise/solution/counter.go")))
		out, _ = seedbed(t, module, 0, "learn", "check", "promise")
		contains(t, out, "All worlds hold")
	}

	// To check every lesson would take minutes. What can break is that today's worlds compile with the code.
	started, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range started {
		lesson, ok := course.Find(entry.Name())
		if !ok { // a challenge, which is a program without worlds
			if !regexp.MustCompile(`(?m)^` + entry.Name() + ` .* started`).MatchString(list) {
				t.Errorf("%s is no started lesson or challenge:\n%s", entry.Name(), list)
			}
			continue
		}
		code, _ := filepath.Glob(filepath.Join(lessons, lesson.ID, "*.go"))
		solution, _ := filepath.Glob(filepath.Join(lessons, lesson.ID, "solution", "*.go"))
		for _, file := range append(code, solution...) { // as learn check does
			write(t, file, string(seedbedmodule.Translate(read(t, file))))
		}
		write(t, filepath.Join(lessons, lesson.ID, "worlds_test.go"), lesson.Worlds())
	}
	compile := exec.CommandContext(t.Context(), "go", "vet", "-atomic", "./...") // one analyzer, for the type check
	compile.Dir = module
	run(t, compile, 0)
}

// The store of the findings needs a NATS server, which only the module fleet has. findings.json is what the release
// printed for that store.
func openFindings(t *testing.T, dir string) {
	testedBy("fleet/compatibility_test.go")(t, dir)
	type finding struct{ Repro string }
	findings := unmarshal[struct{ Findings []finding }](t, string(read(t, dir+"/findings.json"))).Findings
	if len(findings) != 2 {
		t.Errorf("%d findings, want 2", len(findings))
	}
	for _, f := range findings {
		checkRepro(t, []byte(f.Repro))
	}
}

// sameRuns matches a schedule that was found with today's scheduling points.
var sameRuns = regexp.MustCompile(`^version [6-9]`)

// originLines matches the lines in which a schedule says since version 8 where it was saved.
var originLines = regexp.MustCompile(`(?m)^platform (.*)\nsources (.*)$`)

// checkOrigin checks that those lines are read. A run of the schedule does not show that, since it fails without them too.
func checkOrigin(t *testing.T, file string) {
	stored := originLines.FindStringSubmatch(string(read(t, file)))
	if stored == nil {
		return
	}
	got := schedules.OriginOf(file)
	if got.Platform != stored[1] || got.Sources != stored[2] {
		t.Errorf("%s has the origin %+v, want:\n%s", file, got, stored[0])
	}
}

// runSchedules checks that each test of a directory fails with its schedule, and passes without it. An older schedule may
// need the search that renews it.
func runSchedules(t *testing.T, dir string) {
	failures := map[string]string{
		"TestCounter":                  "got 1, want 2",
		"TestAnswerComesBeforeTimeout": "although the answer is there",
		"TestLeak":                     "leak: ",
		"TestHang":                     "hang: ",
		"TestSameDay":                  "the day has changed",
		"TestSleep":                    "overslept",
		"TestSuite":                    "the file is empty",
		"TestEuro":                     "wrong currency",
		"TestWithoutWatcher":           "a watcher is running",
		"TestLoggedVotes":              "a vote is lost after 8.50",
		"TestPool":                     "the newer item is gone",
		"TestPorts":                    "two ports are used twice",
		"TestProcessors":               "it has 37 processors",
		"TestLateWorkers":              "most workers are late",
	}
	saved, err := filepath.Glob(dir + "/testdata/seedbed/*/*.schedule")
	if err != nil || len(saved) == 0 {
		t.Fatalf("no schedules: %v", err)
	}
	work := copyOf(t, dir)
	out, _ := seedbed(t, work, 1, "test", "-vet=off", "-count=1", ".")
	for _, file := range saved {
		checkOrigin(t, file)
		test := filepath.Base(filepath.Dir(file))
		contains(t, out, "--- FAIL: "+test, failures[test])
		atOnce := "schedule: testdata/seedbed/" + test + "/" + filepath.Base(file)
		if sameRuns.Match(read(t, file)) || strings.Contains(out, atOnce) {
			contains(t, out, atOnce)
		} else {
			contains(t, out, "Saved: testdata/seedbed/"+test+"/")
			t.Logf("%s fails after a search", test)
		}
	}
	if err := os.RemoveAll(filepath.Join(work, "testdata")); err != nil {
		t.Fatal(err)
	}
	// On several threads the bugs could strike by chance.
	seedbed(t, work, 0, "test", "-vet=off", "-count=1", "-cpu=1", ".")
}
