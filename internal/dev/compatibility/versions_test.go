//go:build long || slow

package compatibility_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/internal/dev/compatibility"
)

// versionMarks has the pattern of the text before the version in the files of each format, by its name in the manual.
var versionMarks = map[string]string{
	"repro file":                `"seedbed-repro": ?`,
	"fault plan":                `"seedbed-plan": ?`,
	"history":                   `"seedbed-history": ?`,
	"state of a hunt":           `"seedbed-hunt": ?`,
	"schedule":                  `^version `,
	"findings of a fleet":       `"seedbed-finding": ?`,
	"address of the playground": `seedbed-playground%22%3A`,
	"directory of `sim/live`":   `"seedbed-live": ?`,
	"started lesson":            `"seedbed-lesson": ?`,
}

// formatRow matches a row of the manual's table of formats. Its groups are the name, without a link or a remark, and the
// latest version.
var formatRow = regexp.MustCompile(`(?m)^\| \[?([^],|]*[^],| ]).*\| (\d+) \|$`)

// The versions that Seedbed reads are described like an interface. So the description tells which ones the release wrote,
// also after a format has got a newer version.
func TestReleasedVersionsOfFormatsAreFrozen(t *testing.T) {
	manual := string(read(t, root+"docs/reference/compatibility.md"))
	var facts []string
	for _, row := range formatRow.FindAllStringSubmatch(manual, -1) {
		latest, _ := strconv.Atoi(row[2]) // the pattern has matched digits
		for version := 1; version <= latest; version++ {
			facts = append(facts, fmt.Sprintf("%s: %d", row[1], version))
		}
	}
	compatibility.Offers(t, root, "formats.txt", facts)

	written := make(map[string]int)
	for _, fact := range compatibility.Promised(t, root, "formats.txt") {
		format, number, _ := strings.Cut(fact, ": ")
		version, _ := strconv.Atoi(number)
		written[format] = max(written[format], version)
	}
	all := compatibility.Unpack(t, root, "")
	files := frozenFiles(t)
	for format, version := range written {
		mark, ok := versionMarks[format]
		if !ok {
			t.Errorf("versionMarks lacks the format %q", format)
			continue
		}
		if version == 1 { // such a file need not state its version
			continue
		}
		stated := regexp.MustCompile(fmt.Sprintf(`%s%d\b`, mark, version))
		hasVersion := func(name string) bool { return stated.Match(read(t, all+"/"+name)) }
		if !slices.ContainsFunc(files, hasVersion) {
			t.Errorf("no frozen file has version %d of the format %q: freeze some, as scripts/README.md says", version, format)
		}
	}
}

func TestNewerFilesAreRefused(t *testing.T) {
	const tooNew = "version 99 is too new"
	for _, c := range []struct {
		file, text string
		args       []string
		want       string
	}{
		{"a.repro.json", `{"seedbed-repro": 99, "plan": 1}`, []string{"replay", "a.repro.json"}, tooNew},
		{"plan.json", `{"steps": 1, "seedbed-plan": 99}`, []string{"run", "raft", "--faults", "plan.json"}, tooNew},
		{"a.jsonl", `{"seedbed-history": 99, "model": 1}`, []string{"check", "a.jsonl"}, "version 99"},
		{"lessons/disk/.version", `{"seedbed-lesson": 99}`, []string{"learn", "check", "disk"}, tooNew},
		{"lessons/disk/.version", `{"seedbed-lesson": 99}`, []string{"learn", "hint", "disk"}, tooNew},
		{"lessons/disk/.version", `{"seedbed-lesson": 99}`, []string{"learn", "solution"}, tooNew},
	} {
		dir := t.TempDir()
		file := filepath.Join(dir, c.file)
		write(t, file, c.text+"\n")
		_, message := seedbed(t, dir, 2, c.args...)
		contains(t, message, filepath.FromSlash(c.file), c.want)
		if left, _ := os.ReadDir(filepath.Dir(file)); len(left) != 1 || string(read(t, file)) != c.text+"\n" {
			t.Errorf("%v has changed the file or its directory, which has %v", c.args, left)
		}
	}
}

func TestStartedLessonHasAVersion(t *testing.T) {
	module := learnerModule(t)
	seedbed(t, module, 0, "learn", "start", "disk")
	contains(t, string(read(t, filepath.Join(module, "lessons", "disk", ".version"))), `"seedbed-lesson": 1`)
	seedbed(t, module, 0, "learn", "hint")
}

func TestPlaygroundAddressHasAVersion(t *testing.T) {
	first := askPlayground(t, `{"scenario": "lock", "parameters": {"operations": "5"}}`)
	contains(t, string(first.Run), `"seedbed-playground":1`)
	if again := askPlayground(t, string(first.Run)); string(again.Run) != string(first.Run) {
		t.Errorf("%s opens as %s, with the error %q", first.Run, again.Run, again.Error)
	}
	contains(t, askPlayground(t, `{"scenario": 7, "seedbed-playground": 4}`).Error, "version 4 is too new")
}
