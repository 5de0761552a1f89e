package cli

import (
	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/command/invocation"
)

// self returns the command that runs this program again, ready to be pasted into a shell.
func self() string { return invocation.Command() }

// quote quotes text for a shell, if it needs to be.
func quote(text string) string { return shell.Current().Word(text) }
