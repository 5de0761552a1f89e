package redact

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// The user's shell reaches a run through the test's own code, and through packages that read it when they are initialized.
// Nothing tells which variables were read, and any may be a secret. So this file hides the values of all, wherever they
// are. harmless.go has the exceptions.

// firstSettings are those with which the process has started. A test may change them, and a machine has others.
var firstSettings = os.Environ()

var shell = sync.OnceValue(func() environment { return newEnvironment(firstSettings) })

const (
	// shortest is the length of the shortest value that is hidden. Shorter ones are everywhere in a report by chance.
	shortest = 4

	// shortestPart is the length from which a value is also hidden within a longer word, or if its end is cut off.
	shortestPart = 6
)

// An environment has the texts that give its values away, by their first [shortest] bytes.
type environment map[string][]giveaway

// A giveaway is a value or a part of one, as a program may write it.
type giveaway struct {
	text     string
	isSecret func() bool // takes long the first time, so it is asked only if the text occurs
}

func newEnvironment(settings []string) environment {
	e := make(environment)
	public := publicSettings(settings)
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		value = strings.TrimSpace(value)
		for _, part := range partsOf(name, value) {
			if isSecret := judge(name, value, part, public); isSecret != nil {
				e.add(part, isSecret)
			}
		}
	}
	return e
}

// partsOf returns a value, and those of its words that a program may take out of it: the password of a URL, a key of a
// list, or a line of a private key.
func partsOf(name, value string) []string {
	parts := []string{value}
	if endsInWord(name, "path", "dirs") { // a list of directories, whose names are in the paths of a report too
		return parts
	}
	withoutSecrets := scanner{text: value, payload: true}.redact()
	isSeparator := func(r rune) bool { return r <= ' ' || strings.ContainsRune(`,;:@/=&?"'{}[]`, r) }
	for _, word := range strings.FieldsFunc(value, isSeparator) {
		mayBeKey := len(word) >= 8 && looksRandom(word)
		if word != value && (mayBeKey || !strings.Contains(withoutSecrets, word)) {
			parts = append(parts, word)
		}
	}
	return parts
}

// add adds the ways to write a text.
func (e environment) add(text string, isSecret func() bool) {
	unquoted := func(literal string) string { return literal[1 : len(literal)-1] }
	inJSON, _ := json.Marshal(text) // any string has an encoding
	unescaped, _ := url.PathUnescape(text)
	forms := []string{
		text, strings.ToLower(text), strings.ToUpper(text),
		unquoted(strconv.Quote(text)), unquoted(string(inJSON)), url.QueryEscape(text), url.PathEscape(text), unescaped,
		base64.RawStdEncoding.EncodeToString([]byte(text)), base64.RawURLEncoding.EncodeToString([]byte(text)),
		hex.EncodeToString([]byte(text)), unquoted(fmt.Sprint([]byte(text))),
	}
	// Long values are cut, so a random piece counts too. Its neighbours overlap it, and one mask covers them all.
	if isRandom(text) {
		for _, form := range slices.Clone(forms) {
			forms = append(forms, randomPieces(form)...)
		}
	}
	slices.Sort(forms)
	for _, form := range slices.Compact(forms) {
		if len(form) >= shortest {
			e[form[:shortest]] = append(e[form[:shortest]], giveaway{form, isSecret})
		}
	}
}

// hide returns a text without the values of the environment.
func (e environment) hide(text string) string {
	var out strings.Builder
	hiddenTo := 0
	for at := 0; at+shortest <= len(text); at++ {
		for _, g := range e[text[at:at+shortest]] {
			end := at + g.lengthIn(text[at:])
			if end == at || end <= hiddenTo || isInNumber(text, at, end) || isShortPart(text, at, end) || !g.isSecret() {
				continue
			}
			if at >= hiddenTo {
				out.WriteString(text[hiddenTo:at])
				out.WriteString(Mask)
			}
			hiddenTo = end
		}
	}
	if hiddenTo == 0 {
		return text
	}
	return out.String() + text[hiddenTo:]
}

// lengthIn returns how many bytes at the beginning of a text give the value away, or 0. That is all of the giveaway, or as much as
// is left where a long text was cut short.
func (g giveaway) lengthIn(text string) int {
	n := 0
	for n < min(len(text), len(g.text)) && text[n] == g.text[n] {
		n++
	}
	if n == len(g.text) {
		return n
	}
	// The dots of the mark may have matched too.
	n = len(strings.TrimRight(text[:n], "."))
	rest := strings.TrimLeft(text[n:], "`\"'")
	if n >= shortestPart && (strings.HasPrefix(rest, "...") || strings.HasPrefix(rest, "…")) {
		return n
	}
	return 0
}

const digits = "0123456789"

// isInNumber reports whether a range of a text is only a part of a longer number.
func isInNumber(text string, from, to int) bool {
	return strings.Trim(text[from:to], digits) == "" && (endsWithAny(text[:from], digits) || beginsWithAny(text[to:], digits))
}

// isShortPart reports whether a range of a text is too short to mean anything within the longer word that it is part of.
func isShortPart(text string, from, to int) bool {
	const ofWords = digits + "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	return to-from < shortestPart && (endsWithAny(text[:from], ofWords) || beginsWithAny(text[to:], ofWords))
}
