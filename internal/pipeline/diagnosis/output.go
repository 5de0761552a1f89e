package diagnosis

import (
	"slices"
	"strings"
	"unicode"
)

// This file reads the output of programs. It does without package regexp, whose pools a worker must not use while another
// one copies the package variables for a machine.

// missingProgram returns the program that package os/exec has not found, or "".
func missingProgram(output string) string {
	output = strings.ReplaceAll(output, `\"`, `"`) // the log may be JSON
	for _, around := range [][2]string{{`exec: "`, `": executable file not found`}, {"fork/exec ", ": no such file"}} {
		for line := range strings.Lines(output) {
			_, rest, begins := strings.Cut(line, around[0])
			name, _, ends := strings.Cut(rest, around[1])
			if begins && ends {
				return name
			}
		}
	}
	return ""
}

func wordsOf(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' })
}

// hasWord reports whether a text has one of some words in lower case, in any case.
func hasWord(text string, words ...string) bool {
	return slices.ContainsFunc(wordsOf(strings.ToLower(text)), func(word string) bool { return slices.Contains(words, word) })
}

func isAboutFlags(output string) bool {
	return hasWord(output, "usage", "flag", "flags") || strings.Contains(strings.ToLower(output), "unknown command")
}

func isAboutVariables(output string) bool {
	if hasWord(output, "env") || strings.Contains(strings.ToLower(output), "environment") {
		return true
	}
	for line := range strings.Lines(output) {
		complains := hasWord(line, "set", "unset", "required", "missing", "empty", "must", "need", "needs")
		for _, word := range wordsOf(line) {
			if looksLikeVariable(word) && (complains || strings.Contains(line, "$"+word)) {
				return true
			}
		}
	}
	return false
}

// looksLikeVariable reports whether a word is in capitals, and is not the level of a log.
func looksLikeVariable(word string) bool {
	capitals := len(word) >= 3 && unicode.IsUpper(rune(word[0])) && word == strings.ToUpper(word)
	return capitals && !slices.Contains([]string{"DEBUG", "INFO", "WARN", "ERROR", "FATAL"}, word)
}
