package main

import (
	"context"
	"fmt"
	"os"
	"regexp"
)

// knownBugRates makes the table of how often the default search finds the known bugs.
func knownBugRates(ctx context.Context, limits budget, match string) (string, error) {
	selected, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	var all []sample
	for _, b := range bugs {
		if !selected.MatchString(b.name) {
			continue
		}
		found, err := b.sample(ctx, limits)
		if err != nil {
			return "", fmt.Errorf("%s: %w", b.name, err)
		}
		fmt.Fprintf(os.Stderr, "%s: %v in %v\n", b.name, found, found.cpu)
		all = append(all, found)
	}
	if len(all) == 0 {
		return "", fmt.Errorf("-match %q: want a part of the name of a known bug, such as etcdraft", match)
	}
	return table{meansHeader, ratesRow(fmt.Sprintf("%d known bugs", len(all)), all)}.String(), nil
}

func (b *bug) sample(ctx context.Context, limits budget) (sample, error) {
	temp, err := os.MkdirTemp("", "bugs")
	if err != nil {
		return sample{}, err
	}
	defer os.RemoveAll(temp)
	broken, fixed, _, err := b.buildBoth(ctx, temp)
	if err != nil {
		return sample{}, err
	}
	return limits.take(b.sampler(ctx, broken, fixed))
}

// sampler returns a sampler that hunts until a seed fails. That counts only if it does not fail with the fix.
func (b *bug) sampler(ctx context.Context, broken, fixed *testBinary) sampler {
	const batch = 500 // runs after which the budget is looked at again

	// A second worker would spend time on the seeds after the failure.
	env := []string{"GOMAXPROCS=1"}
	return func(from, most uint64) (sample, error) {
		seeds := min(most, batch)
		runs, cpu, err := b.hunt(ctx, broken, from, seeds, env...)
		if err != nil || runs == 0 {
			return sample{runs: seeds, cpu: cpu}, err
		}
		s := sample{runs: runs, cpu: cpu}
		again, _, err := b.hunt(ctx, fixed, from+runs-1, 1, env...)
		if again == 0 {
			s.failures = 1
		}
		return s, err
	}
}
