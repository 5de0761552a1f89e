package main

import (
	"regexp"

	"github.com/dustin/go-humanize"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/protocols/mistake"
)

// eachMistake calls do for each mistake whose ID matches a regular expression.
func eachMistake(match string, do func(*runner.Scenario, mistake.Mistake) error) error {
	wanted, err := regexp.Compile(match)
	if err != nil {
		return err
	}
	for _, scenario := range bundled.All() {
		for _, m := range scenario.Mistakes {
			if !wanted.MatchString(m.ID) {
				continue
			}
			if err := do(scenario, m); err != nil {
				return err
			}
		}
	}
	return nil
}

func count(n uint64) string { return humanize.Comma(int64(n)) }
