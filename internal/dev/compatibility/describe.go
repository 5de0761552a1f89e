package compatibility

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Releases returns the released commits, the oldest first. Root is the path of the repository.
func Releases(t *testing.T, root string) []string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, "testdata", "releases.txt"))
	if err != nil {
		t.Fatal(err)
	}
	return strings.Fields(string(text))
}

// Latest returns the released commit whose interface is promised.
func Latest(t *testing.T, root string) string {
	t.Helper()
	releases := Releases(t, root)
	return releases[len(releases)-1]
}

// description returns the path of a file that describes a part of the latest release's interface, with a fact in each line.
func description(t *testing.T, root, name string) string {
	t.Helper()
	return filepath.Join(root, "testdata", "released", Latest(t, root), "interface", name)
}

// Promised returns the facts of the description with a name, such as "flags.txt".
func Promised(t *testing.T, root, name string) []string {
	t.Helper()
	text, err := os.ReadFile(description(t, root, name))
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

// Offers checks that today's facts about an interface include all that are [Promised]. If the latest release lacks
// this description, Offers writes it and fails: that is how a new release is described.
func Offers(t *testing.T, root, name string, facts []string) {
	t.Helper()
	facts = slices.Compact(slices.Sorted(slices.Values(facts)))
	file := description(t, root, name)
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) && !t.Failed() {
		if err := os.WriteFile(file, []byte(strings.Join(facts, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
		t.Errorf("%s did not exist, and has been written", file)
	}
	for _, fact := range Promised(t, root, name) {
		if _, ok := slices.BinarySearch(facts, fact); !ok {
			t.Errorf("the release has this, which is gone or has changed: %s", fact)
		}
	}
}

// Fields returns a fact for each field in the JSON output of a command, with its path and type, such as
// "run $.violations[].checker string". A null says nothing about its type, and is left out.
func Fields(t *testing.T, command, output string) (facts []string) {
	t.Helper()
	var walk func(path string, value any)
	walk = func(path string, value any) {
		var kind string
		switch value := value.(type) {
		case nil:
			return
		case bool:
			kind = "boolean"
		case float64:
			kind = "number"
		case string:
			kind = "string"
		case []any:
			kind = "array"
			for _, item := range value {
				walk(path+"[]", item)
			}
		case map[string]any:
			kind = "object"
			// The fields of a fault depend on its kind, and so on what a search has drawn. The frozen plans guard them.
			if strings.HasSuffix(path, ".plan[]") || strings.HasSuffix(path, ".notInjected[]") {
				break
			}
			keysAreData := strings.HasSuffix(path, ".injected") || strings.HasSuffix(path, ".detections")
			for name, field := range value {
				if keysAreData {
					name = "*"
				}
				walk(path+"."+name, field)
			}
		}
		facts = append(facts, command+" "+path+" "+kind)
	}
	var value any
	if err := json.Unmarshal([]byte(output), &value); err != nil {
		t.Fatalf("%s: %v in:\n%s", command, err, output)
	}
	walk("$", value)
	return facts
}
