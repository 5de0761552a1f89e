package grading

import (
	"context"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"seedbed.example/internal/teach/course"
)

var quorum = Lesson{course.Lesson{ID: "quorum"}}

func TestFindsTheCode(t *testing.T) {
	for names, want := range map[string]string{
		"store.go old/store.go":                              ".",
		"a/lessons/quorum/store.go a/lessons/disk/d.go b.go": "a/lessons/quorum",
		"week4/store.go __MACOSX/quorum/store.go":            "week4",
		"quorum/solution/store.go quorum/store_test.go":      "no code",
		"internal/teach/course/quorum/store.go":              "no code",
		"final/store.go final2/store.go":                     "both final and final2",
	} {
		files := make(fstest.MapFS)
		for name := range strings.FieldsSeq(names) {
			files[name] = &fstest.MapFile{Data: []byte("package quorum")}
		}
		found, err := findCode(newTree(files, submissionLimits), quorum)
		if found.dir != want && !strings.HasPrefix(fmt.Sprint(err), want) {
			t.Errorf("%s: got %q and %v, want %s", names, found.dir, err, want)
		}
	}
}

func TestACopyImportsItsOwnPackages(t *testing.T) {
	files := fstest.MapFS{
		"go.mod":             {Data: []byte("module example.com/ana")},
		"week4/store.go":     {Data: []byte(`package quorum; import ("example.com/ana/week4/a"; "example.com/ana/shared")`)},
		"shared/versions.go": {Data: []byte("package shared")},
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{"go.mod": {Data: []byte("module lessons")}}); err != nil {
		t.Fatal(err)
	}
	if err := (code{files: newTree(files, submissionLimits), dir: "week4"}).copyTo(filepath.Join(dir, "quorum"), isGoCode); err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(filepath.Join(dir, "quorum", "store.go"))
	_, err := os.Stat(filepath.Join(dir, "shared", "versions.go"))
	if err != nil || !strings.Contains(string(text), `("lessons/quorum/a"; "lessons/shared")`) {
		t.Errorf("got %s, %v", text, err)
	}
}

// hanging is an exercise whose check never ends by itself.
type hanging struct {
	Lesson
	begins func()
}

func (h hanging) check(ctx context.Context, _ code, _ string, _ uint64) (Row, error) {
	h.begins()
	<-ctx.Done()
	return Row{Result: Fail}, nil // as for a process that is killed
}

func TestATimeoutEndsOneRowAndAnInterruptionAll(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	begun := 0
	exercise := hanging{quorum, func() {
		begun++
		if begun == 3 {
			interrupt()
		}
	}}
	c := newClass(exercise, t.TempDir(), t.TempDir())
	c.Timeout = time.Nanosecond
	if err := os.CopyFS(c.Submissions, fstest.MapFS{"a b.go": {}, "a-b.go": {}, "c.go": {}, "d.go": {}}); err != nil {
		t.Fatal(err)
	}
	rows, err := c.Grade(ctx)
	if err != nil || len(rows) != 4 || begun != 3 || rows[0].Report == rows[1].Report {
		t.Fatalf("%d checks have given %+v, %v", begun, rows, err)
	}
	for i, want := range []string{"no result after", "no result after", "interrupted", "interrupted"} {
		if rows[i].Result != Unknown || !strings.HasPrefix(rows[i].Detail, want) {
			t.Errorf("got %+v, want %s", rows[i], want)
		}
	}
}

func TestAProblemWithoutAPositionIsNotTheNameOfThePackage(t *testing.T) {
	const want = "read main.go: unexpected NUL in input"
	if got := firstProblem("# lessons/quorum\n" + want + "\nFAIL\n"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCSVHasNoFormulas(t *testing.T) {
	for name, want := range map[string]string{
		`Müller, "Jo"`: `Müller, "Jo"`, "=1+1": "'=1+1", " @a": "' @a", "a;-1": "a;'-1", "ana-maria": "ana-maria",
	} {
		records, err := csv.NewReader(strings.NewReader(CSV([]Row{{Submission: name}}))).ReadAll()
		if err != nil || records[1][0] != want {
			t.Errorf("%q: got %q, %v, want %q", name, records, err, want)
		}
	}
}

func TestTranscriptKeepsTheNamesOfTests(t *testing.T) {
	var output transcript
	fmt.Fprintln(&output, "=== RUN   TestWorlds/calm")
	for range 20 {
		fmt.Fprint(&output, strings.Repeat("debug\n", 10_000))
	}
	fmt.Fprintln(&output, "PASS")
	got := output.String()
	if len(got) > 3*transcriptSize || !strings.HasPrefix(got, "=== RUN   TestWorlds/calm\ndebug\n") ||
		!strings.HasSuffix(got, "\nPASS\n") {
		t.Errorf("got %d bytes, which begin with %.50q", len(got), got)
	}
}
