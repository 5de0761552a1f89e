package fleet_test

import (
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// checkNoSecrets gives a world with secrets to all front ends, and searches all that they print and write.
func checkNoSecrets(t *testing.T, program, end string) {
	commands := []string{
		"-test.v -test.run=TestRun -test.artifacts",
		"-test.v -test.run=TestRun", // with the saved failure
		"run world --explain --html page.html --postmortem report.md --trace trace.txt",
		"run world --explain --format json",
		"hunt world --seeds 2 --resume saved --format json",
		"hunt world --seeds 2 --fleet embedded://127.0.0.1:0",
	}
	for _, format := range []string{"jsonl", "csv", "otlp.json", "perfetto.json", "shiviz", "edn", "prom"} {
		commands = append(commands, "run world --trace trace."+format)
	}
	search := func(where string, text []byte) {
		at := bytes.Index(text, []byte("sesame"))
		if at >= 0 {
			t.Errorf("%s has a secret: %q", where, text[max(0, at-200):min(len(text), at+30)])
		}
	}

	dir := t.TempDir()
	for _, args := range commands {
		c := exec.CommandContext(t.Context(), program, strings.Fields(args)...)
		c.Dir = dir
		c.Env = append(c.Environ(), "WORLD=secrets in "+end, "SEEDBED_SUMMARY=summary.md",
			"XDG_CACHE_HOME="+dir, "HOME="+dir, "LocalAppData="+dir)
		output, err := c.CombinedOutput()
		search(args, output)
		if err == nil || !bytes.Contains(output, []byte("token=***")) {
			t.Errorf("%s: %v; want a failure with the rest of its text:\n%s", args, err, output)
		}
	}

	if end == "name" { // the saved failure is recognized, with a pattern from the world or from a report
		for _, pattern := range []string{"token=sesame", `token=\*\*\*`} {
			c := exec.CommandContext(t.Context(), program, "-test.v", "-test.run=TestRun")
			c.Dir, c.Env = dir, append(c.Environ(), "WORLD=secrets in name", "SEEDBED_IGNORE="+pattern)
			output, _ := c.CombinedOutput()
			if !bytes.Contains(output, []byte("still fails, as SEEDBED_IGNORE says")) {
				t.Errorf("%s:\n%s", pattern, output)
			}
		}
	}

	files := make(map[string]string)
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		search(path, append(content, entry.Name()...))
		files[entry.Name()] = string(content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"summary.md", "page.html", "results.jsonl", "trace.edn", "trace.prom"} {
		if files[name] == "" {
			t.Errorf("%s was not written", name)
		}
	}
	trace := files["trace.txt"]
	if !strings.Contains(trace, "key=shown") || end != "unknown" && !strings.Contains(trace, "Token:33") {
		t.Errorf("the trace lacks what is no secret:\n%s", trace)
	}
}
