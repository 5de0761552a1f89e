// Package shell writes commands that the user can paste into a terminal.
package shell

import (
	"os"
	"regexp"
	"runtime"
	"strings"

	"seedbed.example/internal/base/prose"
)

// A Syntax is the language of a shell.
type Syntax int

// The languages in which commands are printed.
const (
	POSIX Syntax = iota
	PowerShell
)

// PowerShellVariable is set in a container whose output is read in PowerShell.
const PowerShellVariable = "SEEDBED_INTERNAL_POWERSHELL"

// Current returns the syntax of the user's shell. On Windows that is PowerShell, except in Git Bash and MSYS2.
func Current() Syntax {
	if runtime.GOOS == "windows" && os.Getenv("MSYSTEM") == "" || os.Getenv(PowerShellVariable) != "" {
		return PowerShell
	}
	return POSIX
}

var (
	// PowerShell splits a word that begins with a hyphen at its first dot or colon.
	plainInPowerShell = regexp.MustCompile(`^(-[\w=-]*|[\w./\\][\w./\\:=~-]*)$`)
	// It also ends a string at a typographic quote.
	singleQuote = regexp.MustCompile(`['‘’‚‛]`)
)

// Quote returns a text in quotes.
func (s Syntax) Quote(text string) string {
	if s == PowerShell {
		return "'" + singleQuote.ReplaceAllString(text, "$0$0") + "'"
	}
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}

// Word returns an argument, in quotes if it needs them.
func (s Syntax) Word(text string) string {
	switch {
	case s == POSIX:
		return prose.Quote(text)
	case plainInPowerShell.MatchString(text):
		return text
	}
	return s.Quote(text)
}

// Flag returns the argument -name=value.
func (s Syntax) Flag(name, value string) string {
	if s == PowerShell {
		return s.Quote("-" + name + "=" + value)
	}
	return "-" + name + "=" + s.Quote(value)
}

// Program returns the beginning of a command that runs the program at a path.
func (s Syntax) Program(path string) string {
	word := s.Word(path)
	if s == PowerShell && word != path { // a string alone would only be printed
		return "& " + word
	}
	return word
}

// WithVariables returns a line that sets variables for one command. Each is NAME=VALUE, where the value is a plain word
// or the result of [Syntax.Quote].
func (s Syntax) WithVariables(variables []string, command string) string {
	before, after := "", ""
	for _, variable := range variables {
		if s == POSIX {
			before += variable + " "
			continue
		}
		name, value, _ := strings.Cut(variable, "=")
		if !strings.HasPrefix(value, "'") {
			value = s.Quote(value)
		}
		before += "$env:" + name + "=" + value + "; "
		after += "; $env:" + name + "=$null"
	}
	if after == "" {
		return before + command
	}
	// If a seed stayed set, even after Ctrl-C, all later tests in that terminal would make only its run.
	return before + "try { " + command + " } finally { " + strings.TrimPrefix(after, "; ") + " }"
}

// Append adds an argument to a command, which may be a result of [Syntax.WithVariables].
func (s Syntax) Append(command, argument string) string {
	end := strings.LastIndex(command, " } finally { ")
	if s == POSIX || end < 0 {
		end = len(command)
	}
	return command[:end] + " " + s.Word(argument) + command[end:]
}
