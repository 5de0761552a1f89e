package redact

import (
	"regexp"
	"strings"
	"unicode"
)

// A scanner goes through a text word by word, and asks whether each announces a secret.
type scanner struct {
	text    string
	payload bool // see [Payload]

	before, word, rest string // together they are the text
}

// A span is a range of bytes in the text after a word. It is empty if there is no secret.
type span struct{ from, to int }

func (s scanner) redact() string {
	var out strings.Builder
	copied := 0
	hide := func(from, to int) {
		out.WriteString(s.text[copied:from])
		out.WriteString(Mask)
		copied = to
	}
	for at := 0; at < len(s.text); {
		end := at + lengthOfWord(s.text[at:])
		if end == at {
			at += lengthOfSeparator(s.text[at:])
			continue
		}
		s.before, s.word, s.rest = s.text[:at], s.text[at:end], s.text[end:]
		secret := s.secret()
		switch {
		case len(s.word) > 10 && strings.HasPrefix(s.word, "eyJ") && strings.Contains(s.word, "."): // {" in base64
			hide(at, end)
		case secret.from < secret.to:
			hide(end+secret.from, end+secret.to)
			end += secret.to
		default:
			end += s.lengthOfSetting()
		}
		at = end
	}
	if copied == 0 {
		return s.text
	}
	return out.String() + s.text[copied:]
}

var (
	shellArgument = regexp.MustCompile(`^[ =](?:'[^'\n]*'|\\'|[^\s'])*`)
	keyMaterial   = regexp.MustCompile(`^(?:(?:\s|\\+[nr])*[A-Za-z0-9+/=]+)+`)
	// What may follow the colon of an address that has no password.
	port = regexp.MustCompile(`^(?:\d*(?:[/?#,]|[.…]*$)|PORT)`)
)

// lengthOfSetting returns the length of an argument that a command needs in order to repeat a run, or 0.
func (s *scanner) lengthOfSetting() int {
	switch s.word {
	case "--set", "--ignore", "SEEDBED_SET", "SEEDBED_IGNORE":
		return len(shellArgument.FindString(s.rest))
	}
	return 0
}

// secret returns the one that the word announces.
func (s *scanner) secret() span {
	const endOfLabel = " KEY-----"
	switch {
	case s.word == "PRIVATE" && s.payload && strings.HasPrefix(s.rest, " KEY"):
		return span{len(" KEY"), len(s.rest)}
	case s.word == "PRIVATE" && strings.HasPrefix(s.rest, endOfLabel):
		if !strings.Contains(s.before[max(0, len(s.before)-len("BEGIN ENCRYPTED ")):], "BEGIN") {
			return span{}
		}
		return span{len(endOfLabel), len(endOfLabel) + len(keyMaterial.FindString(s.rest[len(endOfLabel):]))}
	case (strings.EqualFold(s.word, "Bearer") || s.word == "Basic" || s.word == "AUTH") && strings.HasPrefix(s.rest, " "):
		value := s.rest[1:][:lengthOfBare(s.rest[1:], ",")]
		if !looksRandom(value) && (!s.payload || s.word == "AUTH") { // as in "Basic Paxos"
			return span{}
		}
		return span{1, 1 + len(value)}
	case strings.HasPrefix(s.rest, "://"):
		return s.passwordOfURL(len("://"))
	case strings.HasPrefix(s.rest, `:\/\/`): // as some encoders of JSON write it
		return s.passwordOfURL(len(`:\/\/`))
	case strings.HasPrefix(s.rest, ":") && endOfDSNPassword(s.rest) > 0:
		return span{1, endOfDSNPassword(s.rest)}
	}
	return s.valueOfField()
}

// endOfDSNPassword returns its index in what follows the user of user:password@tcp(host)/database, or -1. That is the form of
// the driver for MySQL.
func endOfDSNPassword(text string) int {
	const longest = 200
	text = address(text[:min(len(text), longest)])
	return max(strings.Index(text, "@tcp("), strings.Index(text, "@unix("), strings.Index(text, "@/"))
}

// address returns the beginning of a text that can be part of a URL. Its limit keeps the time linear.
func address(text string) string {
	const longest = 2000
	text = text[:min(len(text), longest)]
	return text[:until(text, " \t\r\n\"`")]
}

func (s *scanner) passwordOfURL(start int) span {
	url := address(s.rest[start:])
	authority := url[:until(url, "/")]
	colon, at := strings.IndexByte(authority, ':'), strings.LastIndexByte(authority, '@')
	switch {
	case colon >= 0 && colon < at:
		return span{start + colon + 1, start + at}
	case at >= 0 && strings.HasPrefix(s.word, "http"):
		// A user without a password is a token. That of a fleet has another scheme, and is printed for others to join.
		return span{start, start + at}
	case at >= 0, colon < 0, strings.HasPrefix(url, "["), port.MatchString(url[colon+1:]):
		return span{}
	case strings.Contains(url, "@"): // the password has a slash
		return span{start + colon + 1, start + strings.IndexByte(url, '@')}
	case url == authority && isCut(s.rest[start:], len(url)):
		return span{start + colon + 1, start + len(strings.TrimRight(url, ".…"))}
	}
	return span{}
}

// isCut reports whether a text has been cut off after its first bytes.
func isCut(text string, length int) bool {
	after := strings.TrimLeft(text[length:], "\"`")
	return length == len(text) || strings.HasPrefix(after, "...") || strings.Contains(text[:length], "...") ||
		strings.Contains(text[:length], "…")
}

// looksRandom reports whether a word is unlike those of a sentence, and unlike a time or a count.
func looksRandom(word string) bool {
	word = strings.TrimRight(word, ".:;!?")
	if len(word) < 6 || quantity.MatchString(word) {
		return false
	}
	return len(word) >= 16 || strings.ContainsFunc(word[1:], func(r rune) bool { return !unicode.IsLower(r) })
}

var quantity = regexp.MustCompile(`^-?[\d.,]+(?:[nµm]?s)?$`)
