package testwriter

import (
	"strconv"
	"strings"
	"unicode"

	"seedbed.example/internal/base/prose"
)

// comment returns a text of the user's system as a comment, in lines of the usual length.
func comment(text string) string { return commentWith("// ", text) }

// commentWith is like comment, and begins each line with a prefix. That must end in white space, or a line could be a directive.
func commentWith(prefix, text string) string {
	const width = 108
	return prefix + strings.Join(prose.Wrap(words(text), width), "\n"+prefix)
}

// words splits a text of the user's system. It leaves out secrets, and all that a comment can't have.
func words(text string) []string {
	text = prose.Escape(prose.Shorten(text), func(rune) bool { return false }) // which is for bytes that are not UTF-8
	all := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) || r == ' ' })
	for i, word := range all {
		// Even after a space, gofmt takes the first for a build constraint of the file, and go vet reports the second.
		if strings.HasPrefix(word, "+build") || strings.HasPrefix(word, "go:") {
			all[i] = strconv.Quote(word)
		}
	}
	return all
}
