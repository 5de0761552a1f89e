//go:build long || slow

package runpage

import (
	"bytes"
	"encoding/json"
	"regexp"
	"testing"

	"seedbed.example/internal/report/page"
	"seedbed.example/sim/history"
)

// The same scripts draw both pages, so a field that a run always has must not be missing in a history.
func TestPageOfAHistoryHasTheRequiredFieldsOfARun(t *testing.T) {
	var file bytes.Buffer
	if err := (&page.Check{History: new(history.History)}).Write(&file); err != nil {
		t.Fatal(err)
	}
	data := regexp.MustCompile(`id="data">\[(.*)\]</script>`).FindSubmatch(file.Bytes())
	if data == nil {
		t.Fatal("the page has no data")
	}
	empty, err := json.Marshal(run{})
	if err != nil {
		t.Fatal(err)
	}
	ofHistory := fieldsOf(t, data[1])
	for name := range fieldsOf(t, empty) {
		if ofHistory[name] == nil {
			t.Errorf("the page of a history lacks the field %q", name)
		}
	}
}

func fieldsOf(t *testing.T, object []byte) (fields map[string]json.RawMessage) {
	if err := json.Unmarshal(object, &fields); err != nil {
		t.Fatal(err)
	}
	return fields
}
