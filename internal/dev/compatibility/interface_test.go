//go:build long || slow

package compatibility_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/dev/compatibility"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

// The names are what users write after commands and flags, and in plans.
func TestNamesRemain(t *testing.T) {
	type parameter struct {
		ID, Default string
		OneOf       []string
	}
	type listed struct {
		ID, Scenario string
		Parameters   []parameter
	}
	out, _ := seedbed(t, ".", 0, "list", "--format", "json")
	var facts []string
	for section, all := range unmarshal[map[string][]listed](t, out) {
		for _, l := range all {
			if section == "scenarios" && !slices.ContainsFunc(bundled.All(), func(s *runner.Scenario) bool {
				return s.ID == l.ID
			}) {
				continue
			}
			name := strings.Join(strings.Fields(section+" "+l.Scenario+" "+l.ID), " ")
			facts = append(facts, name)
			for _, p := range l.Parameters {
				facts = append(facts, fmt.Sprintf("%s: %s, default %q", name, p.ID, p.Default))
				for _, value := range p.OneOf {
					facts = append(facts, fmt.Sprintf("%s: %s=%s", name, p.ID, value))
				}
			}
		}
	}
	facts = append(facts, valuesOfFlags(t)...)
	compatibility.Offers(t, root, "names.txt", facts)
}

// valuesOfFlags returns a fact for each value of the flags whose help lists them after a colon.
func valuesOfFlags(t *testing.T) (facts []string) {
	for command, flags := range map[string][]string{
		"check":          {"--input"},
		"maelstrom test": {"--workload", "--topology", "--latency-dist"},
	} {
		help, _ := seedbed(t, ".", 0, strings.Fields("help "+command)...)
		for _, flag := range flags {
			list := regexp.MustCompile(flag + ` [A-Z]+  [^:]*: (.*) \(default`).FindStringSubmatch(help)
			if list == nil {
				t.Fatalf("the help lists no values of %s:\n%s", flag, help)
			}
			for _, value := range regexp.MustCompile(`, | or `).Split(list[1], -1) {
				facts = append(facts, command+" "+flag+" "+value)
			}
		}
	}
	return facts
}
