package playground

var latestWrite = claim{"A read always returns the latest write.", []string{"linearizability", "durability"}}

func raftStart() start {
	return start{
		title: "Raft", claim: latestWrite, parameters: settings("nodes=3 clients=2 keys=1 span=2s tuning=fixed"),
		latency: 5 * ms, cursor: 498 * ms,
		requests: []Action{send(400*ms, 1, "write x", "A", 0), send(495*ms, 2, "read x", "", 1)},
		variants: []variant{{
			id: "staleLeaderRead", name: "The leader answers reads alone", mistake: "raft.staleLeaderRead",
			noCheckQuorum: true,
			hint: "Isolate the leader and wait until the others have elected a new one. Write there, wait for the " +
				"answer, and then read at the old leader.",
			solution: []Action{
				on(550*ms, "isolate", 1), send(780*ms, 1, "write x", "B", 2), send(850*ms, 2, "read x", "", 1),
			},
			why: "A leader can't know by itself that it still leads. This one answered from its own state, " +
				"although a newer write was committed. Correct Raft first has a majority confirm its term.",
		}, {
			id: "noUpToDateCheck", name: "Servers vote without comparing logs", mistake: "raft.noUpToDateCheck",
			claim: claim{"A committed entry is never lost.", []string{
				"invariants/leader completeness", "durability",
			}},
			hint: "Isolate a follower so that it misses a write. Then crash the leader and reconnect the follower. " +
				"If the other follower asks for votes first, drop its PreVote.",
			solution: []Action{
				on(550*ms, "isolate", 3), send(560*ms, 1, "write x", "B", 1), on(600*ms, "crash", 1),
				on(610*ms, "reconnect", 3), onMessage(864*ms, "drop", "PreVote", 2, 3),
			},
			why: "A server without a committed entry became leader, and will overwrite it on the others. In " +
				"correct Raft a server refuses to vote for a candidate whose log is behind its own.",
		}},
	}
}

func paxosStart() start {
	return start{
		title: "Paxos",
		claim: claim{"Once a value is chosen, no later ballot proposes another.", []string{
			"invariants/P2b", "agreement", "linearizability",
		}},
		parameters: settings("nodes=3 clients=2 keys=1 span=1s tuning=fixed"),
		latency:    3 * ms, cursor: 55 * ms, requests: []Action{send(50*ms, 1, "propose x", "A", 1)},
		variants: []variant{{
			id: "ownValueAfterPromise", name: "A proposer ignores what was accepted",
			mistake:  "paxos.ownValueAfterPromise",
			hint:     "Let client 2 propose at another server before that one has learned that A is chosen.",
			solution: []Action{send(60*ms, 2, "propose x", "B", 2)},
			why: "A promise told the proposer of an accepted value, which might be chosen, and it proposed its own " +
				"anyway. In correct Paxos it takes over the accepted value with the highest ballot.",
		}, {
			id: "acceptNoCheck", name: "An acceptor breaks its promise", mistake: "paxos.acceptNoCheck",
			hint: "Start a higher ballot at node 3 while the first one is under way, and keep node 1 from hearing " +
				"of it.",
			solution: []Action{
				send(55*ms, 2, "propose x", "B", 3), {At: 60e6, Do: "cut", Node: 1, Peer: 3},
			},
			why: "An acceptor accepted a lower ballot after it had promised a higher one, whose proposer relied on " +
				"that promise. A correct acceptor refuses.",
		}},
	}
}

func primaryBackupStart() start {
	return start{
		title: "Primary and backup", claim: latestWrite, decisive: []string{"mode", "reads"}, servers: "node",
		parameters: settings("nodes=2 clients=2 keys=1 span=2s tuning=fixed"), latency: 4 * ms, cursor: 302 * ms,
		requests: []Action{send(200*ms, 1, "write x", "A", 2), send(300*ms, 2, "read x", "", 2)},
		variants: []variant{{
			id: "async", name: "Asynchronous replication", parameters: settings("mode=async"), linearizable: true,
			hint: "Cut the link between the primary and its backup, and write. When the write is acknowledged, " +
				"crash the primary. Read when the backup has taken over.",
			solution: []Action{
				{At: 350e6, Do: "cut", Node: 2, Peer: 3}, send(360*ms, 1, "write x", "B", 2), on(380*ms, "crash", 2),
				send(600*ms, 2, "read x", "", 3),
			},
			why: "The primary acknowledged a write that the backup did not have, and then the backup took over. " +
				"That is the price of asynchronous replication. A synchronous primary waits for the backup.",
			whySafe: "A synchronous primary acknowledges a write only when the backup has it, or has been removed from " +
				"the view. So whichever server takes over has each acknowledged write.",
		}, {
			id: "readsAny", name: "Any replica answers reads", parameters: settings("reads=any"), linearizable: true,
			hint: "Isolate the backup, and write: the primary goes on when the view service has removed the backup. " +
				"Then read at the backup.",
			solution: []Action{
				on(350*ms, "isolate", 3), send(500*ms, 1, "write x", "B", 2), send(600*ms, 2, "read x", "", 3),
			},
			why: "A replica answered from its own state, which was behind. For reads to be linearizable, only the " +
				"primary may answer, after it has confirmed its view.",
			whySafe: "Only the primary answers reads, after it has confirmed its view. A client that asks another " +
				"replica has to try again at the primary, which has each acknowledged write.",
		}, {
			id: "unaskedRead", name: "The primary answers reads alone", mistake: "primarybackup.unaskedRead",
			hint: "Isolate the primary and wait until the backup has taken over. Write there, and read at the old " +
				"primary.",
			solution: []Action{
				on(350*ms, "isolate", 2), send(550*ms, 1, "write x", "B", 3), send(650*ms, 2, "read x", "", 2),
			},
			why: "A primary that had been replaced answered from its own state. A correct one first confirms that " +
				"its view is still the current one.",
		}},
	}
}

func quorumStart() start {
	return start{
		title: "Quorums", claim: latestWrite, decisive: []string{"r", "w"},
		parameters: settings("nodes=3 clients=2 keys=1 span=1s tuning=fixed"), latency: 5 * ms, cursor: 159 * ms,
		requests: []Action{send(50*ms, 1, "write x", "A", 1), send(150*ms, 2, "read x", "", 3)},
		variants: []variant{{
			id: "smallQuorums", name: "Quorums of one: R = W = 1", parameters: settings("r=1 w=1"), linearizable: true,
			hint: "Isolate a server and write there. Then read at another one.",
			solution: []Action{
				on(200*ms, "isolate", 1), send(210*ms, 1, "write x", "B", 1), send(300*ms, 2, "read x", "", 3),
			},
			why: "The quorum of the read had no replica in common with that of the write. They always have one " +
				"only if R + W is more than the number of replicas.",
			whySafe: "A write is acknowledged only when a majority has it, and a read asks a majority too. So each " +
				"read has a replica in common with each write that was acknowledged before it.",
		}, {
			id: "noWriteBack", name: "Reads don't write back", mistake: "quorum.noWriteBack",
			claim: claim{"When a read has returned a value, no later read returns an older one.", latestWrite.by},
			hint: "Write at node 1 and drop both of its Put messages. Read at node 1, and at once at a quorum " +
				"without node 1.",
			solution: []Action{
				send(200*ms, 1, "write x", "B", 1), onMessage(234*ms, "drop", "Put", 1, 2),
				onMessage(234*ms, "drop", "Put", 1, 3), send(235*ms, 2, "read x", "", 1), on(265*ms, "isolate", 1),
				send(266*ms, 2, "read x", "", 3),
			},
			why: "A read returned a value that only a minority had, and the next read missed it. A correct read " +
				"first stores what it has found on a quorum.",
		}},
	}
}

func dynamoStart() start {
	return start{
		title:    "Dynamo",
		claim:    claim{"A write is only replaced by one whose client has seen it.", []string{"siblings/lost write"}},
		decisive: []string{"conflicts"}, parameters: settings("nodes=3 clients=2 keys=1 span=1s tuning=fixed"),
		operations: []operation{
			drawn("read key1", "operation", 0, 0), drawn("write key1", "operation", 0, 1),
			drawn("delete key1", "operation", 0, 4),
		},
		latency: 3 * ms, cursor: 58 * ms,
		requests: []Action{send(50*ms, 1, "write key1", "", 1), send(150*ms, 2, "read key1", "", 3)},
		variants: []variant{{
			id: "falseOverwrite", name: "A write replaces all that its server has", mistake: "dynamo.falseOverwrite",
			hint:     "Let both clients write at the same server, one after the other, without reading in between.",
			solution: []Action{send(200*ms, 1, "write key1", "", 1), send(250*ms, 2, "write key1", "", 1)},
			why: "The later client had not seen the earlier write, so the two are concurrent and both must be kept " +
				"as siblings. A correct server replaces only what the context of a write covers.",
		}},
	}
}

func crdtStart() start {
	return start{
		title: "CRDTs", claim: claim{"A removal only removes the additions that it has seen.", []string{"effects"}},
		parameters: settings("nodes=3 clients=3 span=1s tuning=fixed"), servers: noChoice,
		operations: []operation{
			drawn("add the tag red", "update", 1, 0, 0), drawn("remove the tag red", "update", 1, 1, 0),
			drawn("set the title", "update", 0), drawn("count a view", "update", 4, 0),
		},
		latency: 8 * ms, cursor: 105 * ms, requests: []Action{send(50*ms, 1, "add the tag red", "", 0)},
		variants: []variant{{
			id: "removeUnseen", name: "A removal applies to the element", mistake: "crdt.removeUnseen",
			hint: "Each client uses the server with its number. Isolate node 1. Add the tag there again, and remove " +
				"it at node 2.",
			solution: []Action{
				on(200*ms, "isolate", 1), send(210*ms, 1, "add the tag red", "", 0),
				send(220*ms, 2, "remove the tag red", "", 0),
			},
			why: "The removal also erased an addition that its replica had not seen. In an observed-remove set " +
				"each addition has a tag of its own, and a removal names those that it has seen.",
		}, {
			id: "countedTwice", name: "A merge adds up counters", mistake: "crdt.countedTwice",
			claim:    claim{"Replicas with the same updates have the same state.", []string{"convergence"}},
			hint:     "No fault is needed. Count one view, and watch the replicas gossip.",
			solution: []Action{send(120*ms, 2, "count a view", "", 0)},
			why: "Each exchange added the same count again. A merge must be idempotent, so a correct counter takes " +
				"the maximum of each replica's count.",
		}},
	}
}
