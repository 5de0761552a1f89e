package readers

import (
	"bytes"
	"encoding/csv"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// textFields returns what the fields of each event must show, from the column "node" on.
func textFields(r *runner.Result) (records [][]string) {
	name := func(id sim.NodeID) string {
		if id == 0 {
			return ""
		}
		return r.World.Name(id)
	}
	for _, e := range r.World.Trace().Events {
		var record []string
		for _, text := range []string{name(e.Node), string(e.Kind), name(e.Peer), e.Name, e.Detail, e.Effect} {
			record = append(record, shown(text, tabsAndNewlines))
		}
		records = append(records, record)
	}
	return records
}

// readCSV returns the fields of each event from the column "node" on.
func readCSV(t reporter, file []byte) [][]string {
	t.Helper()
	records, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	if err != nil {
		t.Fatalf("%v in\n%s", err, file)
	}
	for i := range records {
		records[i] = records[i][3:]
	}
	return records[1:]
}

func TestCSVGivesTextBackAndHasNoFormulas(t *testing.T) {
	number := regexp.MustCompile(`^-[0-9]+(\.[0-9]+)?$`)
	forHostileTexts(t, func(t reporter, a, b string) {
		r := hostileRun(t, a, b)
		got := readCSV(t, exported(t, "run.csv", r))
		for _, record := range got {
			for i, field := range record {
				if strings.IndexAny(strings.TrimSpace(field), "=+-@＝＋－＠") == 0 && !number.MatchString(field) {
					t.Fatalf("%q is a formula", field)
				}
				record[i] = strings.TrimPrefix(field, "'")
			}
		}
		if want := textFields(r); !slices.EqualFunc(got, want, slices.Equal) {
			t.Fatalf("got  %q\nwant %q", got, want)
		}
	})
}
