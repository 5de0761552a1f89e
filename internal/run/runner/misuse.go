package runner

import (
	"errors"
	"regexp"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
)

// refusedArgument matches the panic with which a function of package web refuses an argument.
var refusedArgument = regexp.MustCompile(`^[^\n]* panicked: (web\.(Request|API|Client|Service)\b(?s:.*))`)

// misuse returns an error if a run has ended in such a panic. That is a mistake in the test, and no failure to shrink and
// save.
func misuse(violations []engine.Violation) error {
	if len(violations) == 0 || !checkname.Is(violations[0].Checker, checkname.Panic) {
		return nil
	}
	match := refusedArgument.FindStringSubmatch(violations[0].Message)
	if match == nil {
		return nil
	}
	return errors.New("the set-up is wrong: " + match[1])
}
