// Package protocoltest runs the data-driven tests of protocols.
//
// Each file under a protocol's testdata teaches one part of it: commands, each
// followed by the trace that it produces. [Run] executes the files and compares
// the traces; go test -run Traces -rewrite updates them. A [Cluster] holds the
// servers under test.
//
// Each protocol defines a command that creates a cluster, and commands of its
// own. [Cluster.Command] executes those that all have in common:
//
//	show KIND ...      print messages of these kinds; what servers log is always printed
//	run D              let time D pass
//	partition S ...    separate these servers from the others; clients still reach all
//	drop S KIND        drop the messages of this kind that server S sends
//	delay S KIND D     deliver them after D; only those for some servers with to=(S, ...)
//	heal               end partitions, drops and delays; messages in flight stay delayed
//	crash S            crash server S, which loses all that it has not synced; followed by
//	                   a line with the name of a point: when it reaches that point
//	restart S          start it again
package protocoltest
