// Package faultkind names the kinds of fault, for all layers: the engine and the host record their effects under these
// names, and the runner, the search and the reports treat some of them specially. Package faults has the kinds themselves.
//
// A kind needs a constant here only if code outside of its own file names it.
package faultkind

import "slices"

// An ID is the name of a kind of fault, as plan files, the keys of choices and the lists of a Setup have it.
type ID string

// Faults of the network.
const (
	Partition  ID = "partition"
	Isolate    ID = "isolate"
	OneWay     ID = "oneway"
	Bridge     ID = "bridge"
	Ring       ID = "ring"
	ClientCut  ID = "clientcut"
	Mute       ID = "mute"
	Loss       ID = "loss"
	Duplicate  ID = "duplicate"
	Corrupt    ID = "corrupt"
	Reorder    ID = "reorder"
	Delay      ID = "delay"
	Clog       ID = "clog"
	Hold       ID = "hold"
	Reset      ID = "reset"
	Stall      ID = "stall"
	Lookup     ID = "lookup"
	NewAddress ID = "newaddress"
	NXDomain   ID = "nxdomain"
	Blackhole  ID = "blackhole"
	API        ID = "api"
	Bandwidth  ID = "bandwidth"
	Latency    ID = "latency"
	Ordered    ID = "ordered"
)

// Faults of servers and clients.
const (
	Crash       ID = "crash"
	Kill        ID = "kill"
	CrashLoop   ID = "crashloop"
	Point       ID = "point"
	Place       ID = "place"
	React       ID = "react"
	ClientPause ID = "clientpause"
	ClientCrash ID = "clientcrash"
	ClientDeath ID = "clientdeath"
	Refuse      ID = "refuse"
	Pause       ID = "pause"
	Preempt     ID = "preempt"
	Slow        ID = "slow"
	Stop        ID = "stop"
	SlowStart   ID = "slowstart"
	Outage      ID = "outage"
	Upgrade     ID = "upgrade"
	Rollback    ID = "rollback"
	Buggify     ID = "buggify"
)

// Faults of clocks.
const (
	ClockJump   ID = "clockjump"
	ClockStep   ID = "clockstep"
	ClockOffset ID = "clockoffset"
	ClockDrift  ID = "clockdrift"
	ClockFreeze ID = "clockfreeze"
)

// Faults of disks.
const (
	DiskSlow    ID = "diskslow"
	DiskHang    ID = "diskhang"
	EmptyDisk   ID = "emptydisk"
	SyncFailure ID = "syncfailure"
	SyncIgnored ID = "syncignored"
	DiskFull    ID = "diskfull"
	DiskLimit   ID = "disklimit"
	WriteError  ID = "writeerror"
	ReadError   ID = "readerror"
	BitRot      ID = "bitrot"
	Unreadable  ID = "unreadable"
	Misdirect   ID = "misdirect"
	PowerLoss   ID = "powerloss"
)

// Faults of databases.
const (
	DBCommit  ID = "dbcommit"
	DBSlow    ID = "dbslow"
	DBFull    ID = "dbfull"
	DBRestart ID = "dbrestart"
	Failover  ID = "failover"
)

// What operators and workloads do. These are no failures, but plans have them as they have faults.
const (
	Action     ID = "action"
	LongValues ID = "longvalues"
	Steady     ID = "steady"
	Cue        ID = "cue"
	HotKey     ID = "hotkey"
	Audit      ID = "audit"
)

// BadDisk is no kind. In a list of kinds to exclude it stands for [BadDiskKinds], and says that a system trusts its disk.
const BadDisk = "baddisk"

// BadDiskKinds returns the faults after which a disk may not return what was written to it and synced.
func BadDiskKinds() []ID { return []ID{BitRot, Misdirect, Unreadable, SyncIgnored, SyncFailure} }

// Expand returns the kinds that a list such as Setup.Without names. It does not check that they exist.
func Expand(names []string) (kinds []ID) {
	for _, name := range names {
		if name == BadDisk {
			kinds = append(kinds, BadDiskKinds()...)
		} else {
			kinds = append(kinds, ID(name))
		}
	}
	return kinds
}

// Abbreviate returns a list of names with [BadDisk] in place of its kinds, if the list has all of them.
func Abbreviate(names []string) []string {
	for _, kind := range BadDiskKinds() {
		if !slices.Contains(names, string(kind)) {
			return names
		}
	}
	others := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(BadDiskKinds(), ID(name)) })
	return append([]string{BadDisk}, others...)
}

// Names returns kinds as strings, for the public fields and the files that have those.
func Names(kinds ...ID) (names []string) {
	for _, kind := range kinds {
		names = append(names, string(kind))
	}
	return names
}
