package runner

import (
	"context"
	"time"

	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/claims"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/models"
)

// A run is one run in progress. Its own methods take the world through the phases, in run.go, and leave each job to a part.
//
// Each part has a file of its own name, unless another is given. A part knows the parts that it needs as fields, and those are
// always above it in this list.
type run struct {
	*basis // the world, the setup and the configuration

	phases   *phases   // how far the run has come
	cluster  *cluster  // the roles and quorums of the servers
	planning *planning // draws the faults: plan.go
	probe    *probe    // waits until the service is ready: ready.go
	operator *operator // carries out actions
	clients  *clients  // send the workload, or nil: workload.go. Their functions may ask any part
	scripts  *scripts  // plays scripts and lists of steps: play.go and steps.go

	skipper  *skipper  // skips time: skip.go
	overtime *overtime // makes the fault phase longer than the span
	lateWork *lateWork // finds background work that only an overtime reaches
	patience *patience // how long the system may take after the faults
	rest     *rest     // goes on after the clients have finished

	progress     *progress     // how far the clients have come
	formation    *formation    // whether the servers have found each other
	core         *core         // ends the faults
	coreTrial    *coreTrial    // ends further ones if an action needs that
	replicaJudge *replicaJudge // judges replicas that stay behind: catchup.go and loop.go
	awaiter      *awaiter      // runs the world while there is progress: await.go
	recovery     *recovery     // reports a lack of liveness

	// The last checks set these: see verdict.go.
	checked         bool            // [Setup.Check] has been called
	expired         bool            // see [claims.Judgement.Expired]
	absence         *claims.Absence // for which the run fails, or nil
	lackingLifetime time.Duration   // that controls have shown its data to have: see lifetime.go
	review          review          // with which a workload wants to test its violation, or nil

	// The functions of the test set these, and find the run with [runOf].
	checkResults
	sequences []*Replicas

	wantedSpan time.Duration // that the timers of its nodes ask for, if the search may give it that; otherwise 0

	twin       *engine.World         // from which invariants get their second nodes, or nil
	overridden *choicelog.Overridden // the part of the source that has the overrides; nil if there is none
}

// newRun returns a run with an empty world.
func (s *Scenario) newRun(ctx context.Context, a attempt) *run {
	r := assemble(&basis{scenario: s, attempt: a, injector: new(faults.Injector)})
	config, around := &r.config, r.around
	r.model, _ = models.Find(s.Model)
	r.source, r.overridden, r.planning.open = config.source()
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

// assemble joins the parts of a run.
func assemble(b *basis) *run {
	r := &run{basis: b}
	r.phases = &phases{basis: b}
	r.cluster = &cluster{basis: b}
	r.planning = &planning{basis: b, phases: r.phases, cluster: r.cluster}
	r.probe = &probe{basis: b, phases: r.phases}
	r.operator = &operator{basis: b}
	r.scripts = &scripts{basis: b, phases: r.phases, planning: r.planning, operator: r.operator}

	r.skipper = &skipper{basis: b, phases: r.phases}
	r.overtime = &overtime{basis: b, phases: r.phases, skipper: r.skipper}
	r.lateWork = &lateWork{basis: b, phases: r.phases, cluster: r.cluster, planning: r.planning, overtime: r.overtime}
	r.patience = &patience{basis: b, overtime: r.overtime}
	r.rest = &rest{basis: b, phases: r.phases, cluster: r.cluster, skipper: r.skipper, overtime: r.overtime}

	r.progress = &progress{basis: b, phases: r.phases, rest: r.rest}
	r.formation = &formation{basis: b, cluster: r.cluster}
	r.core = &core{basis: b, phases: r.phases, cluster: r.cluster, overtime: r.overtime, progress: r.progress}
	r.coreTrial = &coreTrial{basis: b, rest: r.rest, operator: r.operator, core: r.core}
	r.replicaJudge = &replicaJudge{basis: b, cluster: r.cluster, progress: r.progress, core: r.core}
	r.awaiter = &awaiter{
		basis: b, phases: r.phases, overtime: r.overtime, patience: r.patience,
		coreTrial: r.coreTrial, replicaJudge: r.replicaJudge,
	}
	r.recovery = &recovery{
		basis: b, phases: r.phases, cluster: r.cluster, overtime: r.overtime, patience: r.patience, rest: r.rest,
		progress: r.progress, core: r.core, coreTrial: r.coreTrial, replicaJudge: r.replicaJudge, awaiter: r.awaiter,
		formation: r.formation, checks: &r.checkResults,
	}
	return r
}
