package faults_test

import (
	"strings"
	"testing"

	"seedbed.example/internal/run/faults"
)

func TestMistypedPlans(t *testing.T) {
	for entry, want := range map[string]string{
		`{"at": 1.2, "fault": "ordered"}`:              `at is 1.2: want a string with a unit, such as "1.2s"`,
		`{"at": "1s", "fault": "loss", "rate": 5}`:     `rate is 5: want a string with a unit, such as "5%"`,
		`{"at": "1s", "fault": "clockjump", "by": -3}`: `by is -3: want a string with a unit, such as "-3s"`,
		`{"at": "1s", "fault": "crash", "node": 3}`:    `crash: unknown field "node": want at, for, fault, nodes`,
		`{“at”: "1s"}`:                                 `found the quotation mark “: want the plain one`,
		`{'at': '1s'}`:                                 `found the quotation mark '`,
		`{at: "1s"}`:                                   `has no quotation marks`,
		"{\"at\":\u00a0\"1s\"}":                        `invisible character U+00A0`,
		`{"at": "1s" "fault": "ordered"}`:              `a comma is missing before "`,
		`{"at": "1s", "fault": "ordered"} {}`:          `a comma is missing before {`,
		`# all messages`:                               `a comment begins with //`,
		`/* all messages`:                              `the comment has no end`,
		`,`:                                            `invalid character ','`,
		`{"at": "1s", "fault": "mute", "kinds": ["a//b,]"]} x`: `invalid character 'x'`,
	} {
		_, err := faults.ReadPlan(strings.NewReader("[ /* a\r\ncomment */\r" + entry + "\n]"))
		if err == nil || !strings.HasPrefix(err.Error(), "line 3: ") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want line 3 and %s", entry, err, want)
		}
	}
}

func TestStringsOfAPlanAreNoComments(t *testing.T) {
	plan, err := faults.ReadPlan(strings.NewReader(`[{"at": "1s", "fault": "mute", "node": 1, "kinds": ["a\/\"//b,]/*",]}]`))
	if err != nil || plan[0].Fault.(faults.Mute).Kinds[0] != `a/"//b,]/*` {
		t.Errorf("got %v, %v", plan, err)
	}
}
