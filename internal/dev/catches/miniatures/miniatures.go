// Package miniatures has small copies of bugs that real programs have had. They run on machines and need only the
// standard library, so each change of the search for real code can be measured on them in seconds.
//
// Their tests are as plain as those of the guides. Don't change one to make its bug easier to find.
package miniatures

import (
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A Bug is a wrong decision that a service can be told to make.
type Bug string

// Fixed stands for no bug.
const Fixed Bug = "fixed"

// A Service is correct, unless its world gets one of its bugs.
type Service struct {
	Name  string
	World func(*sim.World, Bug) scenarios.Setup
	Bugs  []Bug
}

// All has the services. Each, and each of its bugs, has a row in ../table.txt.
var All = []Service{
	{"journal", journalWorld, []Bug{tornTail, shortWrite, failedRead, lateSync}},
	{"snapshot", snapshotWorld, []Bug{savedInPlace, unsyncedName, firstStart}},
	{"forwarder", forwarderWorld, []Bug{noTimeout, givesUp, fullBatch, forgottenRetries}},
	{"lease", leaseWorld, []Bug{noFencing}},
	{"cluster", clusterWorld, []Bug{staleRead, earlyAnswer, voteIgnoresState, obeysOldLeader}},
}
