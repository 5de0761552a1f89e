package runner

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/clock"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/claims"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// Setup is scenarios.Setup, which has its documentation.
type Setup struct {
	Start
	Workload     Workload
	Actions      map[string]func(p *sim.Process)
	Operators    int
	Check        func() (checkers.Verdict, []checkers.Violation)
	Faults       string
	Without      []string
	With         []string
	Span         time.Duration
	Bound        time.Duration
	Core         int
	Groups       func() [][]sim.NodeID
	Rest         time.Duration
	Lifetime     time.Duration
	MaxDown      int
	MaxDrift     int
	MaxOffset    time.Duration
	MaxDelay     time.Duration
	Ordered      bool
	Interleave   time.Duration
	Kinds        []string
	Points       []string
	Alternatives []string
	Reliable     []sim.NodeID
	RestDown     bool
	MayExit      []sim.NodeID
	Heal         func(core []sim.NodeID)
	Done         func() bool
	Missing      func() string
	CatchUp      []*Replicas

	sources
}

// Start has what precedes the fault phase.
type Start struct {
	Script func(s *sim.Script)
	Ready  func(p *sim.Process) error
}

// sources says where the faults and the sizes of a setup come from.
type sources struct {
	ownFaults

	ready     ReadyMade
	stated    []string // see [Result.Stated]
	spanIsSet bool     // by the test or by a parameter
}

// ownFaults are the arguments of [Setup.SetFaults].
type ownFaults struct {
	faulty  int
	ownPlan faults.Plan
}

const defaultSpan = 5 * time.Second

// sizes says which of the values that make a run long a setup has set.
type sizes struct{ Clients, Operations, Span bool }

func (s *Setup) sizes() sizes {
	return sizes{Clients: s.Workload.Clients != 0, Operations: s.Workload.Operations != 0, Span: s.Span != 0}
}

// statedSizes returns the parameters for which the test has given the setup a value. What a ready workload has filled in
// is only a default.
func (s *Setup) statedSizes() (parameters []string) {
	l := &s.Workload
	for _, size := range []struct {
		parameter    string
		value, ready int64
	}{
		{"clients", int64(l.Clients), int64(s.ready.Clients)},
		{"operations", int64(l.Operations), int64(s.ready.Operations)},
		{"keys", int64(l.Keys), 0},
		{"span", int64(s.Span), int64(s.ready.Span)},
		{"bound", int64(s.Bound), 0},
	} {
		if size.value != 0 && size.value != size.ready {
			parameters = append(parameters, size.parameter)
		}
	}
	return parameters
}

// Stated returns the parameters whose values the setup of the run states. With other values it may be another system, whose
// failure would remain after a fix. A scenario that declares a parameter with a default takes the value from there, and
// is meant to work with any.
func (r *Result) Stated() []string {
	run, ok := runOf(r.World)
	if !ok {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(run.setup.stated), func(id string) bool {
		return slices.ContainsFunc(run.scenario.Parameters, func(p Parameter) bool { return p.ID == id && p.Default != "" })
	})
}

// applyParameters sets the fields from the parameters of the run, or to their defaults. Values
// then has every parameter that the run uses. The error says which parameter the setup can't
// have.
func (s *Setup) applyParameters(values Values, defaultProfile string) error {
	s.stated = s.statedSizes()
	s.spanIsSet = values["span"] != "" || slices.Contains(s.stated, "span")
	applyDuration(values, "span", &s.Span, defaultSpan)
	applyDuration(values, "bound", &s.Bound, claims.DefaultBound)
	if profile := values["faults"]; profile != "" {
		s.Faults = profile
	} else if s.Faults == "" {
		s.Faults = defaultProfile
	}
	if _, known := values["faults"]; known {
		values["faults"] = s.Faults
	}
	l := &s.Workload
	defer maps.DeleteFunc(values, func(_, value string) bool { return value == "" })
	if !l.used() {
		return nil
	}
	if given := values["keys"]; l.Keys == 0 && given != "" {
		return fmt.Errorf("parameter keys: %q: the store of this scenario is a single register, without keys", given)
	}
	applyInt(values, "clients", &l.Clients, 3)
	applyInt(values, "operations", &l.Operations, 60)
	if l.Keys == 0 {
		delete(values, "keys")
	} else {
		applyInt(values, "keys", &l.Keys, 0)
	}
	if len(l.Functions) == 0 {
		l.Functions = registerFunctions
	}
	return nil
}

func applyDuration(values Values, parameter string, field *time.Duration, defaultValue time.Duration) {
	if values[parameter] != "" {
		*field = values.Duration(parameter)
	} else if *field == 0 {
		*field = defaultValue
	}
	*field = min(*field, sim.MaxTime)
	if _, known := values[parameter]; known {
		values[parameter] = field.String()
	}
}

func applyInt(values Values, parameter string, field *int, defaultValue int) {
	if values[parameter] != "" {
		*field = values.Int(parameter)
	} else if *field == 0 {
		*field = defaultValue
	}
	if _, known := values[parameter]; known {
		values[parameter] = strconv.Itoa(*field)
	}
}

// check returns an error if the setup is impossible.
func (s *Setup) check(servers []sim.NodeID) error {
	for i, id := range servers {
		if int(id) != i+1 {
			return fmt.Errorf("node %v is a server and was added after a client: add the servers first", id)
		}
	}
	for i, id := range s.Reliable {
		if !slices.Contains(servers, id) || slices.Contains(s.Reliable[:i], id) {
			return fmt.Errorf("scenarios.Setup.Reliable has node %v: want servers from 1 to %d, each at most once",
				id, len(servers))
		}
	}
	l := &s.Workload
	if s.Core < 0 || s.Span < 0 || s.Bound < 0 || l.Clients < 0 || l.Operations < 0 || l.Keys < 0 || l.Hot < 0 || l.Retries < 0 {
		return fmt.Errorf("scenarios.Setup has a negative field: Core %d, Span %v, Bound %v, Workload{Clients: %d, Operations: %d, Keys: %d, Hot: %d, Retries: %d}",
			s.Core, s.Span, s.Bound, l.Clients, l.Operations, l.Keys, l.Hot, l.Retries)
	}
	if l.ListLength < 0 {
		return fmt.Errorf("scenarios.Workload.ListLength is %d: want a number of appends, or 0 for no limit",
			l.ListLength)
	}
	if s.MaxDown < 0 || s.MaxOffset < 0 || s.MaxDrift < 0 || s.MaxDrift > clock.MaxDrift {
		return fmt.Errorf("scenarios.Setup has MaxDown %d, MaxOffset %v and MaxDrift %d: want none below 0, and MaxDrift at most %d",
			s.MaxDown, s.MaxOffset, s.MaxDrift, clock.MaxDrift)
	}
	if s.MaxDelay < 0 {
		return fmt.Errorf("scenarios.Setup.MaxDelay is %v: want the longest time that a message may take, or 0 for no limit",
			s.MaxDelay)
	}
	if s.Lifetime < 0 {
		return fmt.Errorf("scenarios.Setup.Lifetime is %v: want how long data lasts at least, or 0 if it never expires", s.Lifetime)
	}
	for i, replicas := range s.CatchUp {
		if replicas == nil || replicas.world == nil {
			return fmt.Errorf("scenarios.Setup.CatchUp[%d] is nil or a literal: want a result of NewReplicas", i)
		}
		for _, name := range replicas.names {
			if known := replicas.serverNames(); !slices.Contains(known, name) {
				return fmt.Errorf("scenarios.Setup.CatchUp[%d] has the replica %q: want one of the servers %s",
					i, name, strings.Join(known, ", "))
			}
		}
	}
	if s.Operators < 0 || s.Operators > mostOperators {
		return fmt.Errorf("scenarios.Setup.Operators is %d: want up to %d actions at once, or 0 for one", s.Operators, mostOperators)
	}
	for _, name := range s.actionNames() {
		if name == "" || s.Actions[name] == nil {
			return fmt.Errorf("scenarios.Setup.Actions[%q] has no name or is nil: want a name such as %q, and a function",
				name, "backup")
		}
	}
	excluded := faultkind.Expand(s.Without)
	for _, kind := range excluded {
		if _, ok := faults.FindKind(kind); !ok {
			return fmt.Errorf("scenarios.Setup.Without has %q: want kinds of fault, such as %q", kind, "syncfailure")
		}
	}
	for _, name := range s.With {
		kind := faultkind.ID(name)
		if _, ok := faults.FindKind(kind); !ok {
			return fmt.Errorf("scenarios.Setup.With has %q: want kinds of fault, such as %q", kind, "kill")
		}
		if slices.Contains(s.Without, name) {
			return fmt.Errorf("scenarios.Setup.With has %q: want kinds of fault that are not in Without", kind)
		}
		if slices.Contains(excluded, kind) {
			return fmt.Errorf("scenarios.Setup.With has %q, which %q in Without excludes: want the other kinds of %[2]q in its place",
				kind, faultkind.BadDisk)
		}
		if kind == faultkind.ClientCrash && s.readyMade() { // its clients would blame the service for what they have forgotten
			return fmt.Errorf("scenarios.Setup.With has %q, but the clients of web.Service can't crash: want a workload of your own", kind)
		}
	}
	for _, f := range l.Functions {
		if !slices.Contains(storeFunctions, f) {
			return fmt.Errorf("scenarios.Workload.Functions has %v: want some of %v; for other operations set Client", f, storeFunctions)
		}
	}
	return nil
}

// profile returns the name of the profile. [Setup.Faults] is a string because users set it.
func (s *Setup) profile() faults.ProfileID { return faults.ProfileID(s.Faults) }

// requests reports whether [Setup.With] has a kind of fault.
func (s *Setup) requests(kind faultkind.ID) bool { return slices.Contains(s.With, string(kind)) }

// shape describes the servers for [faults.Profile.Draw] and [faults.Plan.Check].
func (s *Setup) shape(servers int) faults.Shape {
	return faults.Shape{
		Nodes: servers, Span: s.Span, Kinds: s.Kinds, Points: s.Points, Alternatives: s.Alternatives, Without: s.Without,
		With: slices.Concat(s.With, faultkind.Names(s.ready.Allowed...)), Reliable: s.Reliable, Actions: s.actionNames(),
		Core:    s.Core,
		MaxDown: s.MaxDown, MaxDrift: cmp.Or(s.MaxDrift, faults.DefaultMaxDrift), MaxOffset: s.MaxOffset,
		MaxDelay: s.MaxDelay,
	}
}
