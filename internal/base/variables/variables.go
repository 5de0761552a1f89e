// Package variables knows the names of Seedbed's variables of the environment, and notices misspelled ones.
package variables

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
)

const variablePrefix = "SEEDBED_"

// userVariables are the variables of the environment that users set, without the prefix. Package simtest describes
// them.
var userVariables = []string{
	"SEED", "SEEDS", "FROM", "FOR", "SET", "STRATEGY", "IGNORE", "FLEET", "TRACE", "HUNTS", "DOCTOR", "DOCTOR_OUT",
	"SCHEDULE", "DEBUG", "POSTGRES", "REDIS", "SABOTAGE", "DISKS", "KEEP_GOING", "SUMMARY", "COUNTS", "DEPTH", "LIKE_AMD64",
	"REPLAY", "SEED_HASH", "WRITE_TEST", "SHRINK_FOR", "GREP",
}

// LikeAMD64 is the variable whose value 0 leaves arm64 its own hash of maps and its own floating point.
const LikeAMD64 = variablePrefix + "LIKE_AMD64"

// internalPrefix follows variablePrefix in the variables that Seedbed sets for its own processes.
const internalPrefix = "INTERNAL_"

// HostDir is set only in the container of simtest -container. It names a directory in which the command outside answers
// the requests of tests.
const HostDir = variablePrefix + internalPrefix + "HOST_DIR"

// Check looks for variables that begin like Seedbed's and are none. One that is nearly the name of a variable
// is an error. Others only get a note, since they may be the user's own, such as SEEDBED_VERSION in a CI script.
func Check(environment []string) (notes []string, err error) {
	for _, setting := range environment {
		name, value, _ := strings.Cut(setting, "=")
		rest, prefixed := strings.CutPrefix(strings.ToUpper(name), variablePrefix)
		known := slices.Contains(userVariables, rest) || strings.HasPrefix(rest, internalPrefix)
		if value == "" || known && strings.HasPrefix(name, variablePrefix+rest) {
			continue
		}
		if meant := meantVariable(strings.ToUpper(name)); meant != "" {
			err = errors.Join(err, fmt.Errorf("%s is no variable of Seedbed: did you mean %s?", name, meant))
		} else if prefixed {
			notes = append(notes, fmt.Sprintf("%s is no variable of Seedbed, and has no effect. There are %s%s.",
				name, variablePrefix, strings.Join(userVariables, ", "+variablePrefix)))
		}
	}
	return notes, err
}

// meantVariable returns the variable for users of which name is likely a misspelling, or "".
func meantVariable(name string) (meant string) {
	best := len(name)
	for _, v := range userVariables {
		full := variablePrefix + v
		allowed := 1 + len(v)/6 // among short names, two letters make another word: FOR and PORT
		d := prose.EditDistance(name, full)
		sameLetters := slices.Equal(sorted.From(slices.Values([]byte(name))),
			sorted.From(slices.Values([]byte(full))))
		if d == 2 && sameLetters {
			d = 1 // two letters are exchanged
		}
		if rest, ok := strings.CutPrefix(name, variablePrefix); ok && rest != "" {
			if rest[0] != v[0] && !sameLetters { // RACE and NET are words of their own
				continue
			}
			if len(rest) >= 3 && strings.HasPrefix(v, rest) { // abbreviated
				d = min(d, allowed)
			}
		}
		if d <= allowed && d < best {
			meant, best = full, d
		}
	}
	return meant
}
