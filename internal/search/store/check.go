package store

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim/choice"
)

// This file finds the mistakes of an edited file that no run would notice, since it never asks for what they spoil.

// statedParameters are those that [Repro.Stated] can have.
var statedParameters = []string{"bound", "clients", "faults"}

// checkNames returns such a mistake, and the field that has it.
func (r *Repro) checkNames() (field string, err error) {
	for i, o := range r.Overrides {
		if err := checkTopic(o.Domain, o.Subject); err != nil {
			return "overrides", fmt.Errorf("overrides: entry %d: %w", i+1, err)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.Stated)) {
		if !slices.Contains(statedParameters, name) {
			return "setup", fmt.Errorf("setup: %q: want some of %s", name, strings.Join(statedParameters, ", "))
		}
	}
	return "", nil
}

// checkTopic returns an error if no choice can have a domain and a subject.
func checkTopic(domain, subject string) error {
	if domain == "" {
		return errors.New(`missing field "domain": want one such as "rand" or "network loss"`)
	}
	_, isFlow := runspec.ParseFlow(choice.Key{Domain: domain, Subject: subject})
	if runspec.IsNetwork(domain) && slices.Contains(runspec.Domains, domain) && !isFlow {
		return fmt.Errorf(`subject: %q: want the numbers of two nodes and a type of message, such as "1->2 Vote"`, subject)
	}
	return nil
}

// checkUse returns an error if a step has a field that its action ignores, or a draw that no choice can ask for.
func checkUse(s steplist.Step) error {
	isOfMessage := s.Do == steplist.Deliver || s.Do == steplist.Drop
	switch {
	case s.Within != "" && !s.Do.EndsNode():
		return fmt.Errorf("within: the step has the action %s: want that field only for a crash or a kill", s.Do)
	case (s.From != 0 || s.Again) && !isOfMessage:
		return fmt.Errorf("from or again: the step has the action %s: want those fields only for deliver and drop", s.Do)
	}
	for _, d := range s.Draws {
		if d.N < 0 {
			return fmt.Errorf("draws: n: %d: want a number from 0", d.N)
		}
		if err := checkTopic(d.Domain, d.Subject); err != nil {
			return fmt.Errorf("draws: %w", err)
		}
	}
	return nil
}
