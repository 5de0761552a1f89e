package replayer

import (
	"context"
	"fmt"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
)

// CheckDomains returns an error if a file answers a choice in a domain that does not exist. The reader of the file can't tell,
// since a test may have domains of its own. So if there is one that Seedbed lacks, this makes the runs of the file.
func CheckDomains(ctx context.Context, repro *store.Repro, scenario *runner.Scenario) error {
	var foreign []string
	for _, o := range repro.Overrides {
		foreign = append(foreign, o.Domain)
	}
	configs := []runner.Config{repro.Config()}
	if repro.Listed != nil {
		configs = append(configs, repro.Reported())
		for _, step := range repro.Listed.List {
			for _, d := range step.Draws {
				foreign = append(foreign, d.Domain)
			}
		}
	}

	known := slices.Clone(runspec.Domains)
	isKnown := func(domain string) bool { return slices.Contains(known, domain) }
	for _, config := range configs {
		foreign = slices.DeleteFunc(foreign, isKnown)
		if len(foreign) == 0 {
			return nil
		}
		drawn, err := domainsOf(ctx, scenario, config)
		if err != nil { // the replay meets that error too, and knows what it means
			return fatal(ctx, err)
		}
		known = append(known, drawn...)
	}
	foreign = slices.DeleteFunc(foreign, isKnown)
	if len(foreign) == 0 {
		return nil
	}
	closest := slices.MinFunc(known, func(a, b string) int {
		return prose.EditDistance(foreign[0], a) - prose.EditDistance(foreign[0], b)
	})
	return fmt.Errorf("domain %q: neither Seedbed nor the run of the file makes such a choice: want one like %q", foreign[0], closest)
}

// domainsOf makes a run, and returns the domains of its choices.
func domainsOf(ctx context.Context, scenario *runner.Scenario, config runner.Config) (domains []string, err error) {
	config.Decisions = new(choicelog.Recorder)
	result, err := executor.Run(ctx, scenario, config)
	if err != nil {
		return nil, err
	}
	for _, d := range config.Decisions.Decisions() {
		domains = append(domains, d.Domain)
	}
	if config.Steps != nil { // a list answers the choices of its steps itself
		for _, step := range conduct.Of(result.World).Taken() {
			for _, d := range step.Draws {
				domains = append(domains, d.Domain)
			}
		}
	}
	slices.Sort(domains)
	return slices.Compact(domains), nil
}
