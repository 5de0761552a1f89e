package compatibility_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/explore"
)

const root = "../../"

// frozen has files of every stored format, as earlier commits wrote them.
const frozen = root + "testdata/released"

// openers has the test of each frozen file, by its path below the directory of its commit.
var openers = []struct {
	files string
	open  func(t *testing.T, file string)
}{
	{`(repros|fixed)/.*\.repro\.json`, openRepro},
}

func frozenFiles(t *testing.T) (files []string) {
	t.Helper()
	err := filepath.WalkDir(frozen, func(file string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files = append(files, filepath.ToSlash(file))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func read(t *testing.T, file string) []byte {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestFrozenFilesAreUnchanged(t *testing.T) {
	const list = frozen + ".sha256"
	sums := make(map[string]string)
	for line := range strings.Lines(string(read(t, list))) {
		sum, file, _ := strings.Cut(strings.TrimSpace(line), "  ")
		sums[root+file] = sum
	}
	for _, file := range frozenFiles(t) {
		switch want, listed := sums[file]; {
		case !listed:
			t.Errorf("%s has no checksum: add the line that sha256sum prints for it to %s", file, list)
		case fmt.Sprintf("%x", sha256.Sum256(read(t, file))) != want:
			t.Errorf("%s has changed: restore it, because users have files like it", file)
		}
		delete(sums, file)
	}
	for file := range sums {
		t.Errorf("%s is gone: restore it, because users have files like it", file)
	}
}

func TestFrozenFilesOpen(t *testing.T) {
	untested := frozenFiles(t)
	for _, opener := range openers {
		pattern := regexp.MustCompile(`^` + regexp.QuoteMeta(frozen) + `/\w+/` + opener.files + `$`)
		var rest []string
		for _, file := range untested {
			if pattern.MatchString(file) {
				t.Run(strings.TrimPrefix(file, frozen+"/"), func(t *testing.T) { opener.open(t, file) })
			} else {
				rest = append(rest, file)
			}
		}
		if len(rest) == len(untested) {
			t.Errorf("no frozen file matches %s", opener.files)
		}
		untested = rest
	}
	for _, file := range untested {
		t.Errorf("no test opens %s", file)
	}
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
	}
	if diff := cmp.Diff(stored, written); diff != "" {
		t.Errorf("%s (-stored +read):\n%s", where, diff)
	}
}

func openRepro(t *testing.T, file string) {
	repro, err := explore.OpenRepro(file)
	if err != nil {
		t.Fatal(err)
	}
	var written bytes.Buffer
	if err := repro.WriteJSON(&written); err != nil {
		t.Fatal(err)
	}
	stored := decode(t, read(t, file)).(map[string]any)
	delete(stored, "seedbed-repro") // it may be written in a later version
	checkWhole(t, "", stored, decode(t, written.Bytes()))
}
