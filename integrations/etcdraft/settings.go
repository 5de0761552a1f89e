package etcdraft

import (
	"fmt"
	"reflect"
	"unsafe"

	"seedbed.example/sim"
)

// Settings configure the library. Each run draws its own.
type Settings struct {
	ID uint64

	ElectionTicks int

	PreVote     bool
	CheckQuorum bool
	LeaseReads  bool   // reads trust the leader's lease, which clocks and pauses can break
	MaxSize     uint64 // of the entries in a message, in bytes
	MaxApply    uint64 // of the entries that are applied together
	MaxInflight int    // messages with entries that wait for an answer

	// Timeout returns a random number of ticks below n, by which the next election timeout is longer than the
	// shortest one.
	Timeout func(n uint64) uint64
	Log     func(format string, args ...any)
}

const (
	electionTicks  = 4
	heartbeatTicks = 1
)

// draw draws the settings that all servers have in common.
func draw(w *sim.World, leaseReads bool) Settings {
	return Settings{
		ElectionTicks: electionTicks,

		PreVote:     sim.Choose(w, "pre-vote", false, true),
		LeaseReads:  leaseReads,
		CheckQuorum: leaseReads || sim.Choose(w, "check quorum", false, true),
		MaxSize:     sim.Choose[uint64](w, "bytes per message", 1<<20, 1<<20, 0),
		MaxApply:    sim.Choose[uint64](w, "bytes applied together", 1<<20, 1<<20, 1),
		MaxInflight: sim.Choose(w, "messages in flight", 256, 256, 2),
	}
}

// Configure sets the fields of a raft.Config that its version has.
func (s *Settings) Configure(config, storage any, applied uint64) {
	fields := reflect.ValueOf(config).Elem()
	reads := 0
	if s.LeaseReads {
		reads = 1
	}
	for name, value := range map[string]any{
		"ID": s.ID, "ElectionTick": s.ElectionTicks, "HeartbeatTick": heartbeatTicks, "Storage": storage, "Applied": applied,
		"PreVote": s.PreVote, "CheckQuorum": s.CheckQuorum, "ReadOnlyOption": reads,
		"MaxSizePerMsg": s.MaxSize, "MaxCommittedSizePerReady": s.MaxApply, "MaxInflightMsgs": s.MaxInflight, "Logger": logger{s.Log},
	} {
		if f := fields.FieldByName(name); f.IsValid() {
			f.Set(reflect.ValueOf(value).Convert(f.Type()))
		}
	}
}

// An ElectionTimeout replaces the random election timeouts of the library, which draws them with the operating system's
// random numbers, by those of the simulation. The library's field holds the constant never, except during the tick in
// which the timeout expires. Any other value means that the library has drawn a new timeout.
type ElectionTimeout struct {
	field   *int
	elapsed *int // ticks since the last message of a leader
	ticks   int
	least   int
	draw    func(n uint64) uint64
}

const never = 1 << 30

// ElectionTimeout returns the election timeout of a RawNode.
func (s *Settings) ElectionTimeout(node any) ElectionTimeout {
	fields := reflect.ValueOf(node).Elem().FieldByName("raft").Elem()
	field := func(name string) *int {
		//seedbed:allow the address is only used to access the field
		return (*int)(unsafe.Pointer(fields.FieldByName(name).UnsafeAddr()))
	}
	t := ElectionTimeout{field: field("randomizedElectionTimeout"), elapsed: field("electionElapsed"), draw: func(n uint64) uint64 {
		// Each server adds its own offset, because if all draws were equal, as they are in a run without random
		// choices, every election could be a split vote.
		return (s.Timeout(n) + s.ID - 1) % n
	}}
	t.least = s.ElectionTicks
	t.Replace()
	return t
}

// Tick calls the library's Tick.
func (t *ElectionTimeout) Tick(tick func()) {
	if *t.elapsed+1 >= t.ticks {
		*t.field = 0
	}
	tick()
	if *t.field == 0 { // there was no election
		*t.field = never
	}
	t.Replace()
}

// Replace draws a new timeout if the library has done so. It must be called after each call that can do that.
func (t *ElectionTimeout) Replace() {
	if *t.field != never {
		*t.field, t.ticks = never, t.least+int(t.draw(uint64(t.least)))
	}
}

// A logger passes on what the library logs, except at the level debug.
type logger struct {
	log func(format string, args ...any)
}

func (l logger) line(args []any)                     { l.log("%s", fmt.Sprint(args...)) }
func (l logger) Debug(...any)                        {}
func (l logger) Debugf(string, ...any)               {}
func (l logger) Info(args ...any)                    { l.line(args) }
func (l logger) Infof(format string, args ...any)    { l.log(format, args...) }
func (l logger) Warning(args ...any)                 { l.line(args) }
func (l logger) Warningf(format string, args ...any) { l.log(format, args...) }
func (l logger) Error(args ...any)                   { l.line(args) }
func (l logger) Errorf(format string, args ...any)   { l.log(format, args...) }
func (l logger) Fatal(args ...any)                   { panic(fmt.Sprint(args...)) }
func (l logger) Fatalf(format string, args ...any)   { panic(fmt.Sprintf(format, args...)) }
func (l logger) Panic(args ...any)                   { panic(fmt.Sprint(args...)) }
func (l logger) Panicf(format string, args ...any)   { panic(fmt.Sprintf(format, args...)) }
