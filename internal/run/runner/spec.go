package runner

import (
	"cmp"
	"errors"
	"maps"
	"strconv"
	"time"

	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/claims"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
)

// A spec is what the [Setup], the [Config] and the purpose of a run say together, besides the values in the setup. The
// phases of the run ask it, so that all ways to make a run treat a setup alike. It does not change after resolve.
type spec struct {
	stated      statedProfile
	ownBound    time.Duration // of the setup, or 0
	ownClients  int           // likewise
	ownSpan     time.Duration // of the setup, before a parameter has replaced it
	askedSpan   time.Duration // of the setup or a parameter, before a style has chosen another
	drawsPlan   bool          // none was given
	wantsFaults bool          // the setup does, before a parameter for all tests has replaced its profile
	stopsEarly  bool          // the run is one of a search, and no saved one
	mayRest     bool          // it may go on when its clients have finished
	maySkip     bool          // it may freeze its machines for most of a long wait
}

// resolve completes the setup that Build has returned, and describes the run. It sets the values of all parameters, and
// returns an error if the setup is impossible.
func (r *run) resolve(values Values) error {
	s, config := &r.setup, &r.config
	r.setLimits()
	r.servers = r.world.Servers()
	if s.faulty > 0 {
		r.servers = r.servers[:s.faulty]
	}
	isSteered := config.Steps != nil || r.around.Script != nil
	r.spec = spec{
		stated:      statedProfile{id: s.profile(), replaced: config.Parameters["faults"] != "", swept: config.Sweep > 0},
		ownBound:    s.Bound,
		ownClients:  s.Workload.Clients,
		ownSpan:     min(cmp.Or(s.Span, defaultSpan), sim.MaxTime),
		drawsPlan:   config.Plan == nil,
		wantsFaults: s.profile() != faults.ProfileCalm,
		stopsEarly:  config.Plan == nil && config.EventLimit == 0,
		mayRest:     r.around.Purpose.Rests() && (!isSteered || r.mustRest),
		maySkip:     r.around.Purpose != surroundings.Diagnosis,
	}
	if s.Done == nil && s.Missing != nil {
		s.Done = func() bool { return s.Missing() == "" }
	}
	s.keepRequestedFaults()
	statesBound := s.Bound != 0 || values["bound"] != ""
	err := s.applyParameters(values, config.defaultProfile())
	r.claims = claims.Claims{
		Bound: s.Bound, Lifetime: s.Lifetime, Core: s.Core, RestDown: s.RestDown, MayExit: s.MayExit,
		// The timers of nodes are written for the test. Real code has those of production, which may take minutes.
		MayBeLate: !statesBound && ability.Any(r.world, ability.Connect|ability.RunThreads),
	}
	if r.claims.MayBeLate { // a saved run would otherwise state the default
		delete(values, "bound")
	}
	if r.scenario.general && s.Lifetime == 0 { // nothing expires in a bundled scenario
		r.claims.Lifetime = sim.MaxTime
	}
	r.askedSpan, r.phases.faultsEnd = s.Span, s.Span
	groups, wrongGroups := r.cluster.firstGroups()
	r.cluster.initialGroups, r.cluster.groups = groups, groups
	return errors.Join(err, s.checkSizes(len(r.servers)), s.check(r.servers), wrongGroups)
}

// OwnValues returns the parameters for which the setup has a value of its own, of those that say what its system must bear. It
// is nil if there is none.
func (r *Result) OwnValues() Values {
	run, ok := runOf(r.World)
	if !ok {
		return nil
	}
	stated := Values{"faults": string(run.stated.id)}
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

// Claims returns what the system of the run promises. They are the zero value if a test has driven the run.
func (r *Result) Claims() claims.Claims {
	run, ok := runOf(r.World)
	if !ok {
		return claims.Claims{}
	}
	return run.claims
}
