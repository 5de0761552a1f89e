package scenarios

import (
	"cmp"
	"errors"
	"maps"
	"strconv"
	"time"

	"seedbed.example/internal/base/feature"
	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/sim"
)

// A spec is what the [Setup], the [Config] and the purpose of a run say together, besides the values in the setup. The
// phases of the run ask it, so that all ways to make a run treat a setup alike. It does not change after resolve.
type spec struct {
	features feature.Set

	stated      statedProfile
	ownBound    time.Duration // of the setup, or 0
	ownClients  int           // likewise
	ownSpan     time.Duration // of the setup, before a parameter has replaced it
	drawsPlan   bool          // none was given
	wantsFaults bool          // the setup does, before a parameter for all tests has replaced its profile
	stopsEarly  bool          // the run is one of a search, and no saved one

	initialGroups [][]sim.NodeID // see [Setup.Groups]; nil without those
}

// resolve completes the setup that Build has returned, and describes the run. It sets the values of all parameters, and
// returns an error if the setup is impossible.
func (r *run) resolve(values Values) error {
	s, config := &r.setup, &r.config
	r.servers = r.world.Servers()
	if s.faulty > 0 {
		r.servers = r.servers[:s.faulty]
	}
	r.spec = spec{
		features:    r.usableFeatures(),
		stated:      statedProfile{id: s.Faults, replaced: config.Parameters["faults"] != "", swept: config.Sweep > 0},
		ownBound:    s.Bound,
		ownClients:  s.Workload.Clients,
		ownSpan:     min(cmp.Or(s.Span, defaultSpan), sim.MaxTime),
		drawsPlan:   config.Plan == nil,
		wantsFaults: s.Faults != "calm",
		stopsEarly:  config.Plan == nil && config.EventLimit == 0,
	}
	if s.Done == nil && s.Missing != nil {
		s.Done = func() bool { return s.Missing() == "" }
	}
	err := s.applyParameters(values, config.defaultProfile())
	groups, wrongGroups := r.firstGroups()
	r.initialGroups, r.groups = groups, groups
	return errors.Join(err, s.check(r.servers), wrongGroups)
}

// usableFeatures returns the features of the run's search, without those that its world or its purpose has no use for.
func (r *run) usableFeatures() feature.Set {
	config, around := &r.config, &r.around
	features := config.features()
	if r.onlyStock() {
		features &^= feature.Reactions
	}
	if config.Plan != nil || r.setup.ownPlan != nil || len(r.servers) == 0 { // they need an entry in a drawn plan
		features &^= feature.Offers
	}
	isSteered := config.Steps != nil || around.Script != nil
	if !around.Purpose.Rests() || isSteered && !r.mustRest {
		features &^= feature.Rest
	}
	switch {
	case around.Purpose.TrustsSkips(): // such a run is never saved, so it may skip time whatever its search is
		features |= feature.Skipping
	case around.Purpose == surroundings.Diagnosis:
		features &^= feature.Skipping
	}
	return features
}

// OwnValues returns the parameters for which the setup has a value of its own, of those that say what its system must bear. It
// is nil if there is none.
func (r friendResult) OwnValues() Values {
	run, ok := runOf(r.World)
	if !ok {
		return nil
	}
	stated := Values{"faults": run.stated.id}
	if run.ownBound != 0 {
		stated["bound"] = run.ownBound.String()
	}
	if run.ownClients != 0 {
		stated["clients"] = strconv.Itoa(run.ownClients)
	}
	maps.DeleteFunc(stated, func(_, value string) bool { return value == "" })
	if len(stated) == 0 {
		return nil
	}
	return stated
}
