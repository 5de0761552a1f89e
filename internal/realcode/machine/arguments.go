package machine

import (
	"flag"
	"strings"
)

// WithoutTestFlags returns a command line without the flags of package testing, which a program doesn't know.
func WithoutTestFlags(args []string) []string {
	rest := make([]string, 0, len(args))
	for i := 0; i < len(args); i++ {
		name, _, hasValue := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		switch {
		case args[i] == "--":
			return append(rest, args[i:]...)
		case i == 0 || !strings.HasPrefix(args[i], "-") || !strings.HasPrefix(name, "test."):
			rest = append(rest, args[i])
		case !hasValue && takesValue(flag.Lookup(name)):
			i++
		}
	}
	return rest
}

func takesValue(f *flag.Flag) bool {
	if f == nil {
		return false
	}
	b, ok := f.Value.(interface{ IsBoolFlag() bool })
	return !ok || !b.IsBoolFlag()
}
