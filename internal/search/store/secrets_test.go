package store

import (
	"strings"
	"testing"

	"seedbed.example/checkers"
)

func TestSavedViolationsHaveNoSecrets(t *testing.T) {
	const secret = "Zq9-made-up-value"
	violation := checkers.Violation{Checker: "always", Kind: "token=" + secret, Message: "GET /a?token=" + secret + ": 500"}
	var file strings.Builder
	if err := (&Repro{Violation: &violation}).WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	ofHunt := Failure{Violations: []checkers.Violation{violation}}.Redacted().Violations[0]
	for _, stored := range []string{file.String(), ofHunt.Kind + ofHunt.Message} {
		if strings.Contains(stored, secret) || !strings.Contains(stored, "GET /a?token=") {
			t.Errorf("want the violation without its secret:\n%s", stored)
		}
	}
}
