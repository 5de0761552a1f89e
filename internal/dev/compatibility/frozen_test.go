//go:build long || slow

package compatibility_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/dev/compatibility"
)

const root = "../../../"

// frozen has files of every stored format, as earlier commits wrote them. It lacks those that are copies of others, so tests
// open what [compatibility.Unpack] writes.
const frozen = root + "testdata/released"

// An opener tests the frozen files whose paths below the directory of their commit match a pattern. Its first group is
// what the test opens: a file, or a directory whose files belong together.
type opener struct {
	files string
	open  func(t *testing.T, path string)
}

// buildingOpeners run the go command, so only a test with the tag "long" calls them.
var buildingOpeners = []opener{
	{`(maelstrom)/(go\.mod|node/main\.go|repros/.*)`, replayMaelstrom},
	{`(schedules)/(go\.mod|\w+_test\.go|testdata/seedbed/\w+/\d+\.schedule)`, runSchedules},
	{`(lessons)/\w+/(README\.md|\.(hints|version|finished)|(solution/)?\w+\.go)`, continueLessons},
	{`(programs)/(\w+_test\.go|server/main\.go|testdata/seedbed/\w+/.*\.repro\.json)`, replayPrograms},
	{`(protocol)/(\w+_test\.go|testdata/seedbed/\w+/.*\.repro\.json(\.fixed)?)`, replayProtocol},
	{`(zerodraws)/(\w+_test\.go|testdata/seedbed/\w+/.*\.repro\.json)`, replayZeroDraws},
	{`(inputs)/(\w+_test\.go|runs\.txt|testdata/(fuzz|rapid|seedbed)/\w+/.*)`, replayInputs},
	{`(serviceinputs)/(\w+_test\.go|(runs|go)\.txt|testdata/fuzz/\w+/.*)`, replayServiceInputs},
}

var openers = []opener{
	{`(unshrunk/.*\.repro\.json)`, replayUnshrunk},
	{`(.*\.repro\.json)`, openAndReplayList},
	{`(.*\.repro\.json\.fixed)`, openFix},
	{`(plans/every-kind\.plan\.json)`, openPlanOfEveryKind},
	{`(plans/primarybackup\.catchup\.plan\.json)`, runPlan},
	{`(histories/\w+\.(holds|violated)\.jsonl)`, checkHistory},
	{`(hunts/\w+)/(hunt\.json|results\.jsonl|lock)`, resumeHunt},
	{`(interrupted/raft)/(hunt\.json|results\.jsonl|lock|whole\.json)`, finishHunt},
	{`(playground/comparison\.url)`, openComparison},
	{`(playground/\w+\.url)`, openAddress},
	{`(live/register)/(value|\.seedbed-live/version)`, serveRegister},
	{`(live/raft)/(wal|snapshot|\.seedbed-live/version)`, serveRaft},
	{`(fleet)/(findings\.json|streams/KV_seedbed-(findings|pieces)/.*)`, openFindings},
	{`(interface/(api|signatures)\.txt)`, testedBy("internal/dev/compatibility/api_test.go")},
	{`(interface/formats\.txt)`, testedBy("internal/dev/compatibility/versions_test.go")},
	{`(interface/flags\.txt)`, testedBy("cli/compatibility_test.go")},
	{`(interface/fleet\.txt)`, testedBy("fleet/compatibility_test.go")},
	{`(interface/schema\.txt)`, testedBy("internal/dev/reference/schema_test.go")},
	{`(interface/json\.txt)`, testedBy("internal/dev/compatibility/json_test.go")},
	{`(interface/names\.txt)`, testedBy("internal/dev/compatibility/interface_test.go")},
	{`(interface/variables\.txt)`, testedBy("internal/dev/compatibility/variables_test.go")},
	{`(interface/test\.txt)`, testedBy("internal/dev/compatibility/testcommand_test.go")},
}

// testedBy is for a file that another test opens by its name, in the directory of a release.
func testedBy(test string) func(t *testing.T, file string) {
	return func(t *testing.T, file string) {
		commit := path.Base(strings.TrimSuffix(path.Dir(file), "/interface"))
		if !slices.Contains(compatibility.Releases(t, root), commit) {
			t.Errorf("testdata/releases.txt lacks %s", commit)
		}
		if !bytes.Contains(read(t, root+test), []byte(path.Base(file)+`"`)) {
			t.Errorf("%s does not open %s", test, file)
		}
	}
}

// frozenFiles returns the names of all of them, in order. Each begins with the commit that wrote the file.
func frozenFiles(t *testing.T) []string {
	t.Helper()
	return slices.Sorted(maps.Keys(compatibility.Checksums(t, root)))
}

func write(t *testing.T, file, text string) {
	t.Helper()
	err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, []byte(text), 0o666))
	if err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, file string) []byte {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestFrozenFilesAreUnchangedAndStoredOnce(t *testing.T) {
	const list = "testdata/released.sha256"
	sums := compatibility.Checksums(t, root)
	stored := make(map[string]string) // the names of the files, by their listed checksums
	check := func(name string) {
		want, listed := sums[name]
		switch {
		case !listed:
			t.Errorf("%s has no checksum: add the line that sha256sum prints for it to %s", name, list)
			return
		case fmt.Sprintf("%x", sha256.Sum256(read(t, frozen+"/"+name))) != want:
			t.Errorf("%s has changed: restore it, because users have files like it", name)
		case stored[want] != "":
			t.Errorf("%s is a copy of %s: delete the newer one, and keep its line in %s", name, stored[want], list)
		}
		stored[want] = name
	}
	err := fs.WalkDir(os.DirFS(frozen), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			check(name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, sum := range sums {
		if stored[sum] == "" {
			t.Errorf("%s is gone: restore it, because users have files like it", name)
		}
	}
}

// A frozen file could be changed or removed together with its line in the list. Only the history of the list shows that.
func TestCommittedChecksumsRemain(t *testing.T) {
	history := exec.CommandContext(t.Context(), "git", "log", "--format=", "--patch", "--no-color", "--", "testdata/released.sha256")
	history.Dir = root
	patches, _ := run(t, history, 0)
	added := regexp.MustCompile(`(?m)^\+(\w{64})  testdata/released/(.*)$`).FindAllStringSubmatch(patches, -1)
	if len(added) == 0 {
		t.Fatal("no commit has added a checksum to testdata/released.sha256")
	}
	first := make(map[string]string)
	for _, line := range added { // the newest commit comes first, so the oldest checksum of a name stays
		first[line[2]] = line[1]
	}

	sums := compatibility.Checksums(t, root)
	for name, sum := range first {
		// The description of an interface is no stored data, and goes when a later release has its own.
		commit, below, _ := strings.Cut(name, "/")
		replaced := strings.HasPrefix(below, "interface/") && commit != compatibility.Latest(t, root)
		if !replaced && sums[name] != sum {
			t.Errorf("%s was committed with the checksum %s: restore the file and its line", name, sum)
		}
	}
}

func TestUnpackedFilesHaveTheirChecksums(t *testing.T) {
	all := compatibility.Unpack(t, root, "")
	for name, want := range compatibility.Checksums(t, root) {
		got := fmt.Sprintf("%x", sha256.Sum256(read(t, all+"/"+name)))
		if got != want {
			t.Errorf("%s has the checksum %s, want %s", name, got, want)
		}
	}
}

func (o opener) pattern() *regexp.Regexp {
	return regexp.MustCompile(`^(\w+/)` + o.files + `$`)
}

func TestEachFrozenFileHasATest(t *testing.T) {
	untested := frozenFiles(t)
	for _, o := range slices.Concat(openers, buildingOpeners) {
		untested = slices.DeleteFunc(untested, o.pattern().MatchString)
	}
	for _, file := range untested {
		t.Errorf("no test opens %s", file)
	}
}

func TestFrozenFilesOpen(t *testing.T) {
	openAll(t, openers, func(string) bool { return true })
}

// openAll opens the frozen files of the commits that are wanted.
func openAll(t *testing.T, openers []opener, wanted func(commit string) bool) {
	all := compatibility.Unpack(t, root, "")
	files := frozenFiles(t)
	for _, o := range openers {
		pattern := o.pattern()
		var names []string
		for _, file := range files {
			found := pattern.FindStringSubmatch(file)
			if found != nil {
				names = append(names, found[1]+found[2])
			}
		}
		files = slices.DeleteFunc(files, pattern.MatchString) // the first opener that matches counts
		if len(names) == 0 {
			t.Errorf("no frozen file matches %s", o.files)
		}
		for _, name := range slices.Compact(names) {
			commit, _, _ := strings.Cut(name, "/")
			if wanted(commit) {
				t.Run(name, func(t *testing.T) { o.open(t, all+"/"+name) })
			}
		}
	}
}

// copyOf returns a copy of a frozen directory, for programs that write to it.
func copyOf(t *testing.T, dir string) string {
	t.Helper()
	to := t.TempDir()
	if err := os.CopyFS(to, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return to
}

// decode keeps all digits of numbers, since a seed has 64 bits.
func decode(t *testing.T, text []byte) (value any) {
	t.Helper()
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(&value); err != nil {
		t.Fatal(err)
	}
	return value
}

// checkWhole checks that nothing of a stored JSON value is lost or different in what was written after reading it.
// The latter may have further fields.
func checkWhole(t *testing.T, where string, stored, written any) {
	t.Helper()
	switch stored := stored.(type) {
	case map[string]any:
		if written, ok := written.(map[string]any); ok {
			delete(stored, "searchVersion") // these two chose among earlier searches, so readers drop them
			delete(stored, "byType")
			for name, value := range stored {
				checkWhole(t, path.Join(where, name), value, written[name])
			}
			return
		}
	case []any:
		if written, ok := written.([]any); ok && len(written) == len(stored) {
			for i := range stored {
				checkWhole(t, path.Join(where, fmt.Sprint(i)), stored[i], written[i])
			}
			return
		}
	case string: // 1200ms is written as 1.2s
		if d, err := time.ParseDuration(stored); err == nil && d.String() == written {
			return
		}
	}
	if diff := cmp.Diff(stored, written); diff != "" {
		t.Errorf("%s (-stored +read):\n%s", where, diff)
	}
}
