package faults

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	"seedbed.example/internal/core/faultkind"
)

// A Kind describes one type of fault, such as [Crash].
type Kind struct {
	ID         string      `json:"id"`        // its name in plan files: "crash"
	Family     string      `json:"family"`    // what it affects: links, machines, clocks, disks, databases or operations
	Summary    string      `json:"summary"`   // what happens
	StandsFor  string      `json:"standsFor"` // what causes it in real systems
	Parameters []Parameter `json:"parameters"`

	*row
	sample  Fault
	victims int // the index of its field Node or Nodes, or -1
}

// The values of [Kind.Family].
const (
	Links      = "links"
	Machines   = "machines"
	Clocks     = "clocks"
	Disks      = "disks"
	Databases  = "databases"
	Operations = "operations"
)

// TypeOf returns the type of the faults of a kind.
func TypeOf(k Kind) reflect.Type { return reflect.TypeOf(k.sample) }

// Kinds returns all kinds of fault.
func Kinds() []Kind { return slices.Clone(kinds) }

// table has a line for each kind, in the order in which lists show them. The rest is in the [row] of each type.
var table = []Fault{
	Partition{},
	Isolate{},
	OneWay{},
	Bridge{},
	Ring{},
	ClientCut{},
	Mute{},
	Loss{},
	Duplicate{},
	Corrupt{},
	Reorder{},
	Delay{},
	Clog{},
	Hold{},
	Reset{},
	Stall{},
	Lookup{},
	NewAddress{},
	NXDomain{},
	Blackhole{},
	API{},
	Bandwidth{},
	Latency{},
	Ordered{},

	Crash{},
	Kill{},
	CrashLoop{},
	Point{},
	Place{},
	React{},
	ClientPause{},
	ClientCrash{},
	ClientDeath{},
	Refuse{},
	Pause{},
	Preempt{},
	Slow{},
	Stop{},
	SlowStart{},
	Outage{},
	Upgrade{},
	Rollback{},
	Buggify{},

	ClockJump{},
	ClockStep{},
	ClockOffset{},
	ClockDrift{},
	ClockFreeze{},

	DiskSlow{},
	DiskHang{},
	SyncFailure{},
	SyncIgnored{},
	DiskFull{},
	DiskLimit{},
	WriteError{},
	ReadError{},
	BitRot{},
	Unreadable{},
	Misdirect{},
	PowerLoss{},
	EmptyDisk{},

	DBCommit{},
	DBSlow{},
	DBFull{},
	DBRestart{},
	Failover{},

	Action{},
	LongValues{},
	Steady{},
	Cue{},
	HotKey{},
	Audit{},
}

// These are made from the table. Nothing ranges over the maps.
var (
	kinds       []Kind
	kindsByID   = make(map[faultkind.ID]*Kind)
	kindsByType = make(map[reflect.Type]*Kind)
)

// The rows are read only now, since they may use any variable of the package.
func init() {
	kinds = make([]Kind, len(table))
	for i, sample := range table {
		kinds[i] = newKind(sample)
		kindsByID[kinds[i].id] = &kinds[i]
		kindsByType[reflect.TypeOf(sample)] = &kinds[i]
	}
	aims = collectAims()
	allGenerators = collectGenerators()
	profiles = newProfiles()
}

func newKind(sample Fault) Kind {
	r := sample.row()
	r.generator.kind = r.id
	if r.aim != nil {
		r.aim.kind = r.id
	}
	return Kind{
		ID: string(r.id), Family: r.family, Summary: r.summary, StandsFor: r.standsFor, Parameters: parametersOf(sample),
		row: &r, sample: sample, victims: victimsField(sample),
	}
}

// noKind stands for any kind that is unknown.
var noKind = Kind{row: new(row), victims: -1}

// kindWithID returns a kind, or noKind. The caller must not change it.
func kindWithID(id faultkind.ID) *Kind { return cmp.Or(kindsByID[id], &noKind) }

// kindOfFault is kindWithID for the kind of a fault.
func kindOfFault(f Fault) *Kind { return cmp.Or(kindsByType[reflect.TypeOf(f)], &noKind) }

// check returns an error if a fault of this kind is impossible in a cluster of
// that shape.
func (k *Kind) check(f Fault, s Shape) error {
	fields := reflect.ValueOf(f)
	for i := range k.Parameters {
		p := &k.Parameters[i]
		if err := p.check(fields.Field(p.field), s); err != nil {
			return err
		}
	}
	if own, ok := f.(checker); ok {
		return own.check(s)
	}
	return nil
}

// FindKind returns the kind with that ID.
func FindKind(id faultkind.ID) (Kind, bool) {
	k := kindWithID(id)
	return *k, k != &noKind
}

// onlyReacts reports whether a kind is no choice of a test: it is a React, or only comes with one.
func onlyReacts(kind faultkind.ID) bool {
	return kind == faultkind.React || kind == faultkind.Steady || kind == faultkind.Cue || kind == faultkind.Hold
}

// KindsExcept returns the IDs of all kinds but these, for a [Shape] with only a few. It leaves out "react", which
// only injects those kinds that the shape allows.
func KindsExcept(ids ...string) (others []string) {
	for _, k := range kinds {
		if !slices.Contains(ids, k.ID) && k.id != faultkind.React {
			others = append(others, k.ID)
		}
	}
	return others
}

// KindOf returns the ID of a fault's kind.
func KindOf(f Fault) faultkind.ID {
	k := kindOfFault(f)
	if k != &noKind {
		return k.id
	}
	return faultkind.ID(fmt.Sprintf("%T", f))
}

// Causes reports whether a fault is of a kind, has that kind among its effects, or aims it at something.
func Causes(fault Fault, id faultkind.ID) bool {
	switch f := fault.(type) {
	case Place:
		return f.then() == id
	case React:
		reaction := findReaction(f.Then)
		return reaction != nil && slices.Contains(reaction.kinds, id)
	}
	k := kindOfFault(fault)
	return k != &noKind && (k.id == id || slices.Contains(k.effects, id))
}

func kindIDs() []string {
	var ids []string
	for _, k := range kinds {
		ids = append(ids, k.ID)
	}
	return ids
}

// decode reads the fields of a fault of this kind from JSON.
func (k Kind) decode(fields []byte) (Fault, error) {
	target := reflect.New(reflect.TypeOf(k.sample))
	decoder := json.NewDecoder(bytes.NewReader(fields))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(target.Interface()); err != nil {
		return nil, err
	}
	return target.Elem().Interface().(Fault), nil
}
