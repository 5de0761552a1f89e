package lock

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch shows the lock of the last request: its holder, its token and its lease.
func (s *Server) sketch(k *sketch.Sketch) {
	name := s.latest
	if name == "" && len(s.locks) > 0 { // it has restarted
		name = slices.Sorted(maps.Keys(s.locks))[0]
	}
	l := cmp.Or(s.locks[name], &lock{})
	holder, lease := "nobody", sketch.None
	if l.expires > 0 {
		// The card changes only with an event of the server, so it can't count the lease down.
		holder, lease = narrate.Name(s.env, l.holder), s.options.Lease.String()
	}
	if l.expires > 0 && l.expires <= s.env.Elapsed() {
		lease = "expired"
	}
	k.Short("lock", "%s", cmp.Or(name, sketch.None))
	k.Short("granted to", "%s", holder)
	k.Field("last token", "%s", describeToken(l.token))
	k.Field("lease", "%s", lease)
}

// sketch shows the key of the last request: its value, and the tokens that fence it.
func (r *Resource) sketch(k *sketch.Sketch) {
	v := cmp.Or(r.values[r.latest], &value{})
	text := sketch.None
	if v.found {
		text = sketch.Quote(v.text, 16)
	}
	if r.latest == "" { // it reads a record from its disk only when it is asked for it
		text = "not asked for yet"
	}
	writer := sketch.None
	switch {
	case v.writer > 0:
		writer = fmt.Sprint("token ", v.writer)
	case v.found:
		writer = "an earlier token"
	}
	k.Short("key", "%s", cmp.Or(r.latest, sketch.None))
	k.Short("value", "%s", text)
	k.Field("written with", "%s", writer)
	k.Field("newest token seen", "%s", describeToken(v.newest))
}

// sketch shows the worker's operation, and the lock that it takes itself to hold.
func (w *worker) sketch(k *sketch.Sketch) {
	if w.request == nil {
		k.Role("idle")
		k.Field("task", sketch.None)
	} else {
		k.Role(w.activity)
		k.Short("task", "%v", w.request.Input)
	}
	if w.token == 0 {
		k.Field("holds", "no lock")
	} else {
		k.Short("holds", "lock %s", w.request.Input.Key)
	}
	k.Field("token", "%s", describeToken(w.token))
}

func describeToken(token uint64) string {
	if token == 0 {
		return sketch.None
	}
	return fmt.Sprint(token)
}
