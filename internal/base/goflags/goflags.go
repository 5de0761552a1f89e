// Package goflags reads the arguments of the go command, for commands that pass them on with changes.
package goflags

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Words splits the value of GOFLAGS into its words.
func Words(text string) (words []string) {
	quotedOrPlain := regexp.MustCompile(`"([^"]*)"|'([^']*)'|(\S+)`)
	for _, found := range quotedOrPlain.FindAllStringSubmatch(text, -1) {
		words = append(words, found[1]+found[2]+found[3])
	}
	return words
}

// Name returns the name of a flag of go test, "" if the argument is none.
func Name(arg string) string {
	if !strings.HasPrefix(arg, "-") {
		return ""
	}
	name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
	return strings.TrimPrefix(name, "test.")
}

// Has reports whether the arguments of go test have a flag. Those after -args are the tests'.
func Has(args []string, name string) bool {
	i := slices.IndexFunc(args, func(arg string) bool {
		arg = strings.TrimLeft(arg, `"'`) // as in GOFLAGS
		return Name(arg) == name || Name(arg) == "args"
	})
	return i >= 0 && Name(args[i]) != "args"
}

// Take removes a flag with a value from the arguments, and returns each value that it had.
func Take(args []string, name string) (values, rest []string) {
	for i := 0; i < len(args); i++ {
		switch Name(args[i]) {
		case "args":
			return values, append(rest, args[i:]...)
		case name:
			_, value, has := strings.Cut(args[i], "=")
			if !has && i+1 < len(args) {
				i++
				value = args[i]
			}
			values = append(values, value)
		default:
			rest = append(rest, args[i])
		}
	}
	return values, rest
}

// Select returns the flags with some names, each as -name=value.
func Select(args []string, names ...string) (flags []string) {
	for _, name := range names {
		values, _ := Take(args, name)
		for _, value := range values {
			flags = append(flags, "-"+name+"="+value)
		}
	}
	return flags
}

// Quote quotes a word for GOFLAGS or -exec. The go command knows quotes around a word, but no escapes.
func Quote(word string) (string, error) {
	switch {
	case !strings.ContainsAny(word, " \t\r\n"):
		return word, nil
	case !strings.Contains(word, `"`):
		return `"` + word + `"`, nil
	case !strings.Contains(word, "'"):
		return "'" + word + "'", nil
	default:
		return "", fmt.Errorf("%s: the go command can't be given a path with a space and both kinds of quotes", word)
	}
}

// Last returns the value that a name has in the end, in a list of flags or variables that are each NAME=VALUE.
func Last(settings []string, name string) string {
	for _, setting := range slices.Backward(settings) {
		if value, ok := strings.CutPrefix(setting, name+"="); ok {
			return value
		}
	}
	return ""
}
