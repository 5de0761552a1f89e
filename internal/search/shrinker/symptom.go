package shrinker

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/search/store"
)

// A Symptom is what failures of one bug have in common before they are shrunk.
type Symptom struct {
	Checker, Kind string

	// Detail is the part of the message that tells bugs apart, without its values. It is "" if the kind does so.
	Detail string
}

// property returns the symptom without its detail.
func (s Symptom) property() Symptom { return Symptom{Checker: s.Checker, Kind: s.Kind} }

// SymptomOf returns the symptom of a violation.
func SymptomOf(v *checkers.Violation) Symptom {
	// Stored failures have no secrets, and must get the symptoms of new ones.
	s := Symptom{Checker: v.Checker, Kind: redact.Text(v.Kind)}
	line := redact.Text(firstLine(v.Message))
	switch {
	case checkname.Is(v.Checker, checkname.Liveness): // whatever the cause is, clients wait
		s.Detail = redact.Text(firstLine(haltReason(v.Message)))
	case checkname.Is(v.Checker, checkname.Panic): // it is the same bug on any node
		_, s.Detail, _ = strings.Cut(line, " panicked: ")
	case v.Kind == "" && !checkname.Is(v.Checker, checkname.Linearizability):
		s.Detail = line
		if strings.HasPrefix(line, "at ") { // the time
			_, s.Detail, _ = strings.Cut(line, ": ")
		}
	}
	s.Detail = withoutValues(s.Detail)
	return s
}

// Brief returns a short message with the same symptom, for one of a great many failures.
func Brief(v *checkers.Violation) string {
	brief := firstLine(v.Message)
	reason := haltReason(v.Message)
	if checkname.Is(v.Checker, checkname.Liveness) && reason != "" {
		brief += "\n" + halted + firstLine(reason)
	}
	return brief
}

// firstLine returns a copy of the first line of a text, or of its beginning if it is long.
func firstLine(text string) string {
	const longest = 400
	line, _, _ := strings.Cut(text, "\n")
	if len(line) > longest {
		line = strings.ToValidUTF8(line[:longest], "")
	}
	return strings.Clone(line)
}

// halted is before the reason for which a node is down.
const halted = "it halted: "

// haltReason returns why the first server in a message does not stay up: the last line that its program has printed, or
// the reason that its node has given. It returns "" if all are up.
func haltReason(message string) (reason string) {
	_, output, printed := strings.Cut(message, "Its last output:\n")
	if !printed {
		_, reason, _ = strings.Cut(message, halted)
		reason, _, _ = strings.Cut(reason, "\n")
		return reason
	}
	for line := range strings.Lines(output) {
		if !strings.HasPrefix(line, "  ") {
			break
		}
		reason = strings.TrimSpace(line)
	}
	return reason
}

// withoutValues replaces each word that has a digit by N.
func withoutValues(text string) string {
	endsWord := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_.-", r)
	}
	var b strings.Builder
	for text != "" {
		length := strings.IndexFunc(text, endsWord)
		if length < 0 {
			length = len(text)
		} else if length == 0 {
			_, length = utf8.DecodeRuneInString(text)
		}
		if strings.ContainsFunc(text[:length], unicode.IsDigit) {
			b.WriteString("N")
		} else {
			b.WriteString(text[:length])
		}
		text = text[length:]
	}
	return b.String()
}

// A class is the failures with one symptom.
type class struct {
	symptom  Symptom
	failures []store.Failure
}

// mostDetails limits the classes of one property, in case its messages have names that all differ. Further messages are told
// apart by their first words, and as many further ones not at all.
const mostDetails = 20

// classify returns the classes of failures in the order of their first ones.
func classify(failures []store.Failure) (classes []*class) {
	bySymptom := make(map[Symptom]*class)
	details := make(map[Symptom]int) // by property
	for _, f := range failures {
		s := SymptomOf(&f.Violations[0])
		if bySymptom[s] == nil && details[s.property()] >= mostDetails {
			words := strings.Fields(s.Detail)
			s.Detail = strings.Join(words[:min(len(words), 2)], " ") + " ..."
		}
		if bySymptom[s] == nil && details[s.property()] >= 2*mostDetails {
			s.Detail = "other messages"
		}
		if bySymptom[s] == nil {
			bySymptom[s] = &class{symptom: s}
			classes = append(classes, bySymptom[s])
			details[s.property()]++
		}
		bySymptom[s].failures = append(bySymptom[s].failures, f)
	}
	return classes
}
