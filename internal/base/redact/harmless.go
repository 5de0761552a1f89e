package redact

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
)

// This file says which values of the shell stay readable. A report has "true", "postgres" or the name of a package for
// reasons of its own, and must not change because some variable has the same value.

// publicVariables are those whose values Seedbed prints itself, in paths and commands. So are all that begin with SEEDBED_.
var publicVariables = []string{
	"PWD", "HOME", "USERPROFILE", "TMPDIR", "TMP", "TEMP", "GOFLAGS", "GODEBUG", "GOEXPERIMENT", "GOTOOLCHAIN", "GORACE", "CC",
}

// publicSettings returns the settings of those variables, one in each line.
func publicSettings(settings []string) string {
	var public strings.Builder
	for _, setting := range settings {
		name, _, _ := strings.Cut(setting, "=")
		if slices.Contains(publicVariables, name) || strings.HasPrefix(name, "SEEDBED_") {
			public.WriteString(setting + "\n")
		}
	}
	return public.String()
}

var (
	// A run makes these up, so the binary does not have them: counts, times, addresses, and the usual names of nodes.
	// A number of six digits may be a one-time code, unless it is round.
	smallNumbers = regexp.MustCompile(`^-?(?:(?:\d{1,7}(?:[.,:]|[nuµm]?s|[mh]))+\d{0,7}|\d{1,5}|\d{1,4}000)$`)
	nameOfNode   = regexp.MustCompile(`^(?:node|server|client|worker|replica|machine|host)[-_ ]?\d{1,3}$`)
)

// namesCode matches the names of variables with a password or a code that may be short.
var namesCode = regexp.MustCompile(`(?i)(?:^|_)(?:pin|[th]?otp|mfa|2fa|pass|pw|passcode)(?:_|$)`)

// judge returns a function that reports whether a part of a variable's value is a secret. It returns nil if that is
// harmless by its looks.
func judge(name, value, part, public string) (isSecret func() bool) {
	const long = 12 // an ordinary word, such as the password "postgres", is judged as in any other variable
	named := hasWord(name, secretEndings...) || hasWord(name, ambiguousWords...) || namesCode.MatchString(name)
	switch {
	case named && part == value && len(value) >= long:
		return func() bool { return true }
	case len(part) < shortest, strings.Contains(public, part):
		return nil
	case !named && (smallNumbers.MatchString(part) || nameOfNode.MatchString(part)):
		return nil
	case part == value && strings.Trim(part, digits) == "": // a binary has many numbers by chance
		return func() bool { return true }
	}
	return sync.OnceValue(func() bool {
		if _, err := os.Stat(value); err == nil { // a report names the files that it has read and written
			return false
		}
		return isKey(part) || !isInBinary(part)
	})
}

// isKey reports whether a text is too random for a name in Go, and is not hexadecimal like the revision of the code.
func isKey(text string) bool {
	return isRandom(text) && strings.ContainsAny(text, digits) && strings.Trim(text, digits+"abcdef") != ""
}

// isInBinary reports whether the executable of this process has a text. Then that is a word of the code, or a part of one
// of its paths, and the shell is not needed to explain it.
func isInBinary(text string) bool {
	path, err := os.Executable()
	if err != nil {
		return false
	}
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()

	const step = 1 << 20
	window := make([]byte, step+len(text))
	for offset := int64(0); ; offset += step {
		n, err := file.ReadAt(window, offset)
		if bytes.Contains(window[:n], []byte(text)) {
			return true
		}
		if err != nil {
			return false
		}
	}
}

// isRandom reports whether a text has one of the [randomPieces].
func isRandom(text string) bool { return len(randomPieces(text)) > 0 }

// randomPieces returns the pieces of 12 bytes that change between digits, small letters and capitals more often than
// words and names do.
func randomPieces(text string) (pieces []string) {
	const length, fewestChanges = 12, 4
	for at := 0; at+length <= len(text); at++ {
		piece := text[at : at+length]
		if countChanges(piece) >= fewestChanges && !strings.ContainsAny(piece, ` %\.:`) {
			pieces = append(pieces, piece)
		}
	}
	return pieces
}

func countChanges(text string) (changes int) {
	for i := 1; i < len(text); i++ {
		a, b := rune(text[i-1]), rune(text[i])
		if unicode.IsDigit(a) && unicode.IsLetter(b) || unicode.IsLetter(a) && unicode.IsDigit(b) ||
			unicode.IsLower(a) && unicode.IsUpper(b) {
			changes++
		}
	}
	return changes
}
