package simtest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
)

// debug repeats a recorded run in a debugger, if the test was asked to. File has that run, or is "".
func (p *property) debug(t testing.TB, r *runner.Result, file string) {
	t.Helper()
	if p.settings.debug == "" || p.debugged {
		return
	}
	p.debugged = true
	step, err := strconv.Atoi(p.settings.debug)
	if err != nil || len(host.Of(r.World).Children().Starts()) > 0 {
		config := r.Config
		config.Record = false
		p.debugProgram(t, config)
		return
	}
	if err := p.debugStep(t, r, file, step); err != nil {
		t.Errorf("%s=%d: %v", debugVariable, step, err)
	}
}

// debugProgram attaches a debugger to one start of a program, by default its last.
func (p *property) debugProgram(t testing.TB, config runner.Config) {
	t.Helper()
	name, start := p.settings.debug, 0
	if i := strings.LastIndexByte(name, ':'); i >= 0 {
		if n, err := strconv.Atoi(name[i+1:]); err == nil && n > 0 {
			name, start = name[:i], n
		}
	}
	run := func(start int) (map[string]int, error) {
		result, err := executor.Executor{Scenario: p.scenario}.Debug(t.Context(), config, name, start)
		if err != nil {
			return nil, err
		}
		return host.Of(result.World).Children().Starts(), nil
	}
	starts, err := run(0)
	switch {
	case err != nil:
	case len(starts) == 0:
		err = errors.New("the world has no Program in Go: want the number of a step")
	case starts[name] == 0:
		err = fmt.Errorf("want one of the programs %s", strings.Join(slices.Sorted(maps.Keys(starts)), ", "))
	case start > starts[name]:
		err = fmt.Errorf("want a start from 1 to %d", starts[name])
	default:
		start = cmp.Or(start, starts[name])
		t.Logf("debugging start %d of %d of %s", start, starts[name], name)
		_, err = run(start)
	}
	if err != nil {
		t.Errorf("%s=%s: %v", debugVariable, p.settings.debug, err)
	}
}

// debugLine returns the line of a report that says how to debug its last step, or the program which a violation names first;
// or else "". File has the run, or is "". The command for a program needs neither, since the saved failure runs first.
func (p *property) debugLine(r *runner.Result, file string) string {
	names := slices.Sorted(maps.Keys(host.Of(r.World).Children().Starts()))
	if invoked().container != nil { // which has no terminal
		return ""
	}
	if len(names) == 0 {
		return p.debugStepLine(r, file)
	}
	chosen, first := names[0], len(r.Violations[0].Message)
	for _, name := range names {
		if at := strings.Index(r.Violations[0].Message, name+" "); at >= 0 && at < first {
			chosen, first = name, at
		}
	}
	variables := []string{debugVariable + "=" + quote(chosen)}
	return "\nDebug:     " + shell.Current().WithVariables(variables, testCommand(p.test)+" -timeout 0")
}
