package assertion

import (
	"fmt"
	"strings"
	"testing"
)

func line(fields string) []byte { return []byte(`{"antithesis_assert":{` + fields + `}}`) }

func TestMalformedLinesAreErrors(t *testing.T) {
	for text, want := range map[string]string{
		`{"antithesis_assert":`:          "want a JSON object",
		`null`:                           "want a JSON object",
		`{"a":1,"antithesis_assert":{}}`: "with one field",
		`{"antithesis_assert":null}`:     `"hit" and "condition"`,
		string(line(`"hit":true,"assert_type":"always"`)):   `"hit" and "condition"`,
		string(line(`"hit":"yes"`)):                         "hit",
		string(line(`"hit":true,"condition":true,"id":""`)): "want always, sometimes or reachability",
	} {
		if _, _, err := Parse([]byte(text)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want an error with %q", text, err, want)
		}
	}
}

func TestOnlyErrorsAreAboutErrors(t *testing.T) {
	for _, test := range []struct {
		kind, message, details string
		want                   bool
	}{
		{"reachability", "state is reset", `{"err":{}}`, true},
		{"reachability", "Failed to open the log", `null`, true},
		{"reachability", "write error", `null`, true},
		{"always", "appended", `{"syncErr":"broken"}`, true},
		{"always", "appended", `{"cause":"sync wal: input/output error"}`, true},
		{"always", "one leader", `{"term":3,"err":null}`, false},
		{"always", "commits survive a failure", `{}`, false},
		{"reachability", "two leaders", `{"term":3}`, false},
		{"reachability", "entry lost after a write error", `[1]`, false},
	} {
		a, _, err := Parse(line(fmt.Sprintf(`"hit":true,"condition":false,"assert_type":%q,"message":%q,"details":%s`,
			test.kind, test.message, test.details)))
		if err != nil {
			t.Fatal(err)
		}
		if a.AboutError() != test.want {
			t.Errorf("%+v: got %v", test, !test.want)
		}
	}
}
