package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A saboteur breaks a run on purpose, in addition to its faults. The other choices of the run stay as they are, so the
// same seed without it is the control.
type saboteur struct {
	*basis
	phases  *phases
	cluster *cluster
	clients *clients // nil without a workload

	draw *choice.Stream
}

// startSabotage schedules the sabotage of the run, if it has any.
func (r *run) startSabotage() {
	kind := r.around.Sabotage
	if kind == "" {
		return
	}
	s := &saboteur{
		basis: r.basis, phases: r.phases, cluster: r.cluster, clients: r.clients,
		draw: choice.NewStream(r.source, "sabotage", string(kind)),
	}
	switch kind {
	case sabotage.Wipe:
		s.wipeDisks()
	case sabotage.Twice:
		s.repeatRequests()
	case sabotage.OldDisk:
		s.restoreOldDisk()
	case sabotage.Down:
		s.retireServers()
	}
}

// moment draws when the saboteur strikes. In half of the runs that is just before the faults end, when clients have
// done the most, and only their last checks are left. The others are spread over several orders of magnitude, since
// the clients of some tests finish within milliseconds.
func (s *saboteur) moment() time.Duration {
	last := s.setup.Span - s.setup.Span/100
	if s.draw.N(2) == 0 || s.isNegativeControl() {
		return last
	}
	return s.draw.Between(0, last>>s.draw.N(8))
}

func (s *saboteur) isNegativeControl() bool { return s.around.Purpose == surroundings.NegativeControl }

// at schedules f for a time after the beginning of the fault phase.
func (s *saboteur) at(after time.Duration, f func()) {
	s.phases.whenReady(func() { s.world.At(s.phases.origin+after, f) })
}

// strike records that the sabotage has had an effect. What continues a sentence that begins with the name of the node.
func (s *saboteur) strike(id sim.NodeID, what string) {
	w := s.world
	w.NoteEffect(int(id), "sabotage", what)
	watch.Examined(w).Count("", evidence.Sabotaged, 1)
}

// wipeDisks makes all servers come back with the disks that they had when the world was built.
func (s *saboteur) wipeDisks() {
	at, servers := s.moment(), s.cluster.crashable()
	if s.isNegativeControl() { // which asks whether the test sees a loss, wherever the data is
		servers = slices.Concat(servers, s.setup.Reliable)
	}
	for _, id := range servers {
		restore := life.Of(s.world, id).Snapshot()
		s.at(at, func() { s.reboot(id, restore, "comes back with a wiped disk") })
	}
}

// restoreOldDisk makes one server come back with the disk that it had earlier in the run.
func (s *saboteur) restoreOldDisk() {
	w := s.world
	at := s.moment()
	earlier := s.draw.Between(0, at)

	// Which servers use their disks is known only later, so each gets a snapshot.
	snapshots := make(map[sim.NodeID]func())
	s.at(earlier, func() {
		for _, id := range s.cluster.crashable() {
			snapshots[id] = life.Of(w, id).Snapshot()
		}
	})
	s.at(at, func() {
		candidates := slices.DeleteFunc(s.cluster.crashable(), func(id sim.NodeID) bool { return !life.Of(w, id).KeepsData() })
		if len(candidates) == 0 {
			return
		}
		id := candidates[s.draw.N(uint64(len(candidates)))]
		s.reboot(id, snapshots[id], "comes back with its disk of "+(s.phases.origin+earlier).Round(time.Millisecond).String())
	})
}

// reboot crashes a server and restores its disk, unless there is no snapshot of it.
func (s *saboteur) reboot(id sim.NodeID, restore func(), what string) {
	if restore == nil {
		return
	}
	life.Of(s.world, id).Reboot(func() {
		restore()
		s.strike(id, what)
	})
}

// retireServers takes all servers down for the rest of the run.
func (s *saboteur) retireServers() {
	s.at(s.moment(), func() {
		for _, id := range s.world.Servers() {
			s.strike(id, "goes down for good")
			life.Of(s.world, id).Retire()
		}
	})
}

// repeatRequests makes clients send some requests a second time, without recording that.
func (s *saboteur) repeatRequests() {
	others := s.world.Clients()
	// A store makes a new request of each operation, which even a server that detects duplicates must carry out.
	if s.clients != nil && s.clients.Client == nil {
		connect := s.clients.Store
		s.clients.Store = func(p *sim.Process) Store { return &repeatingStore{Store: connect(p), saboteur: s, client: p.ID()} }
		ofWorkload := func(id sim.NodeID) bool { return slices.Contains(s.clients.ids, id) }
		others = slices.DeleteFunc(slices.Clone(others), ofWorkload)
	}
	for _, id := range others {
		s.world.Actor(id).Repeats = func() bool { return s.repeats(id) }
	}
}

// repeats draws whether a client sends a request again.
func (s *saboteur) repeats(client sim.NodeID) bool {
	const oneIn = 3
	if s.phases.pending || s.draw.N(oneIn) != 0 {
		return false
	}
	s.strike(client, "sends a request again")
	return true
}

// A repeatingStore carries out some updates again, after the next operation. Right after itself, a write would change
// nothing.
type repeatingStore struct {
	Store
	saboteur *saboteur
	client   sim.NodeID
	previous history.Input
}

// Do implements [Store].
func (s *repeatingStore) Do(in history.Input) (history.Output, error) {
	out, err := s.Store.Do(in)
	if s.previous.F != history.Read && s.saboteur.repeats(s.client) {
		_, _ = s.Store.Do(s.previous) // nobody learns of its outcome
	}
	s.previous = in
	return out, err
}
