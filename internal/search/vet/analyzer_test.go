//go:build long || slow

package vet

import (
	"strings"
	"testing"

	"golang.org/x/tools/go/analysis/analysistest"
)

// The packages in testdata/src have a comment // want for each expected finding.
func TestFindings(t *testing.T) {
	analysistest.Run(withoutFacts{t}, analysistest.TestData(), Analyzer, "seedbed.example/sim", "users.example/...")
}

// withoutFacts ignores facts that no comment expects.
type withoutFacts struct{ *testing.T }

func (t withoutFacts) Errorf(format string, arguments ...any) {
	t.Helper()
	if !strings.Contains(format, "unexpected %s") || len(arguments) < 2 || arguments[1] != "fact" {
		t.T.Errorf(format, arguments...)
	}
}
