package judge

import (
	"cmp"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/watch/evidence"
)

// unusedAdvice says for each field why no run may have used it, and what to do.
var unusedAdvice = map[evidence.Field]string{
	evidence.SetupFaults: "since a strategy, a parameter or a plan has chosen the faults in its place. Run the default search too",
	evidence.SetupWith: "since no run had such a fault. Run the default search with more seeds, " +
		"and with a Setup.Faults that has this kind",
	evidence.SetupActions: "which the operator has carried out in no run. Run the default search with a profile that has faults, " +
		`or give a plan with the fault "action"`,
	evidence.SetupOperators: "since no two actions were in progress at once. Run the default search with actions that take time",
	evidence.EnvBuggify: "which was true in no run. The profiles mix, swarm and chaos make it true, " +
		"unless Setup.Without has buggify, or Setup.Alternatives has only other names",
	evidence.Invariant: "which was always true of a server with an empty disk too. That is right if it is kept by waiting " +
		"after a start, as a lease may be. Otherwise see whether it looks at kept, and at data that the clients write",
	evidence.Claims: "for which no key was said twice. That is right if only a bug can repeat one. " +
		"Otherwise see whether the keys hold more than they should",
	evidence.Votes: "for which no key was chosen in two ballots. See whether the keys hold more than they should, " +
		"and whether the faults make a second server propose",
	evidence.Optional: "which no run has reached, as the world allows",
	evidence.SetupKinds: "since no fault was aimed at a message of one of these types. See whether servers send them, " +
		"and run the default search with the profile mix",
	evidence.SetupPoints: "since no fault has struck at one of them. See whether servers reach them, " +
		"and run the default search with the profile mix",
	evidence.SetupInterleave: "since messages of different senders never waited for one server. " +
		`Run the default search with the faults "pause" or "slow"`,
	evidence.SetupCore: "since no run had to finish with so few servers. Run the default search with partitions or crashes, " +
		"or set Setup.RestDown",
	evidence.SetupRestDown: "since fault injection stopped for all servers in each run. Let Setup.Core be fewer than all, " +
		"and run the default search with more seeds",
	evidence.SetupRest: "since no run was checked after the whole rest. Run the default search with more seeds",
}

// Unused returns a line for each field of the test that requests something which no run has used. That never changes the
// verdict: a test may share its world with another one that does use it.
func (f *Facts) Unused() []string {
	var fields []evidence.Field
	names := make(map[evidence.Field][]string)
	for _, request := range f.Basis.Evidence.Unused() {
		_, essential := essentialGap(request)
		if essential {
			continue
		}
		fields = append(fields, request.Field)
		names[request.Field] = append(names[request.Field], request.Name)
	}
	fields = slices.Compact(fields)

	var subjects []string
	for _, field := range fields {
		const mostNames = 8 // code may make up any number of names for its alternatives
		subjects = append(subjects, strings.TrimSpace(string(field)+" "+prose.FirstFew(names[field], mostNames)))
	}

	// No single run is expected to use everything, so it needs no advice. Who runs a bundled scenario has requested nothing.
	if f.Runs == 1 {
		if len(subjects) == 0 || f.General {
			return nil
		}
		return []string{"what this run has not used: " + strings.Join(subjects, "; ")}
	}

	var lines []string
	for i, field := range fields {
		advice := cmp.Or(unusedAdvice[field], "which no run has used") // a later release may have saved the hunt
		lines = append(lines, subjects[i]+", "+advice)
	}
	return lines
}
