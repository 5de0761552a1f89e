package cli

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A search is the flags of the test command itself. Without -seeds there is none, and seeds is 0.
type search struct {
	from, seeds uint64
	timeout     time.Duration // for the run as with go test; the search itself may take any time
}

// goTimeout is the default of go test's -timeout.
const goTimeout = 10 * time.Minute

// flagName returns the name of a flag of go test, "" if the argument is none.
func flagName(arg string) string {
	if !strings.HasPrefix(arg, "-") {
		return ""
	}
	name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
	return strings.TrimPrefix(name, "test.")
}

// hasFlag reports whether the arguments of go test have a flag. Those after -args are the tests'.
func hasFlag(args []string, name string) bool {
	i := slices.IndexFunc(args, func(arg string) bool {
		arg = strings.TrimLeft(arg, `"'`) // as in GOFLAGS
		return flagName(arg) == name || flagName(arg) == "args"
	})
	return i >= 0 && flagName(args[i]) != "args"
}

// takeFlag removes a flag with a value from the arguments, and returns each value that it had.
func takeFlag(args []string, name string) (values, rest []string) {
	for i := 0; i < len(args); i++ {
		switch flagName(args[i]) {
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

// searchFlags takes the command's own flags from those of go test.
func searchFlags(args []string) (s search, rest []string, err error) {
	if hasFlag(args, "overlay") {
		return s, nil, errors.New("-overlay is not possible here: the command uses this flag itself")
	}
	number := func(name string, least uint64) (n uint64) {
		var values []string
		values, args = takeFlag(args, name)
		for _, value := range values {
			var wrong error
			if n, wrong = strconv.ParseUint(value, 10, 64); wrong != nil || n < least {
				err = fmt.Errorf("-%s %q: want a number, such as -%[1]s 1000", name, value)
			}
		}
		return n
	}
	if s.seeds, s.from = number("seeds", 1), number("from", 0); err != nil {
		return s, nil, err
	}
	if s.seeds == 0 {
		if s.from > 0 {
			return s, nil, errors.New("-from needs -seeds; for a single seed set SEEDBED_SEED")
		}
		return s, args, nil
	}
	for _, name := range []string{"exec", "c", "list", "fuzz", "bench"} {
		if hasFlag(args, name) {
			return s, nil, fmt.Errorf("-%s is not possible with -seeds: run it without a search", name)
		}
	}
	s.timeout = goTimeout
	timeouts, args := takeFlag(args, "timeout")
	for _, value := range timeouts {
		if s.timeout, err = time.ParseDuration(value); err != nil {
			return s, nil, fmt.Errorf("-timeout %q: want a duration, such as 90s or 10m", value)
		}
	}
	return s, args, nil
}
