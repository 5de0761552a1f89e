package maelstrom

import "seedbed.example/sim/choice"

// linearizable is the store of lin-kv.
type linearizable map[string]string

func (s linearizable) apply(_, key string, change func(string) (string, bool)) {
	if next, writes := change(s[key]); writes {
		s[key] = next
	}
}

// sequential is the store of seq-kv. A request that changes nothing takes place in any state since the one that its
// client has seen last. That includes a cas that fails, and a write of the value that the key had then.
type sequential struct {
	source  choice.Source
	latest  map[string]string
	undo    []undo // of the last changes
	last    int    // the number of changes
	clients map[string]*session
}

// A session is a client of seq-kv.
type session struct {
	random *choice.Stream
	seen   int // the number of changes in the state that it has seen
}

// An undo is the value that a key had before a change.
type undo struct{ key, value string }

// pastStates is the number of states that a client of seq-kv can be behind.
const pastStates = 31

func newSequential(source choice.Source) *sequential {
	return &sequential{source: source, latest: map[string]string{}, clients: map[string]*session{}}
}

func (s *sequential) apply(client, key string, change func(string) (string, bool)) {
	c := s.clients[client]
	if c == nil {
		c = &session{random: choice.NewStream(s.source, "service", "seq-kv for "+client)}
		s.clients[client] = c
	}
	behind := int(c.random.N(uint64(min(s.last-c.seen, pastStates) + 1)))
	old := s.latest[key]
	for i := range behind {
		if u := s.undo[len(s.undo)-1-i]; u.key == key {
			old = u.value
		}
	}
	if next, _ := change(old); next == old {
		c.seen = s.last - behind
		return
	}
	if next, _ := change(s.latest[key]); next != s.latest[key] {
		s.undo = append(s.undo[max(len(s.undo)-pastStates, 0):], undo{key, s.latest[key]})
		s.latest[key] = next
		s.last++
	}
	c.seen = s.last
}

// eventual is the store of lww-kv: replicas that answer independently. With each request, one of them learns what
// another one knows, and keeps the values with the later timestamps.
type eventual struct {
	random   *choice.Stream
	replicas [5]map[string]stamped
	clock    int
}

type stamped struct {
	value string
	at    int
}

func newEventual(random *choice.Stream) *eventual {
	s := &eventual{random: random}
	for i := range s.replicas {
		s.replicas[i] = map[string]stamped{}
	}
	return s
}

func (s *eventual) apply(_, key string, change func(string) (string, bool)) {
	const n = len(s.replicas)
	from, to := s.replicas[s.random.N(uint64(n))], s.replicas[s.random.N(uint64(n))]
	for key, theirs := range from { //seedbed:allow keys are independent
		if theirs.at > to[key].at {
			to[key] = theirs
		}
	}
	i := int(s.random.N(uint64(n)))
	if next, writes := change(s.replicas[i][key].value); writes {
		// The clocks are only roughly in step: a write can lose against one that came a few writes earlier.
		s.clock++
		at := max(s.clock+i, s.replicas[i][key].at/n+1)
		s.replicas[i][key] = stamped{next, at*n + i} // no two replicas give the same timestamp
	}
}
