package crossingtest

import (
	"cmp"
	"strconv"
	"time"

	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/internal/run/runner"
	"seedbed.example/invariant"
	"seedbed.example/sim"
)

// A change is a difference between two tests of one system that must not matter for the verdict.
type change struct {
	name  string
	needs traits

	// A change has one of these.
	style  variant
	setup  func(w *sim.World, s *runner.Setup)
	config func(c *runner.Config)
}

var changes = []change{
	{name: "nothing"},
	{name: "ten times the bound", setup: func(_ *sim.World, s *runner.Setup) { s.Bound = 10 * cmp.Or(s.Bound, 30*time.Second) }},
	{name: "groups that state the default", setup: stateGroups},
	{name: "an action that does nothing", setup: addIdleAction},
	{name: "an invariant that is always true", needs: hasNodes, setup: addTautology},
	{name: "two equal versions", needs: hasNodes, setup: addEqualVersions},
	{name: "ordered links", needs: overTCP, setup: func(_ *sim.World, s *runner.Setup) { s.Ordered = true }},
	{name: "no samples", needs: hasNodes, config: checkEachStep},
	{name: "no shared variables or processes", needs: isService, config: func(c *runner.Config) { c.Record = true }},
	{name: "a megabyte", needs: pads, style: variant{padding: 1 << 20}},
	{name: "a kill in place of Halt", needs: halts, style: variant{exits: true}},
	{name: "a program in place of a machine", needs: isService, style: variant{asProgram: true}},
	{name: "answers with further fields", needs: isService, style: variant{furtherFields: true}},
}

// apply returns a scenario with the change of its setup.
func (c change) apply(s *runner.Scenario) *runner.Scenario {
	if c.setup == nil {
		return s
	}
	changed := *s
	changed.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup := s.Build(w, values, mistake)
		c.setup(w, &setup)
		return setup
	}
	return &changed
}

// checkEachStep makes the guard and the invariants look at everything. They do so in a run whose decisions are recorded.
func checkEachStep(c *runner.Config) { c.Guard, c.Decisions = true, new(choicelog.Recorder) }

// stateGroups says that a majority of the servers is needed, apart from the reliable ones, which always are.
func stateGroups(w *sim.World, s *runner.Setup) {
	if s.Groups == nil && len(s.Reliable) == 0 {
		s.Groups = func() [][]sim.NodeID { return [][]sim.NodeID{w.Servers()} }
	}
}

func addIdleAction(_ *sim.World, s *runner.Setup) {
	if s.Actions == nil {
		s.Actions = make(map[string]func(*sim.Process))
	}
	s.Actions["idle"] = func(*sim.Process) {}
}

func addTautology(w *sim.World, _ *runner.Setup) {
	invariant.GrowsWhileUp(invariant.Of[sim.Node](w), "a constant", func(_ sim.Node, say func(string, int)) { say("one", 1) })
}

// addEqualVersions gives each state machine two versions of its code, between which messages arrive as they are.
func addEqualVersions(w *sim.World, _ *runner.Setup) {
	var sent []sim.Message
	version := versions.Version{
		Encode: func(m sim.Message) ([]byte, error) {
			sent = append(sent, m)
			return strconv.AppendInt(nil, int64(len(sent)-1), 10), nil
		},
		Decode: func(data []byte) (sim.Message, error) {
			i, err := strconv.Atoi(string(data))
			return sent[i], err
		},
	}
	inner := (*engine.World)(w)
	for _, id := range w.Servers() {
		version.New = inner.Actor(id).NewNode
		if version.New != nil && !versions.OfNode(inner, id) {
			versions.AddNodes(inner, id, []versions.Version{version, version})
		}
	}
}
