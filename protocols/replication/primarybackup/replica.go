package primarybackup

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/replog"
	"seedbed.example/sim"
)

// A Replica stores the log and the values, as primary or as backup.
type Replica struct {
	options    Options
	rules      *Rules
	invariants *Invariants
	env        sim.Env
	id         sim.NodeID
	tick       sim.Timer
	heard      bool // env keeps what is logged

	// On disk.
	view   View
	log    *replog.Store
	synced uint64 // index up to which the invariants know the log to be durable

	// The result of the entries up to commit.
	machine machine
	commit  uint64

	role       role
	lastUpdate time.Duration        // when a backup last received an Update of the primary
	parts      map[sim.NodeID]*Part // of a gathering replica: the answers of the backups

	// Of a primary.
	viewStart    uint64 // index of the first entry of the view
	acknowledged bool
	peers        []*peer
	round        uint64
	waiting      map[uint64]waiting // clients by session
	reads        []read
}

type role uint8

const (
	backup    role = iota // also if it is not in the view
	gathering             // missing entries, before it becomes primary
	primary
)

func (r role) String() string { return [...]string{"backup", "gathering", "primary"}[r] }

// New returns a replica.
func New(options Options) *Replica {
	options = options.withDefaults()
	return &Replica{options: options, rules: options.Rules, invariants: options.Invariants}
}

// Start implements [sim.Node]. The replica continues in the view that it was
// in, also as primary: a primary sends only durable entries.
func (n *Replica) Start(env sim.Env) {
	narrate.Attach(env, n.sketch)
	n.env, n.id = env, env.ID()
	n.heard = !narrate.DiscardsLog(env)
	n.waiting = make(map[uint64]waiting)
	for _, id := range n.options.Replicas {
		if id != n.id {
			n.peers = append(n.peers, &peer{id: id})
		}
	}
	n.must(n.recover())
	env.Log("recovers view %d, log %v", n.view.Number, n.log)
	n.tick = env.NewTimer(n.onTick)
	n.startRole(false)
	n.onTick()
}

// Receive implements [sim.Node].
func (n *Replica) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Update:
		n.update(from, m)
	case *Updated:
		n.updated(from, m)
	case *Command:
		n.command(from, m)
	case *Read:
		n.read(from, m)
	case *CurrentView:
		n.enter(m.View)
	case *Gather:
		n.gather(from, m)
	case *Gathered:
		n.gathered(from, m)
	}
}

// enter enters a later view. From then on the replica ignores messages of older
// views, also after a restart.
func (n *Replica) enter(v View) {
	if v.Number <= n.view.Number {
		return
	}
	continues := n.role == primary && v.Primary == n.id && v.Number == n.view.Number+1
	if n.role == primary && v.Primary != n.id {
		n.env.Role("")
	}
	n.view = v
	n.recordProgress()
	n.persist()
	n.env.Point(viewEntered)
	n.startRole(continues)
	n.ping()
}

// startRole starts the replica's role in its view. The argument continues says
// that it was primary of the previous view: then it has all entries.
func (n *Replica) startRole(continues bool) {
	n.role, n.lastUpdate = backup, n.env.Elapsed()
	n.acknowledged, n.reads = false, nil
	for _, p := range n.peers {
		*p = peer{id: p.id, sent: n.log.Last()}
	}
	if !continues {
		clear(n.waiting)
	}
	if n.view.Primary != n.id {
		return
	}
	begun := n.followsPrimary() // the view had begun before a restart
	if begun || continues || len(n.view.Backups) == 0 || !n.rules.MustGather(n.options.Mode) {
		n.beginView()
		return
	}
	n.role, n.parts = gathering, make(map[sim.NodeID]*Part)
	n.sendGather()
}

// beginView begins the view as primary, or continues it after a restart, with
// an entry of its epoch. A backup that has this entry has all entries before
// it. Rounds start at a number that was not used before the restart.
func (n *Replica) beginView() {
	if n.invariants != nil {
		n.invariants.onPrimaryBegan(n.id, n.view.Number, n.log.LastIndex(), n.log.Digest)
	}
	n.viewStart = n.append(Entry{})
	n.round = n.viewStart << 32
	n.persist()
	n.role, n.parts = primary, nil
	n.env.Role("primary of view %d", n.view.Number)
	n.env.Point(primaryBegins)
	n.broadcast()
	n.advance()
}

// onTick runs once in each ping interval. It repeats messages that may have
// been lost.
func (n *Replica) onTick() {
	n.tick.Reset(n.options.PingInterval)
	n.ping()
	switch n.role {
	case primary:
		for _, p := range n.peers {
			p.silent++
		}
		n.broadcast()
	case gathering:
		n.sendGather()
	default:
		silence := n.env.Elapsed() - n.lastUpdate
		n.noteSilence(silence)
		if slices.Contains(n.view.Backups, n.id) && !n.rules.OnlyViewServicePromotes && silence >= n.options.DeadAfter {
			n.env.Log("has not heard from the primary for %v and promotes itself", silence)
			n.enter(View{Number: n.view.Number + 1, Primary: n.id})
		}
	}
}

// ping sends a [Ping] to the view service.
func (n *Replica) ping() {
	m := &Ping{Sent: n.env.Elapsed(), View: n.view.Number, Last: n.log.Last(), Acknowledged: n.acknowledged}
	if n.role == primary {
		for _, p := range n.peers {
			silent := n.options.dead(p.silent)
			switch isBackup := slices.Contains(n.view.Backups, p.id); {
			case isBackup && silent:
				m.Silent = append(m.Silent, p.id)
			case !isBackup && !silent && p.caughtUp:
				m.CaughtUp = append(m.CaughtUp, p.id)
			}
		}
	}
	n.env.Send(n.options.ViewService, m)
}

// notPrimary rejects a request, and names the primary.
func (n *Replica) notPrimary(from sim.NodeID) {
	reply := &Reply{Status: NotPrimary, Primary: n.view.Primary}
	if n.view.Primary == n.id {
		reply = &Reply{Status: Busy}
	}
	n.env.Send(from, reply)
}
