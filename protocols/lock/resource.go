package lock

import (
	"maps"
	"slices"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// A Resource stores values by key, and is fenced: it refuses requests with an old token.
type Resource struct {
	rules  *Rules
	env    sim.Env
	values map[string]*value
	latest string // the key of the last request
}

// A value is the resource's record of a key.
type value struct {
	newest uint64 // token seen
	text   string
	found  bool
	writer uint64                // token of the last store since the start, for the picture of the cluster
	done   map[sim.NodeID]uint64 // number of each client's last request
}

// NewResource returns a resource without values.
func NewResource(o Options) *Resource { return &Resource{rules: o.withDefaults().Rules} }

// Start implements [sim.Node].
func (r *Resource) Start(env sim.Env) {
	narrate.Attach(env, r.sketch)
	r.env, r.values = env, make(map[string]*value)
}

// Receive implements [sim.Node].
func (r *Resource) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Load:
		if v := r.value(m.Key); r.admit(from, m.Key, v, m.Token) {
			r.noteLoad(m, v)
			if r.rules.FenceLoads && v.newest < m.Token {
				v.newest = m.Token
				r.save(m.Key, v)
			}
			r.env.Send(from, &Loaded{Value: v.text, Found: v.found})
		}
	case *Store:
		if v := r.value(m.Key); r.admit(from, m.Key, v, m.Token) {
			if m.Number > v.done[m.Client] { // a request can arrive at its worker twice
				r.noteStore(m, v)
				v.writer = m.Token
				v.newest, v.text, v.found, v.done[m.Client] = max(v.newest, m.Token), m.Value, true, m.Number
				r.save(m.Key, v)
			}
			r.env.Send(from, &Stored{})
		}
	}
}

// admit reports whether the resource accepts a token, and otherwise answers that it is
// refused.
func (r *Resource) admit(from sim.NodeID, key string, v *value, token uint64) bool {
	r.env.Sometimes("a fencing token was too old", token < v.newest)
	if r.rules.Accept(token, v.newest) {
		return true
	}
	r.noteRefusal(key, token, v)
	r.env.Send(from, &Refused{Newest: v.newest})
	return false
}

// value returns the record of a key. It reads the record from disk the first time.
func (r *Resource) value(key string) *value {
	r.latest = key
	v := r.values[key]
	if v != nil {
		return v
	}
	v = &value{done: make(map[sim.NodeID]uint64)}
	r.values[key] = v
	stable.Load(r.env, "value "+key, func(d *encoding.Reader) {
		v.newest, v.found, v.text = d.Uvarint(), d.Bool(), d.Text()
		for len(d.Data) > 0 {
			client := sim.NodeID(d.Uvarint())
			v.done[client] = d.Uvarint()
		}
	})
	return v
}

func (r *Resource) save(key string, v *value) {
	data := encoding.AppendText(encoding.AppendUvarint(nil, v.newest, encoding.Bool(v.found)), v.text)
	for _, client := range slices.Sorted(maps.Keys(v.done)) {
		data = encoding.AppendUvarint(data, uint64(client), v.done[client])
	}
	stable.Save(r.env, "value "+key, data)
}
