package etcd

import (
	"cmp"
	"context"
	"fmt"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	example "seedbed.example/examples/etcd"
	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestWatch(t *testing.T) { released.Run(t, 100, watchWorld("etcd1", "etcd2", "etcd3")) }

// watchWorld returns a world in which each client watches all keys while it writes, deletes and compacts. It must see every change once,
// in order, except for those that were compacted before it saw them.
func watchWorld(names ...string) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		s := installed(names...)(w)
		all := &changes{made: make(map[int64]string), answered: make(map[int64]bool)}
		s.Workload = scenarios.Workload{Client: func(c *scenarios.Client) {
			(&watcher{client: example.Connect(c.Process, names, 1), number: c.Number, changes: all, next: 2}).use(c)
		}}
		s.Check = nil
		w.AfterEach(func() {
			if all.wrong != "" {
				w.Violate("watch", "wrong change", "%s", all.wrong)
			}
		})
		return s
	}
}

// Changes is what the clients together know. Each change has the next revision; the first is 2.
type changes struct {
	made      map[int64]string // by revision, as an answer or a watch has shown them
	answered  map[int64]bool   // the revisions that answers have had
	compacted int64            // the newest revision up to which a client has asked to compact
	wrong     string           // the first thing that can't be right
}

// A watcher is a client that watches all keys.
type watcher struct {
	client
	*changes
	number int
	next   int64 // the revision that the watch must show next
}

func (w *watcher) fail(format string, args ...any) {
	w.wrong = cmp.Or(w.wrong, fmt.Sprintf("client %d: %s", w.number, fmt.Sprintf(format, args...)))
}

// learn notes which change has a revision.
func (w *watcher) learn(revision int64, key, value string) {
	change := fmt.Sprintf("%s = %q", key, value)
	if known, ok := w.made[revision]; ok && known != change {
		w.fail("revision %d is %s, but was %s", revision, change, known)
	}
	w.made[revision] = change
}

// use changes keys while there are faults, and then waits until the watch has shown the last change.
func (w *watcher) use(c *scenarios.Client) {
	w.Run(func() { go w.watch() })
	c.Each(func(i int) {
		in := history.Input{F: history.Write, Key: fmt.Sprint("key", c.Rand("key").N(3)), Value: fmt.Sprintf("%d.%d", c.Number, i+1)}
		if c.Rand("delete").N(3) == 1 {
			in = history.Input{F: history.Delete, Key: in.Key}
		}
		w.change(in)
		if behind := int64(c.Rand("compact").N(20)); behind > 0 && behind < 4 {
			w.compact(w.next - behind)
		}
	})
	c.AwaitHeal()
	last := int64(0)
	for last == 0 {
		last = w.change(history.Input{F: history.Write, Key: "end", Value: fmt.Sprint(c.Number)})
	}
	for w.next <= last {
		c.Sleep(10 * time.Millisecond)
	}
}

// change writes or deletes a key, and returns the revision, or 0 if it has none or is not known.
func (w *watcher) change(in history.Input) (revision int64) {
	op := w.Invoke(in)
	w.Run(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		if in.F == history.Write {
			if r, err := w.Put(ctx, in.Key, in.Value); err == nil {
				revision = r.Header.Revision
			}
		} else if r, err := w.Delete(ctx, in.Key); err == nil && r.Deleted > 0 {
			revision = r.Header.Revision
		}
	})
	if revision == 0 {
		op.Unknown()
		return 0
	}
	op.OK(history.Output{})
	w.learn(revision, in.Key, in.Value)
	if w.answered[revision] { // two deletions of a key look the same
		w.fail("two changes have revision %d", revision)
	}
	w.answered[revision] = true
	return revision
}

func (w *watcher) compact(revision int64) {
	w.compacted = max(w.compacted, revision)
	w.Run(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		w.Compact(ctx, revision) // may fail
	})
}

func (w *watcher) watch() {
	for ; ; time.Sleep(10 * time.Millisecond) {
		for response := range w.Watch(clientv3.WithRequireLeader(context.Background()), "", clientv3.WithPrefix(), clientv3.WithRev(w.next)) {
			if response.CompactRevision > w.compacted {
				w.fail("revision %d was never compacted", response.CompactRevision)
			}
			w.next = max(w.next, response.CompactRevision)
			for _, e := range response.Events {
				revision := e.Kv.ModRevision
				if revision != w.next {
					w.fail("revision %d came instead of %d", revision, w.next)
				}
				w.learn(revision, string(e.Kv.Key), string(e.Kv.Value))
				w.next = revision + 1
			}
		}
	}
}
