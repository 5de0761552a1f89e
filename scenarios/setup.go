package scenarios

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
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// A Setup says what the clients of a world do, which faults are injected, and how a run is
// checked. Every field has a default. The function that builds the world returns a new
// Setup for each run, and may be called several times for one seed: see [Scenario.Run].
//
// Faults are injected into all servers, which must be added to the world before any
// client. All clients must finish, or the run violates liveness.
type Setup struct {
	setupDoor //lint:ignore U1000 only friend.Of uses it

	Workload Workload // clients besides those that were added with [sim.World.Go]

	// Ready, if it is not nil, is called by a client of its own until it returns nil, for at most Bound or 30 seconds,
	// whichever is longer. The workload and the faults begin at the next full second, from which the times of plans count.
	Ready func(p *sim.Process) error

	// Actions are what an operator may do, such as a backup, a restore or the removal of a member. They work in any world.
	// With nodes, an action sends its request with [sim.Process.Call]. With programs, it can also run a tool with
	// [sim.Process.Exec], or on the disk of a server with [sim.Process.ExecOn].
	//
	// The search places actions among the faults, one at a time, and shrinks and saves them as it does faults. A run may
	// have an action several times, or not at all. Each action runs on a client of its own, which has the action's name and
	// must finish like any client. So if an action has begun, the fault phase ends with all servers healed, and not only the core.
	Actions map[string]func(p *sim.Process)

	// Check judges the run after it has ended without a violation; by default it
	// holds. See [Linearizable] and [Satisfies].
	Check func() (checkers.Verdict, []checkers.Violation)

	Faults  string        // the profile that draws faults; default "mix", or "swarm" without [Config.Mixed]
	Without []string      // kinds of fault whose effects it avoids, such as "crash": see [faults.Shape]
	With    []string      // kinds that it draws only on request, such as "newaddress": see [faults.Shape]
	Span    time.Duration // length of the fault phase; default 5 s, which outages and slow background work extend in some runs
	Bound   time.Duration // how long after it clients may wait for an answer; default 30 s
	Core    int           // how many servers, at least, are healed at its end; default a majority

	// Groups, if it is not nil, returns the servers that form quorums together, such as the replicas of each shard. Core then
	// counts in each group, and servers in no group are always healed. It is called before the servers start, and again during
	// the run, so the members may change. During a change, return both the old and the new members, as two groups.
	Groups func() [][]sim.NodeID

	// Rest is how long most runs go on when the clients have finished, before Check is called. Retries, leases and jobs
	// come due in it, which may do something for the second time. Machines skip most of that time, so it costs little.
	// The default is 15 minutes for a service, and none for other worlds. A negative value means none.
	//
	// Rest has nothing to do with RestDown, which takes down the servers outside the core.
	Rest time.Duration

	// Limits for faults that overlap, for systems that promise nothing beyond them.
	MaxDown   int           // servers that may be down, paused or partitioned from the others; default all
	MaxDrift  int           // drift of a server's clocks, fast or slow, in parts per million; default 100,000
	MaxOffset time.Duration // error of a server's wall clock; default no limit
	MaxDelay  time.Duration // time that faults make a message take, or pause a client; default no limit

	// Ordered makes each link deliver its messages in the order in which they were sent, as TCP does. A delayed one holds up
	// those behind it. Messages are still lost and duplicated, as they are when a sender connects again and retries; Without
	// can exclude that.
	Ordered bool

	// Interleave, if it is not 0, makes servers that have been busy or paused handle the waiting messages of
	// different senders in any order, and up to this long apart: see [sim.World.Interleave].
	Interleave time.Duration

	// Names that timed faults may refer to. They are optional, since faults that react learn them from the run.
	Kinds        []string // types of messages; some run must send each
	Points       []string // the names that servers pass to [sim.Env.Point]
	Alternatives []string // the names that servers pass to [sim.Env.Buggify]

	// Reliable lists servers that stand in for a managed service, such as a fake of Kafka or S3 that keeps its data in
	// memory. They get only pauses and faults of the network: no crash, kill or stop, and no fault of a disk or clock.
	// Like databases, they are always healed, and Core counts only the other servers.
	Reliable []sim.NodeID

	// RestDown takes down the rest of the servers: at the end of the fault phase, the servers outside the core crash
	// and stay down. Otherwise they stay as they are, which may be half cut off.
	//
	// RestDown has nothing to do with Rest, which is the time for which a run goes on after its clients have finished.
	RestDown bool

	// MayExit lists the servers that may keep halting, or exiting with an error, such as a member that the test
	// removes from its cluster. For the others it violates liveness to halt at every start, or to keep exiting,
	// or for a binary to end at once: see [sim.World.AwaitPrograms].
	MayExit []sim.NodeID
	// Heal is called at the end of the fault phase with the core: the servers that must make progress. It can
	// remove what Build itself has imposed on the network or on disks. It is called again if Groups makes the core grow.
	Heal func(core []sim.NodeID)
	// Done reports whether the servers have finished their work too. It is called
	// when all clients have finished, after each event, until it returns true.
	Done func() bool

	// Missing is like Done, but says what the servers have not done yet, such as "b lacks entry 17", and returns "" when
	// that is nothing. The report of a run that does not finish has this text. If Done is set too, that decides, and
	// Missing is called only for the report.
	Missing func() string
	// CatchUp lists sequences that every replica must get to the end of. When the clients have finished, the faults of
	// the servers outside the core end too, and each replica must reach the highest position that any has reported by
	// then. It violates liveness if none of those behind gets further within Bound, or if one keeps restoring snapshots.
	CatchUp []*Replicas

	// See [friendSetup.SetFaults].
	faulty  int
	ownPlan faults.Plan

	allowed []string // see [friendSetup.Allow]

	// See [friendSetup.SetReadyMade].
	readySpan                     time.Duration
	readyClients, readyOperations int

	stated    []string // see [friendResult.Stated]
	spanIsSet bool     // by the test or by a parameter
}

const (
	defaultSpan  = 5 * time.Second
	defaultBound = 30 * time.Second
)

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
		{"clients", int64(l.Clients), int64(s.readyClients)},
		{"operations", int64(l.Operations), int64(s.readyOperations)},
		{"keys", int64(l.Keys), 0},
		{"span", int64(s.Span), int64(s.readySpan)},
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
func (r friendResult) Stated() []string {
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
	applyDuration(values, "bound", &s.Bound, defaultBound)
	if profile := values["faults"]; profile != "" {
		s.Faults = profile
	} else if s.Faults == "" {
		s.Faults = defaultProfile
	}
	if _, known := values["faults"]; known {
		values["faults"] = s.Faults
	}
	l := &s.Workload
	if !l.used() {
		maps.DeleteFunc(values, func(_, value string) bool { return value == "" })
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
	for _, name := range s.actionNames() {
		if name == "" || s.Actions[name] == nil {
			return fmt.Errorf("scenarios.Setup.Actions[%q] has no name or is nil: want a name such as %q, and a function",
				name, "backup")
		}
	}
	for _, kind := range s.Without {
		if _, ok := faults.FindKind(kind); !ok {
			return fmt.Errorf("scenarios.Setup.Without has %q: want kinds of fault, such as %q", kind, "syncfailure")
		}
	}
	for _, kind := range s.With {
		if _, ok := faults.FindKind(kind); !ok {
			return fmt.Errorf("scenarios.Setup.With has %q: want kinds of fault, such as %q", kind, "kill")
		}
		if slices.Contains(s.Without, kind) {
			return fmt.Errorf("scenarios.Setup.With has %q: want kinds of fault that are not in Without", kind)
		}
	}
	for _, f := range l.Functions {
		if !slices.Contains(storeFunctions, f) {
			return fmt.Errorf("scenarios.Workload.Functions has %v: want some of %v; for other operations set Client", f, storeFunctions)
		}
	}
	return nil
}

// core returns how many of n servers are healed at least.
func (s *Setup) core(n int) int {
	if s.Core == 0 {
		return n/2 + 1
	}
	return min(s.Core, n)
}

// shape describes the servers for [faults.Profile.Draw] and [faults.Plan.Check].
func (s *Setup) shape(servers int) faults.Shape {
	return faults.Shape{
		Nodes: servers, Span: s.Span, Kinds: s.Kinds, Points: s.Points, Alternatives: s.Alternatives, Without: s.Without,
		With: slices.Concat(s.With, s.allowed), Reliable: s.Reliable, Actions: s.actionNames(),
		AllNeeded: s.core(servers) == servers, Core: s.Core,
		MaxDown: s.MaxDown, MaxDrift: cmp.Or(s.MaxDrift, faults.DefaultMaxDrift), MaxOffset: s.MaxOffset,
		MaxDelay: s.MaxDelay,
	}
}
