package diagnosis

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/realcode/startup"
)

// A problem is one thing that is wrong.
type problem struct {
	who     string // the names of the nodes that have it, or ""
	what    string
	details string // lines, such as output
	remedy  string
	certain bool // no fault can cause it, and the service can't work with it
}

// A list has each problem once, however many replicas or clients share it.
type list []problem

// add adds problems of a node.
func (l *list) add(n *startup.Node, problems ...problem) {
	for _, p := range problems {
		same := slices.IndexFunc(*l, func(other problem) bool { return other.what == p.what && other.remedy == p.remedy })
		if same < 0 {
			p.who = n.Name
			*l = append(*l, p)
		} else if !slices.Contains(strings.Split((*l)[same].who, ", "), n.Name) {
			(*l)[same].who += ", " + n.Name
		}
	}
}

func (l list) anyCertain() bool {
	return slices.ContainsFunc(l, func(p problem) bool { return p.certain })
}

// String returns numbered paragraphs, each of which begins with an empty line.
func (l list) String() string {
	var b strings.Builder
	for i, p := range l {
		text := p.what
		if p.who != "" {
			text = p.who + ": " + text
		}
		if p.details != "" {
			text += "\n" + p.details
		}
		if p.remedy != "" {
			const width = 110
			text += "\n" + strings.Join(prose.Wrap(strings.Fields("Remedy: "+p.remedy), width), "\n")
		}
		fmt.Fprintf(&b, "\n\n%2d. %s", i+1, strings.ReplaceAll(text, "\n", "\n    "))
	}
	return b.String()
}

// problems returns all that the machines have met, from how they have ended to what they were answered.
func (x *examination) problems() (all list) {
	for _, find := range []func(*startup.Node) []problem{
		x.exitOf, x.missingCallsOf, x.missingFilesOf, x.listenersOf, x.namesOf, x.connectionsOf, x.answersOf,
	} {
		for n := range x.machines() {
			all.add(n, find(n)...)
		}
	}
	return all
}

// lacksOf returns what a program has needed in vain.
func (x *examination) lacksOf(n *startup.Node) []problem {
	return slices.Concat(x.missingCallsOf(n), x.missingFilesOf(n), x.namesOf(n), x.connectionsOf(n))
}

// withSymptoms adds how the run has ended, unless the problems say that already, and the errors of the clients.
func (x *examination) withSymptoms(problems list) list {
	mostLines := 12
	if x.ending == neverReady && len(problems) > 0 {
		mostLines = 1 // the error of Ready; the others describe the servers again
	}
	excerpt := prose.FirstLines(x.message, mostLines)
	symptom := problem{what: "the run ends with this", details: "  " + strings.ReplaceAll(excerpt, "\n", "\n  ")}
	told := x.ending == holds || len(problems) > 0 && x.ending == stalled || x.anyMachine(x.panicsAtStart)
	unexplained := len(problems) == 0 && x.ending != unsupported
	switch {
	case x.ending == unsupported && x.result.World.Violations()[0].Kind == "needs a system call" && len(problems) > 1:
	case x.ending == unsupported:
		symptom.what = "the simulation can't go on"
		if strings.Contains(x.message, "which no simulated machine can") {
			symptom.remedy = "turn that feature off with Command.Args or Env, or leave it out of the build with Command.Tags. " +
				"Another Go program can run on a machine of its own, with World.Program."
		}
		problems = slices.Insert(problems, 0, symptom)
	case !told:
		problems = append(problems, symptom)
	}

	problems = append(problems, x.clientErrors()...)
	for n := range x.machines() {
		if unexplained && !n.Client {
			problems.add(n, stateOf(n))
		}
	}
	return problems
}

// clientErrors returns the errors that the stores of a workload have returned, as one problem.
func (x *examination) clientErrors() []problem {
	const most = 4
	sample := x.result.Evidence().Errors
	var lines []string
	for _, e := range sample[:min(len(sample), most)] {
		lines = append(lines, "  "+e.Text)
	}
	operations := x.operations()
	switch {
	case len(lines) > 0:
		return []problem{{what: "the clients got these errors", details: strings.Join(lines, "\n")}}
	case operations.triedWrite && !operations.wrote && x.ending == holds:
		return []problem{{what: "no operation of a client that would change something has succeeded"}}
	}
	return nil
}
