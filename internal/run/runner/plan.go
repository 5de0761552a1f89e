package runner

import (
	"errors"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// shape describes the world that was built.
func (r *run) shape() faults.Shape {
	shape := r.setup.shape(len(r.servers))
	shape.Points = append(slices.Clip(shape.Points), ability.Points(r.world)...)
	shape.Machines = ability.Any(r.world, ability.CallSystem)
	for _, id := range r.servers {
		shape.Versions = append(shape.Versions, versions.Count(r.world, id))
	}
	shape.APIs, shape.Clients = r.apis(), r.mortalClients
	shape.Reliable = slices.Concat(shape.Reliable, shape.APIs)
	_, others := r.dependencies()
	shape.Databases, shape.AllNeeded = r.databases(), r.setup.core(len(others)) == len(others)
	if r.initialGroups != nil {
		shape.Groups, shape.AllNeeded = r.initialGroups, len(r.dispensable(r.initialGroups, r.servers)) == 0
	}
	return shape
}

// clientsToCrash returns the names of the clients of the workload, or without one the names of those that Build has added.
func (r *run) clientsToCrash() (names []string) {
	if !slices.Contains(r.setup.With, "clientcrash") {
		return nil
	}
	clients := r.world.Clients()
	if r.clients != nil {
		clients = r.clients.ids
	}
	for _, id := range clients {
		names = append(names, r.world.Name(id))
	}
	return names
}

// allowance says which faults the world that was built allows. An unknown profile draws none.
func (r *run) allowance() faults.Allowance {
	profile, _ := faults.FindProfile(r.setup.Faults)
	return profile.Allowance(r.shape())
}

// mayHave reports whether the test lets a server have faults of a kind. The liveness of the cluster does not matter here, so
// a server that it can't spare may have a damaged disk too.
func (r *run) mayHave(kind string, server sim.NodeID) bool {
	if r.allowedFaults == nil {
		shape := r.shape()
		shape.AllNeeded, shape.Groups = false, nil
		profile, _ := faults.FindProfile(r.setup.Faults)
		r.allowedFaults = append([]string{}, profile.Kinds(shape)...)
	}
	return slices.Contains(r.allowedFaults, kind) && slices.Contains(r.servers, server) && !slices.Contains(r.setup.Reliable, server)
}

// sweep arranges that the run collects its [Result.Places], if the configuration asks for them.
func (r *run) sweep(plan faults.Plan, config *Config) error {
	r.places = func() [][]faults.Plan { return nil }
	if config.Sweep <= 0 || len(r.servers) == 0 {
		return nil
	}
	profile, ok := faults.FindProfile(r.setup.Faults)
	if !ok {
		return &UnknownError{What: "profile", Name: r.setup.Faults, Known: profileIDs()}
	}
	shape := r.shape()
	watch.AtOperations(r.world, func(*engine.Operation) {})() // disks and kernels must be watched from their start
	r.whenReady(func() { r.places = profile.Sweep(r.world, shape, plan, config.Sweep) })
	return nil
}

// plan returns the plan given, or one that the profile draws, with the kinds of
// fault that the profile might have drawn. If the profile makes the run a PCT run, plan notes that in config.
func (r *run) plan(config *Config) (plan faults.Plan, kinds []string, err error) {
	shape := r.shape()
	if plan = config.Plan; plan != nil {
		if config.LimitPlan {
			plan = slices.Clone(plan)
			plan.Sort()
			plan = r.allowance().Limit(plan)
		}
		return faults.WithAllNodes(plan, shape.Nodes), nil, plan.Check(shape)
	}
	profile, ok := faults.FindProfile(r.setup.Faults)
	switch {
	case r.setup.ownPlan != nil:
		return r.setup.ownPlan, nil, nil
	case !ok:
		return nil, nil, &UnknownError{What: "profile", Name: r.setup.Faults, Known: profileIDs()}
	case len(r.servers) == 0:
		return nil, nil, nil
	case profile.ID == "deploy" && !slices.ContainsFunc(shape.Versions, func(n int) bool { return n > 0 }):
		profile, _ = faults.FindProfile("crash") // only a crash stops other servers, and each profile fits each world
	case (profile.ID == "restart" || profile.ID == "cloud") && !shape.Machines:
		profile, _ = faults.FindProfile("crash")
	case profile.ID == "database" && len(shape.Databases) == 0:
		profile, _ = faults.FindProfile("connection")
	case profile.ID == "deploy" && len(profile.Kinds(shape)) == 0:
		return nil, nil, errors.New(`the profile "deploy" has no fault for this world: Setup.Without has all its kinds`)
	}
	if r.onlyStock() {
		shape.Without = append(slices.Clip(shape.Without), "react")
	}
	plan = r.drawSetupStyle(config, profile, shape)
	if plan != nil {
		return plan, nil, nil
	}
	profile, mode := profile.Pick(r.source, shape)
	// If Build has run the world, it has had answers that a replay with the new mode would not get.
	if mode.IsPCT() && r.open != nil && r.world.Counts().Events == 0 {
		config.Choices, r.open.pct = mode, mode.Source(config.Seed)
	}
	plan = r.sparingStock(profile.Draw(r.source, shape))
	plan = r.withLongValues(plan)
	plan = r.allowance().Complete(plan, r.source)
	if config.Choices.IsPCT() && !r.allowance().Excludes("delay") {
		plan = slices.Insert(plan, 0, DelayAll)
	}
	kinds = profile.Kinds(shape)
	if config.Parameters["faults"] == "" { // so that a request that the setup's own profile can't meet is reported
		kinds = append(kinds, r.setup.With...)
	}
	return plan, kinds, nil
}

func profileIDs() []string {
	return ids(faults.Profiles(), func(p faults.Profile) string { return p.ID })
}
