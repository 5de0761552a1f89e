package course

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/search/testverdict"
	"seedbed.example/internal/teach/source"
)

// Rules is what has failed if the code is refused before it runs.
const Rules = "the rules of the lesson"

// Check runs the worlds with the learner's code in a directory, until one fails, and records there whether the lesson
// is finished. From is the first seed of each world.
func (l Lesson) Check(ctx context.Context, place source.Place, dir string, from uint64) (Outcome, error) {
	code, err := codeDigest(dir)
	if err != nil {
		return Outcome{}, err
	}
	broken, notes, err := l.Inspect(dir)
	if err != nil {
		return Outcome{}, err
	}
	o := Outcome{Verdict: checkers.Violated, Failed: Rules, Report: strings.Join(broken, "\n")}
	if len(broken) == 0 {
		if o, err = l.runWorlds(ctx, place, dir, from); err != nil {
			return o, err
		}
	}
	if o.Verdict != checkers.Holds && len(notes) > 0 {
		o.Report += "\n\n" + strings.Join(notes, "\n")
	}
	return o, recordProgress(dir, code, o.Verdict == checkers.Holds)
}

func (l Lesson) runWorlds(ctx context.Context, place source.Place, dir string, from uint64) (Outcome, error) {
	// Saved failures of the worlds would run first. The rest of testdata is the learner's.
	if err := os.RemoveAll(filepath.Join(dir, "testdata", "seedbed", "TestWorlds")); err != nil {
		return Outcome{}, err
	}
	temporary, err := os.MkdirTemp("", "seedbed")
	if err != nil {
		return Outcome{}, err
	}
	defer os.RemoveAll(temporary)
	place.Dir, err = filepath.Abs(dir)
	if err != nil {
		return Outcome{}, err
	}
	overlay, err := l.writeOverlay(place.Dir, temporary)
	if err != nil {
		return Outcome{}, err
	}
	test := worldsCommand(ctx, place, "-overlay", overlay)
	test.Env = Environment(test.Env, from)
	var printed strings.Builder
	test.Stdout, test.Stderr = &printed, &printed
	result, err := testverdict.Run(test, testverdict.Seeds)
	if err != nil || ctx.Err() != nil {
		return Outcome{}, cmp.Or(ctx.Err(), err)
	}
	output := printed.String()
	o := ReadOutcome(output, result)
	o.Repro = SavedFailure(output, dir)
	return o, nil
}

// With optimizations, the stack of an endless loop can lack the learner's function, or have a wrong line.
const unoptimized = "-gcflags=-N -l"

// worldsCommand returns the go command that runs the worlds in a place, whose directory is absolute.
func worldsCommand(ctx context.Context, place source.Place, flags ...string) *exec.Cmd {
	// There is no timeout, so that a busy computer makes the same runs. The simulator ends a run that is stuck.
	rest := []string{"-count=1", "-v", "-failfast", "-short=false", "-timeout=0",
		unoptimized, "-artifacts", "-outputdir", place.Dir, "-run=^TestWorlds$", "."}
	test := place.Command(ctx, slices.Concat([]string{"test"}, flags, rest)...)
	test.WaitDelay = pipeDelay
	return test
}

// pipeDelay is how long the children of a command that has been interrupted may keep its output open.
const pipeDelay = 2 * time.Second

// Environment returns the variables for a test that begins with a seed, and whose reports are for a learner. It removes
// those that are left from other tests, which would select fewer runs or ignore failures.
func Environment(variables []string, from uint64) []string {
	variables = slices.DeleteFunc(variables, func(v string) bool { return strings.HasPrefix(v, "SEEDBED_") })
	variables = append(variables, audience.Learner)
	if from == 0 {
		return variables
	}
	return append(variables, fmt.Sprint("SEEDBED_FROM=", from))
}

// writeOverlay writes a file for the flag -overlay that adds the worlds to the code in a directory. In code that was
// begun when Seedbed had another module path, it also changes the imports.
func (l Lesson) writeOverlay(dir, temporary string) (path string, err error) {
	files := make(map[string][]byte)
	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}
	for _, e := range entries {
		if filepath.Ext(e.Name()) != ".go" {
			continue
		}
		text, _ := os.ReadFile(filepath.Join(dir, e.Name())) // the go command reports what it can't read
		if current := module.Translate(text); !bytes.Equal(current, text) {
			files[e.Name()] = current
		}
	}
	files["worlds_test.go"] = []byte(l.Worlds())
	replace := make(map[string]string)
	for name, text := range files {
		replace[filepath.Join(dir, name)] = filepath.Join(temporary, name)
		if err := os.WriteFile(filepath.Join(temporary, name), text, 0o666); err != nil {
			return "", err
		}
	}
	path = filepath.Join(temporary, "overlay.json")
	return path, jsonfile.Write(path, map[string]any{"Replace": replace})
}
