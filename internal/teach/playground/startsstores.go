package playground

func partitionStart() start {
	return start{
		title: "Sharding", claim: latestWrite, servers: noChoice,
		parameters: settings("nodes=2 clients=2 keys=2 span=1s resizes=0 tuning=fixed"), latency: 3 * ms,
		cursor: 152 * ms,
		requests: []Action{
			send(50*ms, 1, "write x", "A", 0), send(100*ms, 2, "read x", "", 0), send(150*ms, 1, "write y", "B", 0),
		},
		variants: []variant{{
			id: "deletesTooEarly", name: "A shard is deleted when it is sent", mistake: "partition.deletesTooEarly",
			hint: "The second key splits the shard, and one half moves. Keep it from arriving: isolate its new " +
				"owner.",
			solution: []Action{on(155*ms, "isolate", 3), on(300*ms, "reconnect", 3), send(400*ms, 2, "read x", "", 0)},
			why: "The old owner deleted the shard when it had sent it, and the message was lost. A correct one " +
				"keeps it until the new owner has stored it.",
		}},
	}
}

func transactionStart() start {
	return start{
		title: "Transactions", decisive: []string{"isolation"}, servers: noChoice,
		claim: claim{"A transaction commits on all its shards, or on none.",
			[]string{"invariants/atomicity", "effects"}},
		parameters: settings("nodes=3 coordinators=1 clients=2 keys=2 span=2s tuning=fixed"),
		latency:    5 * ms, cursor: 76 * ms, requests: []Action{send(50*ms, 1, "append x, append y", "A", 0)},
		variants: []variant{{
			id: "preparedAbortsAlone", name: "A prepared shard gives up waiting",
			mistake:  "transaction.preparedAbortsAlone",
			hint:     "Isolate a shard when the coordinator has its vote, before the decision reaches it.",
			solution: []Action{on(88*ms, "isolate", 2)},
			why: "A shard that had voted yes aborted by itself, but the coordinator had committed. After its vote, " +
				"a correct shard waits for the decision however long that takes: two-phase commit blocks.",
		}, {
			id: "writeSkew", name: "Snapshots instead of read locks", mistake: "transaction.snapshotIsSerializable",
			claim: claim{"Transactions behave as if they ran one after the other.", []string{"isolation"}},
			hint: "No fault is needed. Send two transactions at the same time, of which each reads what the other " +
				"changes.",
			solution: []Action{
				send(200*ms, 1, "read x, append y", "B", 0), send(200*ms, 2, "read y, append x", "C", 0),
			},
			why: "Each transaction read a snapshot without the change of the other, so neither can have been the " +
				"first. This is write skew: snapshot isolation allows it, and read locks prevent it.",
		}},
	}
}

func lsmStart() start {
	return start{
		title: "Storage engine", claim: claim{"An acknowledged write survives a crash.", latestWrite.by},
		parameters: settings("clients=2 keys=2 span=1s value=10 tuning=fixed"), servers: noChoice,
		operations: []operation{
			drawn("read k1", "function", 0, 0), drawn("write k1", "function", 3, 0),
			drawn("delete k1", "function", 7, 0),
			drawn("read k2", "function", 0, 1), drawn("write k2", "function", 3, 1), drawn("scan", "function", 8),
		},
		latency: 5 * ms, cursor: 74 * ms, requests: []Action{send(50*ms, 1, "write k1", "", 0)},
		variants: []variant{{
			id: "ackBeforeSync", name: "Writes are acknowledged before fsync", mistake: "lsm.ackBeforeSync",
			hint:     "Crash the server after it has acknowledged a write. Restart it, and read.",
			solution: []Action{on(100*ms, "crash", 1), on(150*ms, "restart", 1), send(200*ms, 2, "read k1", "", 0)},
			why: "The write was only in the page cache when it was acknowledged, and the crash erased it. A " +
				"correct engine calls fsync on its log first.",
		}},
	}
}

func lockStart() start {
	return start{
		title: "Locks and fencing", servers: noChoice,
		claim:      claim{"Under the lock, no update is lost.", []string{"linearizability", "durability"}},
		parameters: settings("nodes=4 clients=2 keys=1 span=2s tuning=fixed"), latency: 5 * ms, cursor: 65 * ms,
		requests: []Action{send(50*ms, 1, "append x", "A", 0)},
		variants: []variant{{
			id: "noFence", name: "The resource ignores fencing tokens", mistake: "lock.noFence",
			hint: "When a worker has sent its Store, pause the worker and delay that message twice. After 200 ms " +
				"its lease has expired: let the other client append.",
			solution: []Action{
				on(84*ms, "pause", 4), onMessage(84*ms, "delay", "Store", 4, 2),
				onMessage(85*ms, "delay", "Store", 4, 2),
				send(300*ms, 2, "append x", "B", 0),
			},
			why: "A write arrived after its lease had expired, and overwrote what the next holder had stored. No " +
				"lock can prevent that alone: a correct resource refuses a token older than one that it has seen.",
		}, {
			id: "forgottenGrant", name: "Grants are only kept in memory", mistake: "lock.forgottenGrant",
			claim: claim{"Two workers never hold the lock at the same time.", []string{"invariants/mutual exclusion"}},
			hint: "Crash and restart the lock server while a worker holds the lock. Then let the other client ask " +
				"for it.",
			solution: []Action{
				on(66*ms, "crash", 1), on(70*ms, "restart", 1), send(72*ms, 2, "append x", "B", 0),
			},
			why: "The lock server forgot a lease that had not expired, and granted another. A correct one stores " +
				"each grant on its disk before it answers.",
		}},
	}
}
