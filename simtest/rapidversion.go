package simtest

import (
	"flag"
	"io"
	"os"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// This file makes up for what rapid does not export: its fields and its variables.

// testedRapid is the version of rapid that go.mod requires.
const testedRapid = "v1.3.0"

// checkRapid is called before rapid runs a test. It ends that if the user's module has selected a version of rapid whose
// unexported fields or log have changed. Saved failures would be run with other values then, and pass.
func (p *property) checkRapid(t *testing.T) {
	t.Helper()
	// Rapid reads its variables in init, where go test does not notice that its cached result depends on them.
	flag.VisitAll(func(f *flag.Flag) { hasRapidVariable(f) })

	if !logsDraws(t) || !rewindsDraws() {
		p.fatal(t, "this version of pgregory.net/rapid has changed the internals that Seedbed uses to save and repeat draws: "+
			"update Seedbed, or run: go get pgregory.net/rapid@"+testedRapid)
	}
}

// logsDraws reports whether a [drawer] learns the label, the value and the numbers of a draw.
func logsDraws(t *testing.T) bool {
	var counted int64
	probe := drawer{t, func(rt *rapid.T) World {
		rapid.IntRange(7, 7).Draw(rt, "seven")
		counted = drawsOf(rt)
		return nil
	}}
	draws := probe.call(nil, nil)
	return counted == 1 && len(draws) == 1 && draws[0].Label == "seven" && draws[0].Value == "7" && len(draws[0].Numbers) > 0
}

// rewindsDraws reports whether [markDraws] works.
func rewindsDraws() bool {
	probe := rapid.Custom(func(rt *rapid.T) bool {
		redirectLog(rt, io.Discard) // for -rapid.log
		rewind := markDraws(rt)
		first := rapid.Uint64().Draw(rt, "")
		if rewind == nil {
			return false
		}
		rewind()
		return rapid.Uint64().Draw(rt, "") == first
	})
	return probe.Example(0)
}

// hasRapidVariable reports whether a flag is one of rapid, and has its default from the environment, as -rapid.checks has
// from RAPID_CHECKS.
func hasRapidVariable(f *flag.Flag) bool {
	name, ofRapid := strings.CutPrefix(f.Name, "rapid.")
	if !ofRapid {
		return false
	}
	_, isSet := os.LookupEnv("RAPID_" + strings.ToUpper(name))
	return isSet
}
