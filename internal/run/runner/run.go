package runner

import (
	"context"
	"maps"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/guests"
	"seedbed.example/internal/run/shadow"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/models"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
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

// Run is scenarios.Scenario.Run, which has its documentation.
func (s *Scenario) Run(ctx context.Context, config Config) (*Result, error) {
	return s.RunIn(ctx, config, surroundings.Run{})
}

// runOnce builds a world, takes it through the phases, and closes it.
func (s *Scenario) runOnce(ctx context.Context, a attempt) (*Result, error) {
	if s.driver != nil {
		return s.runDriven(ctx, a.config, a.around)
	}
	values, err := s.values(a.config)
	if err != nil {
		return nil, err
	}
	r := s.newRun(ctx, a)
	r.build(values)
	if shadow.Of(r.world).NeedsTwin() {
		twin := r.world
		r = s.newRun(ctx, a)
		r.twin = twin
		r.build(values)
	}
	result := &Result{Scenario: s.ID, Config: a.config, Values: values, World: r.world, inSeries: inSeries{run: r}}
	if err := r.execute(result); err != nil {
		return nil, err
	}
	if err := guests.Of(r.world).Err(); err != nil { // a client was the first to need one
		return nil, err
	}
	if err := misuse(r.world.Violations()); err != nil {
		return nil, err
	}
	if err := r.failureOfPrelude(); err != nil {
		return nil, err
	}
	// A violation stands even if the run was interrupted, but any other verdict needs the whole run.
	if err := ctx.Err(); err != nil && result.Verdict != checkers.Violated {
		return nil, err
	}
	r.summarize(result)
	return result, nil
}

// execute is the part of a run in which its world is open. It sets the verdict and the evidence of the result.
func (r *run) execute(result *Result) error {
	// Also if t.Fatal or t.Skip ends this goroutine, since an open world keeps the machines from all later tests.
	defer r.world.Close()
	defer r.leaveViolation(result)
	if err := r.prepare(result); err != nil {
		return err
	}

	complete := r.runPhases(result.Plan)
	if complete {
		r.decide(result)
	} else {
		result.SetUnknown(reason.New(reason.Endless, r.gaveUp))
	}
	for _, replicas := range r.sequences {
		replicas.noteComparisons(slices.Contains(r.setup.CatchUp, replicas))
	}
	result.evidence = r.evidence()
	switch {
	case r.checkIsExcused: // it has stopped at what it found, so it has shown nothing
		result.evidence.Discount()
	case result.Verdict == checkers.Holds:
		r.noteDropped(&result.evidence)
	}
	return nil
}

// leaveViolation tells the watchdog of a violation that has not become the verdict.
func (r *run) leaveViolation(result *Result) {
	watch, found := r.around.Watch, r.world.Violations()
	if result.Verdict == "" && watch != nil && len(found) > 0 {
		watch.Violation.Store(new(found[0].Checker + ": " + found[0].Message))
	}
}

// newRun returns a run with an empty world.
func (s *Scenario) newRun(ctx context.Context, a attempt) *run {
	r := &run{scenario: s, attempt: a}
	config, around := &r.config, r.around
	r.model, _ = models.Find(s.Model)
	r.source, r.overridden, r.open = config.source()
	if r.overridden == nil {
		r.overridden, _ = config.Source.(*choicelog.Overridden)
	}
	r.world = config.newWorld(ctx, r.source)
	around.Driver, around.Origin = r, s.ID+s.origin
	surroundings.Set(r.world, around)
	if !s.general { // a bundled scenario has no code of the user, and a test of its own for that
		watch.Guard(r.world, false)
	}
	r.steps = config.Steps
	if r.steps != nil {
		conduct.Use(r.world, r.steps)
	}
	return r
}

// build calls the function of the test, which adds the servers to the world and returns the setup.
func (r *run) build(values Values) {
	w := r.world
	returned := false
	defer func() {
		if !returned { // t.Fatal or t.Skip has ended this goroutine: see execute
			r.leaveViolation(new(Result))
			w.Close()
		}
	}()
	given := maps.Clone(values) // resolve adds to them
	surroundings.Of(w).Rebuild = func(other *engine.World) { r.scenario.Build((*sim.World)(other), given, r.config.Mistake) }
	w.CatchPanic("building the world", func() { r.setup = r.scenario.Build((*sim.World)(w), values, r.config.Mistake) })
	surroundings.Of(w).Rebuild = nil
	shadow.Of(w).SetTwin(r.twin, r.mayHave)
	if ready := engine.Attached[ReadyMade](w); ready != nil {
		r.setup.ready = *ready
	}
	returned = true
}

// prepare adds the clients and the faults to a world that has been built. It sets the plan of the result, and completes its
// parameters and its configuration.
func (r *run) prepare(result *Result) error {
	w, config := r.world, &result.Config
	if err := guests.Of(w).Err(); err != nil {
		return err
	}
	result.ownSizes = r.setup.sizes()
	err := r.resolve(result.Values)
	if err != nil {
		return err
	}
	if r.setup.Ordered {
		r.orderLinks()
	}
	w.Interleave(r.setup.Interleave)
	w.Network().LimitDelays(r.setup.MaxDelay)
	r.readiness.pending = r.setup.Ready != nil || r.setup.Script != nil
	if err := r.prepareScripts(); err != nil {
		return err
	}
	r.expectStarts()
	r.startClients()
	r.mortalClients = r.clientsToCrash()
	r.startProbe()
	r.startOperator()

	// Which faults are possible is known only now, since it depends on what Build has added.
	result.Plan, r.possibleFaults, err = r.plan(config)
	if err != nil {
		return err
	}
	result.Plan = r.withOffers(result.Plan)
	result.Plan = r.withLateFault(result.Plan)
	err = r.sweep(result.Plan, config)
	if err != nil {
		return err
	}
	r.whenReady(func() { w.EndDelays(r.delaysEnd()) })
	r.overtime = newOvertime(result.Plan, r.setup.Span)
	r.longestValue = longestValue(result.Plan)
	r.steady = steadyPace(result.Plan)
	r.watchBackground(result.Plan)
	r.inject(result.Plan)
	r.startSabotage()
	return nil
}

// orderLinks honours [Setup.Ordered]. Machines have a TCP of their own, whose connections must be able to overtake each other.
func (r *run) orderLinks() {
	w := r.world
	if !ability.Any(w, ability.Connect) {
		w.Network().Impose(network.Condition{Ordered: true})
		return
	}
	for _, id := range w.Servers() {
		if w.Actor(id).Guest == nil {
			w.Network().Impose(network.Condition{From: []int{int(id)}, Ordered: true})
			w.Network().Impose(network.Condition{To: []int{int(id)}, Ordered: true})
		}
	}
}

// inject schedules the faults of a plan.
func (r *run) inject(plan faults.Plan) {
	if r.overtime.planned() && r.isControl {
		plan = nil
	}
	r.injector = new(faults.Injector)
	injector := r.injector
	if r.readiness.pending {
		injector.Prepare(r.world, r.servers, plan, r.order)
		r.whenReady(injector.Begin)
	} else {
		injector.Inject(r.world, r.servers, plan, r.order)
	}
	if r.setup.Groups != nil {
		injector.UseGroups(r.currentGroups)
	}
	if r.setup.Ordered || r.setup.MaxDelay > 0 {
		injector.KeepOrder()
	}
}

// runPhases runs the fault phase and the recovery, up to the first violation. It reports false if the run was
// interrupted or given up, so that there is nothing to check.
func (r *run) runPhases(plan faults.Plan) (complete bool) {
	w := r.world
	if !r.awaitReady() {
		return len(w.Violations()) > 0
	}
	if r.lacksOffers() { // the run will be made again, with those
		return false
	}
	survived := r.beginFaults(plan) && r.runFaults()
	if !survived {
		return true
	}
	if w.Context().Err() != nil { // the functions of the test must not see servers that have not even started
		return false
	}
	r.dismissOperator()
	r.recover()
	r.catchUp()
	r.comeToRest()
	if w.Context().Err() != nil || r.gaveUp != "" {
		return false
	}
	w.End()
	return true
}

// summarize adds the figures of a run that has ended to its result.
func (r *run) summarize(result *Result) {
	w := r.world
	result.Hash = w.Hash()
	result.Counts = w.Counts()
	result.Simulated = w.Now()
	result.Servers = len(r.servers)
	result.Model = r.model
	result.span = r.setup.Span
	result.overtime = r.overtime
	result.rest, result.skipped = r.rest, r.skipped
	result.ofService = r.isService()
	result.Places = r.places()
	result.overridden = r.overridden

	result.Operations = w.History().Len()
	for _, op := range w.History().Operations() {
		if op.Outcome != history.Unknown {
			result.Answered++
		}
	}

	result.injector = r.injector
	result.Late = r.injector.Late()
	result.Injected = r.injector.Injected()
	for _, kind := range r.possibleFaults {
		result.Injected[kind] += 0 // an entry with 0 lets a hunt notice a kind that never occurs
	}
}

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

// newWorld returns the world for a run.
func (c *Config) newWorld(ctx context.Context, source choice.Source) *engine.World {
	w := (*engine.World)(NewWorld(sim.Options{
		Choices: source, Record: c.Record, Calls: c.Calls, Cover: c.Cover, Guard: c.Guard, EventLimit: c.EventLimit, Context: ctx,
	}))
	if c.Monitor != nil {
		w.UseMonitor(c.Monitor)
	}
	return w
}

// A run is a run in progress.
type run struct {
	scenario *Scenario
	attempt
	world  *engine.World
	twin   *engine.World // from which invariants get their second nodes, or nil
	source choice.Source
	open   *openMode // the part of source that the profile may change; nil if there is none
	setup  Setup
	spec
	servers  []sim.NodeID
	clients  *clients // nil without a workload
	injector *faults.Injector
	healing

	readiness readiness
	origin    time.Duration // when the fault phase began. From then on, setup.Span is the time at which it ends
	operator  operator
	overtime  overtime
	rest      rest
	skipped   time.Duration // see skip

	skippedWaits skippedWaits

	background *backgroundWatch // nil unless the run looks for late work

	steps *steplist.List // see [Config.Steps]
	playing

	overridden *choicelog.Overridden  // the part of source that has the overrides; nil if there is none
	places     func() [][]faults.Plan // see sweep
	faultScope

	// The checks of the world set these: see [runOf].
	checkResults
	sequences []*Replicas

	longestValue int            // that the plan makes clients write
	steady       *faults.Steady // of the plan, or nil

	judging
}

// A faultScope says which faults a run could have had.
type faultScope struct {
	possibleFaults []string // the kinds that the profile might have drawn
	allowedFaults  []string // see mayHave; nil until it is called
	mortalClients  []string // see [faults.Shape.Clients]
}

// judging is the state of the end of a run.
type judging struct {
	review         review  // of its violation, or nil
	excused        excuses // that its checks have used
	checked        bool    // Setup.Check has been called
	checkIsExcused bool    // it has returned violations, and the run has passed over them
	catchingUp     bool    // the clients have finished, and the run waits for Setup.CatchUp
	gaveUp         string  // why it was ended early, without a verdict
}

// healing is the state of the end of the faults.
type healing struct {
	core       []sim.NodeID   // the servers that were healed
	groups     [][]sim.NodeID // as [Setup.Groups] has last returned them
	coreGrew   time.Duration  // when a change of those has last added servers to the core, or 0
	restHealed time.Duration  // when the faults of the other servers ended too, or 0: see [run.healRest]
}

// delaysEnd returns when the last messages arrive that faults have delayed. They may be late, but not by hours.
func (r *run) delaysEnd() time.Duration { return r.setup.Span + min(time.Second, r.setup.Bound/10) }

func (r *run) startClients() {
	if !r.setup.Workload.used() {
		return
	}
	r.clients = &clients{Workload: r.setup.Workload, world: r.world, run: r, faultTime: r.setup.Span, doomed: r.Doomed}
	r.clients.start()
}
