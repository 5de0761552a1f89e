package stores

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim"
)

// A snapshotDB is a database that tells an empty value from none, and has snapshots.
type snapshotDB interface {
	Database
	lookUp(key string) (value string, found bool, err error)
	snapshot() (get getter, release func())
}

type getter func(key string) (value string, found bool, err error)

// keys has the calls that key-value stores have in common, and knows what they may return. Each key has one goroutine
// that changes it, so its versions have an order. A read must return the last version that was acknowledged before it
// began, or a later one. A change that has failed may have taken effect.
type keys struct {
	db           snapshotDB
	values       [][]string // of each key and version; "" if the key does not exist
	acknowledged []int      // the last such version of each key
	largest      int        // size of a value
	snapshots    [goroutines]*snapshot
}

// A snapshot has a version of each key, from oldest to newest.
type snapshot struct {
	get            getter
	release        func()
	oldest, newest []int
}

func newKeys(w *sim.World, largest int) *keys {
	n := goroutines * sim.Choose(w, "keys of each goroutine", 1, 3, 8)
	k := &keys{acknowledged: make([]int, n), largest: largest}
	for range n {
		k.values = append(k.values, []string{""})
	}
	return k
}

func keyName(key int) string { return fmt.Sprintf("key%02d", key) }

func (k *keys) opened(db snapshotDB) { k.db, k.snapshots = db, [goroutines]*snapshot{} }

func (k *keys) close() error {
	for _, s := range k.snapshots {
		if s != nil {
			s.release()
		}
	}
	return k.db.Close()
}

func (k *keys) calls() []action {
	return []action{
		{name: "Set", weight: 24, do: k.set},
		{name: "Delete", weight: 8, optional: true, do: func(c *caller) error { return k.change(c, 0) }},
		{name: "Get", weight: 20, do: k.get},
		{name: "Scan", weight: 3, optional: true, do: k.scan},
		{name: "Snapshot", weight: 2, optional: true, do: k.replaceSnapshot},
		{name: "Get of a snapshot", weight: 6, do: k.getOld},
	}
}

func (k *keys) set(c *caller) error { return k.change(c, 1+k.largest>>(2*c.pick(4))) }

// change gives one of the caller's keys a value of about this size, or deletes it if the size is 0.
func (k *keys) change(c *caller, size int) error {
	key := c.number + goroutines*c.pick(len(k.values)/goroutines)
	version := len(k.values[key])
	word := fmt.Sprintf("%s version %d,", keyName(key), version)
	value := strings.Repeat(word, (size+len(word)-1)/len(word))
	k.values[key] = append(k.values[key], value)
	err := k.db.Change(value, keyName(key))
	if err == nil {
		k.acknowledged[key] = version
	}
	return err
}

// newest returns the last version of each key that a call has begun to write.
func (k *keys) newest() (versions []int) {
	for _, values := range k.values {
		versions = append(versions, len(values)-1)
	}
	return versions
}

func (k *keys) get(c *caller) error {
	return k.read(c, k.db.lookUp, c.pick(len(k.values)), slices.Clone(k.acknowledged), nil)
}

func (k *keys) readAll(c *caller) error { return k.readEach(c, k.db.lookUp, k.acknowledged, nil) }

func (k *keys) readEach(c *caller, get getter, oldest, newest []int) error {
	for key := range k.values {
		if err := k.read(c, get, key, oldest, newest); err != nil {
			return err
		}
	}
	return nil
}

// read checks that a key has a version from oldest to newest. If newest is nil, any later version will do.
func (k *keys) read(c *caller, get getter, key int, oldest, newest []int) error {
	value, found, err := get(keyName(key))
	if err != nil {
		return c.readFailed(err)
	}
	if newest == nil {
		newest = k.newest()
	}
	allowed := k.values[key][oldest[key] : newest[key]+1]
	last := fmt.Sprintf("version %d was acknowledged", oldest[key])
	if allowed[0] == "" {
		last = fmt.Sprintf("its deletion was acknowledged as version %d", oldest[key])
	}
	switch {
	case found && value == "":
		c.violate("read", "empty", "%s returns an empty value for %s, and no error", c.call.name, keyName(key))
	case slices.Contains(allowed, value):
	case !found:
		c.violate("read", "lost", "%s does not find %s, but %s", c.call.name, keyName(key), last)
	case slices.Contains(k.values[key], value):
		c.violate("read", "other version", "%s returns version %d of %s, but %s",
			c.call.name, slices.Index(k.values[key], value), keyName(key), last)
	default:
		c.violate("read", "damaged", "%s returns %.40q for %s, not a written value", c.call.name, value, keyName(key))
	}
	return nil
}

func (k *keys) scan(c *caller) error {
	oldest, values := slices.Clone(k.acknowledged), make(map[string]string)
	err := k.db.Scan("key", func(value string) {
		key, _, _ := strings.Cut(value, " ")
		values[key] = value
	})
	if err != nil {
		return c.readFailed(err)
	}
	if _, empty := values[""]; empty {
		c.violate("read", "empty", "Scan returns an empty value, and no error")
	}
	scanned := func(key string) (string, bool, error) { return values[key], values[key] != "", nil }
	return k.readEach(c, scanned, oldest, nil)
}

// replaceSnapshot releases the caller's snapshot, and takes a new one in half of the calls.
func (k *keys) replaceSnapshot(c *caller) error {
	if old := k.snapshots[c.number]; old != nil {
		k.snapshots[c.number] = nil
		old.release()
	}
	if c.pick(2) == 0 {
		s := &snapshot{oldest: slices.Clone(k.acknowledged)}
		s.get, s.release = k.db.snapshot()
		s.newest, k.snapshots[c.number] = k.newest(), s
	}
	return nil
}

// getOld reads from the caller's snapshot, or from the database if there is none.
func (k *keys) getOld(c *caller) error {
	s := k.snapshots[c.number]
	if s == nil {
		return k.get(c)
	}
	return k.read(c, s.get, c.pick(len(k.values)), s.oldest, s.newest)
}
