package playground

import (
	"strings"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// starts returns those of the bundled scenarios, by their IDs. Their times fit the seed 1, which a test checks.
func starts() map[string]start {
	return map[string]start{
		"raft": raftStart(), "paxos": paxosStart(), "primarybackup": primaryBackupStart(), "quorum": quorumStart(),
		"dynamo": dynamoStart(), "crdt": crdtStart(), "partition": partitionStart(), "transaction": transactionStart(),
		"lsm": lsmStart(), "outbox": outboxStart(), "delivery": deliveryStart(), "saga": sagaStart(),
		"lock": lockStart(), "service": serviceStart(),
	}
}

const ms = time.Millisecond

// noChoice is the value of start.servers if the clients decide which server they ask.
const noChoice = "-"

// settings returns parameters that are written as on the command line.
func settings(text string) map[string]string {
	values := make(map[string]string)
	for field := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(field, "=")
		values[name] = value
	}
	return values
}

func send(at time.Duration, client int, operation, value string, server sim.NodeID) Action {
	return Action{At: faults.Duration(at), Do: "request", Client: client, Operation: operation, Value: value,
		Node: server}
}

func on(at time.Duration, do string, node sim.NodeID) Action {
	return Action{At: faults.Duration(at), Do: do, Node: node}
}

func onMessage(at time.Duration, do, message string, from, to sim.NodeID) Action {
	return Action{At: faults.Duration(at), Do: do, Message: message, Node: from, Peer: to}
}
