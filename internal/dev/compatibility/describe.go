package compatibility

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
)

// Offers checks that today's facts about an interface include each line of a frozen description. If the file does
// not exist, Offers writes it and fails: that is how the description of a new release is made.
func Offers(t *testing.T, file string, facts []string) {
	t.Helper()
	facts = slices.Compact(slices.Sorted(slices.Values(facts)))
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) && !t.Failed() {
		if err = os.WriteFile(file, []byte(strings.Join(facts, "\n")+"\n"), 0o644); err == nil {
			t.Fatalf("%s did not exist, and has been written", file)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, fact := range strings.Split(strings.TrimSpace(string(text)), "\n") {
		if _, found := slices.BinarySearch(facts, fact); !found {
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
