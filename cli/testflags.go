package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/gotest/testrun"
)

// A search is the flags of the test command itself. Without -seeds and -for there is none, and seeds is 0.
type search struct {
	from, seeds uint64
	testrun.Options
}

// goTimeout is the default of go test's -timeout.
const goTimeout = 10 * time.Minute

// withFlags puts flags before the arguments of go test.
func withFlags(args []string, flags ...string) []string { return slices.Concat(flags, args) }

// takeSwitch removes a flag that needs no value from the arguments. It returns "true", "false", one of the other words
// that the flag takes, or "" if it is not there.
func takeSwitch(args []string, name string, words ...string) (value string, rest []string, err error) {
	for i, arg := range args {
		switch goflags.Name(arg) {
		case "args":
			return value, append(rest, args[i:]...), nil
		case name:
			_, given, has := strings.Cut(arg, "=")
			set, err := strconv.ParseBool(given)
			switch {
			case !has && i+1 < len(args) && slices.Contains(append(words, "true", "false"), args[i+1]):
				return "", nil, fmt.Errorf("-%s %s: want -%[1]s=%[2]s", name, args[i+1])
			case !has || err == nil:
				value = strconv.FormatBool(set || !has)
			case slices.Contains(words, given):
				value = given
			default:
				others := strings.Join(append(words, "true"), ", ")
				return "", nil, fmt.Errorf("-%s=%q: want %s or false", name, given, others)
			}
		default:
			rest = append(rest, arg)
		}
	}
	return value, rest, nil
}

// takeSwitches sets the options of a search that need no value.
func (s *search) takeSwitches(ctx context.Context, args []string) (rest []string, err error) {
	leaks, args, err := takeSwitch(args, "leaks", "ignore")
	if err != nil {
		return nil, err
	}
	// Releases passed these two on to the tests.
	shared := []string{"keep-going", "plain"}
	ofTests := gocmd.TestFlags(ctx, args, shared...)
	values := make(map[string]string)
	for _, name := range shared {
		if slices.Contains(ofTests, name) {
			continue
		}
		values[name], args, err = takeSwitch(args, name)
		if err != nil {
			return nil, err
		}
	}
	s.Leaks, s.IgnoreLeaks = leaks == "true", leaks == "ignore"
	s.KeepGoing, s.SkipPlain = values["keep-going"] == "true", values["plain"] == "false"
	failFast, _, _ := takeSwitch(args, "failfast") // go test reports a wrong one
	if s.KeepGoing && failFast == "true" {
		return nil, errors.New("-keep-going and -failfast contradict each other: use one of them")
	}
	return args, nil
}

// changeDirectory does what -C does for the go command, and removes that flag.
func changeDirectory(args []string) (rest []string, err error) {
	directories, rest := goflags.Take(args, "C")
	if len(directories) == 0 {
		return rest, nil
	}
	if len(directories) > 1 || directories[0] == "" {
		return nil, errors.New("-C: want one directory")
	}
	if err := os.Chdir(directories[0]); err != nil {
		return nil, fmt.Errorf("-C: %w", err)
	}
	return rest, nil
}

// searchFlags takes the command's own flags from those of go test.
func searchFlags(ctx context.Context, args []string) (s search, rest []string, err error) {
	if goflags.Has(args, "overlay") {
		return s, nil, errors.New("-overlay is not possible here: the command uses this flag itself")
	}
	number := func(name string, least uint64) (n uint64) {
		var values []string
		values, args = goflags.Take(args, name)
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
	times, args := goflags.Take(args, "for")
	for _, value := range times {
		if s.For, err = time.ParseDuration(value); err != nil || s.For <= 0 {
			return s, nil, fmt.Errorf("-for %q: want a duration, such as 90s or 5m", value)
		}
		s.seeds = cmp.Or(s.seeds, math.MaxUint64)
	}
	if args, err = s.takeSwitches(ctx, args); err != nil {
		return s, nil, err
	}
	switch {
	case s.seeds > 0:
	case s.from > 0:
		return s, nil, errors.New("-from needs -seeds; for a single seed set SEEDBED_SEED")
	case s.Leaks:
		return s, nil, errors.New("-leaks needs a search, with -seeds or -for")
	case s.KeepGoing:
		return s, nil, errors.New("-keep-going needs a search, with -seeds or -for")
	default:
		return s, args, nil
	}
	if goflags.Has(args, "list") { // with which go test runs no test, so there is nothing to search
		return search{}, args, nil
	}
	s.Parallel = runtime.GOMAXPROCS(0)
	if values, _ := goflags.Take(args, "p"); len(values) > 0 {
		n, _ := strconv.Atoi(values[len(values)-1]) // go test reports a wrong one
		s.Parallel = max(n, 1)
	}
	for _, name := range []string{"exec", "c", "fuzz", "bench"} {
		if goflags.Has(args, name) {
			return s, nil, fmt.Errorf("-%s is not possible with -seeds: run it without a search", name)
		}
	}
	args, err = s.takeTimeout(args)
	return s, args, err
}

// takeTimeout removes -timeout from some flags. Without it, the timeout of the search stays 0.
func (s *search) takeTimeout(args []string) (rest []string, err error) {
	timeouts, rest := goflags.Take(args, "timeout")
	for _, value := range timeouts {
		if s.Timeout, err = time.ParseDuration(value); err != nil {
			return nil, fmt.Errorf("-timeout %q: want a duration, such as 90s or 10m", value)
		}
		s.Timeout = cmp.Or(s.Timeout, -1)
	}
	return rest, nil
}

// inherit notes the flags that a search overrides for go test, also if they are among the defaults of GOFLAGS.
func (s *search) inherit(defaults, args []string) error {
	verbose, _, _ := takeSwitch(slices.Concat(defaults, args), "v", "test2json") // go test reports a wrong one
	s.Verbose = verbose == "true"
	if s.Timeout != 0 {
		return nil
	}
	s.Timeout = goTimeout
	_, err := s.takeTimeout(defaults)
	return err
}
