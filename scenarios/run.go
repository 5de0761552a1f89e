package scenarios

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/guest/machine"
	"seedbed.example/models"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// healthyLatency and healthyDisk are those of a data center without faults.
var (
	healthyLatency = network.Exponential(200*time.Microsecond, 500*time.Microsecond)
	healthyDisk    = storage.Conditions{
		SyncLatency: storage.Latency{Min: 100 * time.Microsecond, Extra: 400 * time.Microsecond},
		Lose:        choice.Always,
	}
)

// Run runs the scenario once. It returns an error if the run that config describes is
// impossible, and that of ctx if ctx ends before there is a verdict. Everything that goes
// wrong inside the run, panics included, is a violation in the result.
func (s *Scenario) Run(ctx context.Context, config Config) (*Result, error) {
	result, err := s.settle(ctx, config)
	if err != nil || result.Verdict != checkers.Violated {
		return result, err
	}
	return s.confirm(ctx, result)
}

// settle repeats a run with machines until it is the same as later ones will be: see [sim.World.Repeat].
func (s *Scenario) settle(ctx context.Context, config Config) (*Result, error) {
	const most = 10 // a program can disturb every run, which is a violation
	thorough := config.Record
	for i := 1; ; i++ {
		result, err := s.run(ctx, config)
		if err != nil {
			return nil, err
		}
		switch {
		case i == most:
			return result, nil
		case result.World.Repeat():
		case needsConfirming(result, thorough):
			ctx, thorough = machine.Thorough(ctx), true
		default:
			return result, nil
		}
	}
}

func (s *Scenario) run(ctx context.Context, config Config) (*Result, error) {
	values, err := s.values(config)
	if err != nil {
		return nil, err
	}
	source, overridden, open := config.source()
	model, _ := models.Find(s.Model)
	children := child.Of(ctx).Options
	children.New = children.New || config.Record // what is reported or examined has processes without a past
	ctx, _ = child.With(ctx, children)
	var sequences []*Replicas
	ctx = context.WithValue(ctx, madeReplicas{}, &sequences)
	ctx = context.WithValue(ctx, friend.ScenarioKey{}, s.ID)
	var own friend.Run
	ctx = context.WithValue(ctx, friend.RunKey{}, &own)
	w := NewWorld(sim.Options{
		Choices: source, Record: config.Record, Calls: config.Calls, Cover: config.Cover, Guard: config.Guard, EventLimit: config.EventLimit,
		Context: context.WithValue(ctx, usedModel{}, &model), Monitor: config.Monitor,
	})
	r := &run{world: w, source: source, open: open}
	w.CatchPanic("building the world", func() { r.setup = s.Build(w, values, config.Mistake) })
	if err := w.NoMachines(); err != nil {
		w.Close()
		return nil, err
	}
	if r.servers = w.Servers(); own.Faulty > 0 {
		r.servers = r.servers[:own.Faulty]
	}
	r.ownPlan, _ = own.Plan.(faults.Plan)
	err = errors.Join(r.setup.applyParameters(values, config.defaultProfile()), r.setup.check(r.servers))
	if err != nil {
		w.Close()
		return nil, err
	}
	w.Interleave(r.setup.Interleave)
	r.startClients()
	plan, kinds, err := r.plan(&config)
	if err != nil {
		w.Close()
		return nil, err
	}
	places, err := r.sweep(plan, config.Sweep)
	if err != nil {
		w.Close()
		return nil, err
	}
	w.EndDelays(r.delaysEnd())
	r.stopsEarly = config.Plan == nil && config.EventLimit == 0
	r.injector = faults.Inject(w, r.servers, plan)
	result := &Result{Scenario: s.ID, Config: config, Values: values, Plan: plan, World: w, injector: r.injector,
		overridden: overridden}
	if overridden == nil {
		result.overridden, _ = config.Source.(*choice.Overridden)
	}
	switch result.Verdict, result.Violations = r.judge(plan); result.Verdict {
	case checkers.Unknown:
		result.Reason = cmp.Or(r.gaveUp, own.Undecided, outOfTime)
	case checkers.Violated:
		result.Reason = cmp.Or(r.untestable(result.Violations), r.excuse(result.Violations[0]))
		if result.Reason != "" {
			result.Verdict, result.Violations = checkers.Unknown, nil
		}
	}
	for _, replicas := range sequences {
		replicas.noteComparisons(slices.Contains(r.setup.CatchUp, replicas))
	}
	w.Close()                              // ends processes that still wait
	if err := w.NoMachines(); err != nil { // a client was the first to need one
		return nil, err
	}
	if err := ctx.Err(); err != nil && result.Verdict != checkers.Violated {
		return nil, err
	}
	result.Hash, result.Counts, result.Model = w.Hash(), w.Counts(), model
	result.Servers, result.Operations, result.Simulated = len(r.servers), w.History().Len(), w.Now()
	for _, op := range w.History().Operations() {
		if op.Outcome != history.Unknown {
			result.Answered++
		}
	}
	result.Injected, result.Late = r.injector.Injected(), r.injector.Late()
	result.Places = places()
	for _, kind := range kinds {
		result.Injected[kind] += 0
	}
	return result, nil
}

// outOfTime is the [Result.Reason] after a check that could not decide.
const outOfTime = "the check could not decide: its steps are limited, and it decides more " +
	"if there are fewer operations on one key, or if all written values differ"

// NewWorld returns an empty world with the latencies of a healthy data center, as
// every run has it. Its disks have the conditions of options.Disk, unless that is the zero value.
func NewWorld(options sim.Options) *sim.World {
	if options.Disk == (storage.Conditions{}) {
		options.Disk = healthyDisk
	}
	w := sim.NewWorld(options)
	w.Network().SetLatency(healthyLatency)
	return w
}

// A run is a run in progress.
type run struct {
	world    *sim.World
	source   choice.Source
	open     *openMode // the part of source that the profile may change; nil if there is none
	setup    Setup
	servers  []sim.NodeID
	ownPlan  faults.Plan // see [friend.Run]
	clients  *clients    // nil without a workload
	injector *faults.Injector
	core     []sim.NodeID // the servers that were healed

	unstarted []sim.NodeID // see start

	catchingUp bool   // the clients have finished, and the run waits for Setup.CatchUp
	stopsEarly bool   // the run is one of a search, and no saved one
	gaveUp     string // why it was ended early, without a verdict
}

// delaysEnd returns when the last messages arrive that faults have delayed. They may be late, but not by hours.
func (r *run) delaysEnd() time.Duration { return r.setup.Span + min(time.Second, r.setup.Bound/10) }

func (r *run) startClients() {
	if !r.setup.Workload.used() {
		return
	}
	r.clients = &clients{Workload: r.setup.Workload, world: r.world, faultTime: r.setup.Span}
	r.clients.start()
}

// shape describes the world that was built.
func (r *run) shape() faults.Shape {
	shape := r.setup.shape(len(r.servers))
	shape.Points = append(slices.Clip(shape.Points), r.world.Points()...)
	shape.Machines = r.world.HasMachines()
	for _, id := range r.servers {
		shape.Versions = append(shape.Versions, r.world.Versions(id))
	}
	_, others := r.dependencies()
	shape.Databases, shape.AllNeeded = r.databases(), r.setup.core(len(others)) == len(others)
	return shape
}

// sweep returns a function that returns [Result.Places] when the run has ended.
func (r *run) sweep(plan faults.Plan, passes int) (places func() [][]faults.Plan, err error) {
	if passes <= 0 || len(r.servers) == 0 {
		return func() [][]faults.Plan { return nil }, nil
	}
	profile, ok := faults.FindProfile(r.setup.Faults)
	if !ok {
		return nil, &UnknownError{What: "profile", Name: r.setup.Faults, Known: profileIDs()}
	}
	return profile.Sweep(r.world, r.shape(), plan, passes), nil
}

// plan returns the plan given, or one that the profile draws, with the kinds of
// fault that the profile might have drawn. If the profile makes the run a PCT run, plan notes that in config.
func (r *run) plan(config *Config) (plan faults.Plan, kinds []string, err error) {
	shape := r.shape()
	if plan = config.Plan; plan != nil {
		if config.LimitPlan {
			plan = slices.Clone(plan)
			plan.Sort()
			plan = plan.Limit(shape)
		}
		return plan.WithAllNodes(shape.Nodes), nil, plan.Check(shape)
	}
	profile, ok := faults.FindProfile(r.setup.Faults)
	switch {
	case r.ownPlan != nil:
		return r.ownPlan, nil, nil
	case !ok:
		return nil, nil, &UnknownError{What: "profile", Name: r.setup.Faults, Known: profileIDs()}
	case len(r.servers) == 0:
		return nil, nil, nil
	case profile.ID == "deploy" && !slices.ContainsFunc(shape.Versions, func(n int) bool { return n > 0 }):
		profile, _ = faults.FindProfile("crash") // only a crash stops other servers, and each profile fits each world
	case profile.ID == "database" && len(shape.Databases) == 0:
		profile, _ = faults.FindProfile("connection")
	case profile.ID == "deploy" && len(profile.Kinds(shape)) == 0:
		return nil, nil, errors.New(`the profile "deploy" has no fault for this world: Setup.Without has all its kinds`)
	}
	profile, mode := profile.Pick(r.source, shape)
	// If Build has run the world, it has had answers that a replay with the new mode would not get.
	if mode.IsPCT() && r.open != nil && r.world.Counts().Events == 0 {
		config.Choices, r.open.pct = mode, mode.Source(config.Seed)
	}
	plan = profile.Draw(r.source, shape)
	if config.Choices.IsPCT() {
		plan = slices.Insert(plan, 0, DelayAll)
	}
	kinds = profile.Kinds(shape)
	if config.Parameters["faults"] == "" { // so that a request that the setup's own profile can't meet is reported
		kinds = append(kinds, shape.With...)
	}
	return plan, kinds, nil
}

func profileIDs() []string {
	return ids(faults.Profiles(), func(p faults.Profile) string { return p.ID })
}

// judge runs both phases and returns the verdict.
func (r *run) judge(plan faults.Plan) (checkers.Verdict, []checkers.Violation) {
	w := r.world
	if r.start(plan) && w.RunUntil(r.setup.Span) {
		r.recover()
		r.catchUp()
		if w.Context().Err() != nil || r.gaveUp != "" {
			return checkers.Unknown, nil
		}
		w.End()
	}
	verdict, found := checkers.Holds, []checkers.Violation(nil)
	if r.setup.Check != nil && len(w.Violations()) == 0 {
		w.CatchPanic("the check", func() { verdict, found = r.setup.Check() })
	}
	if verdict != checkers.Violated && len(found) == 0 && len(w.Violations()) == 0 {
		r.awaitPrograms()
	}
	if seen := w.Violations(); len(seen) > 0 {
		found := make([]checkers.Violation, len(seen))
		for i, v := range seen {
			found[i] = checkers.Violation{Checker: v.Checker, Kind: v.Kind, About: v.About, Message: fmt.Sprintf("at %v: %s", v.At.Round(time.Microsecond), v.Message)}
		}
		return checkers.Violated, found
	}
	for i := range found {
		if v := &found[i]; v.Counterexample != nil && !strings.Contains(v.Message, "\n") {
			v.Message += v.Counterexample.Lines()
		}
	}
	omitRepeatedLines(found)
	switch {
	case len(found) > 0:
		verdict = checkers.Violated
	case verdict == checkers.Violated:
		found = []checkers.Violation{{Checker: "check", Message: "Setup.Check returned the verdict violated, without a violation"}}
	case verdict == "":
		verdict = checkers.Holds
	case verdict != checkers.Holds && verdict != checkers.Unknown:
		message := fmt.Sprintf("Setup.Check returned the verdict %q: want checkers.Holds, Violated or Unknown", verdict)
		verdict, found = checkers.Violated, []checkers.Violation{{Checker: "check", Message: message}}
	}
	return verdict, found
}

// omitRepeatedLines removes the operations from the message of a violation if those of the
// one before are the same.
func omitRepeatedLines(found []checkers.Violation) {
	lines := ""
	for i := range found {
		if c := found[i].Counterexample; c != nil && c.Lines() == lines {
			found[i].Message = strings.TrimSuffix(found[i].Message, lines)
		} else if c != nil {
			lines = c.Lines()
		}
	}
}

// recover runs the recovery phase: the faults among a core of the servers end, and
// every client must finish in time.
func (r *run) recover() {
	w, s := r.world, &r.setup
	core := r.drawCore()
	r.core = core
	r.injector.Heal(core)
	r.watchReplicas(r.delaysEnd())
	for _, id := range r.servers {
		if s.RestDown && !slices.Contains(core, id) {
			w.Crash(id)
		}
	}
	if s.Heal != nil {
		w.CatchPanic("Setup.Heal", func() { s.Heal(core) })
	}
	if r.clients != nil {
		r.clients.recovered = true
	}
	if len(w.Clients()) == 0 && s.Done == nil {
		return
	}
	if !r.await(s.Span, r.done, r.lastAnswer) && !r.over() {
		since := max(s.Span, r.lastAnswer())
		who, report := "clients", ""
		if r.world.ClientsFinished() {
			who = "servers"
		}
		w.CatchPanic("the status of servers", func() { report = waiting(w) })
		last := ""
		if since > s.Span {
			last = fmt.Sprintf("the last progress was at %v; ", since)
		} else if w.History().Len() > 0 && r.lastAnswer() == 0 {
			last = "no operation was ever answered; "
		}
		w.Violate("liveness", "", "faults ended at %v on %s; %s%v later some %s still had not finished.\n%s",
			s.Span, r.names(r.core), last, s.Bound, who, report)
	}
}

// names returns the names of servers, or "nodes [1 2]" if they are named by their numbers.
func (r *run) names(servers []sim.NodeID) string {
	var names []string
	numbered := true
	for _, id := range servers {
		name := r.world.Name(id)
		names, numbered = append(names, name), numbered && name == "node "+id.String()
	}
	if numbered {
		return fmt.Sprint("nodes ", servers)
	}
	return strings.Join(names, ", ")
}

// lastAnswer returns when the last operation was answered, or a client progressed without one.
func (r *run) lastAnswer() (last time.Duration) {
	if r.clients != nil {
		last = r.clients.progressed
	}
	for _, op := range r.world.History().Operations() {
		if op.Outcome != history.Unknown {
			last = max(last, op.Return)
		}
	}
	return last
}

// done reports whether all clients have finished, and then the servers.
func (r *run) done() bool {
	return r.world.ClientsFinished() && (r.setup.Done == nil || r.setup.Done())
}
