package playground

func outboxStart() start {
	const transfer = "transfer 5 from bank 1 to bank 2"
	return start{
		title: "Outbox",
		claim: claim{"Money that leaves one bank arrives at the other, once.",
			[]string{"effects", "conservation"}},
		parameters: settings("nodes=3 clients=1 span=1s tuning=fixed"), servers: noChoice,
		operations: []operation{
			drawn(transfer, "transfer", 0, 0, 5), drawn("transfer 3 from bank 2 to bank 1", "transfer", 1, 0, 3),
		},
		latency: 5 * ms, cursor: 58 * ms, requests: []Action{send(50*ms, 1, transfer, "", 0)},
		variants: []variant{{
			id: "deleteBeforeAck", name: "A message leaves the outbox when it is sent",
			mistake:  "outbox.deleteBeforeAck",
			hint:     "Drop the message from bank 1 to the broker.",
			solution: []Action{onMessage(59*ms, "drop", "Publish", 2, 1)},
			why: "The bank removed the message from its outbox before the broker had it, so nobody sent it again. " +
				"A correct outbox keeps it until the broker has acknowledged it.",
		}, {
			id: "dualWrite", name: "No outbox: commit, then send", mistake: "outbox.dualWrite",
			hint: "Keep the message of bank 1 from reaching the broker, and crash the bank before it sends it " +
				"again.",
			solution: []Action{onMessage(59*ms, "drop", "Publish", 2, 1), on(65*ms, "crash", 2)},
			why: "The debit was on disk, but its message was only in memory. An outbox stores both in one " +
				"transaction.",
		}},
	}
}

func deliveryStart() start {
	const publish = "publish a record"
	return start{
		title: "Message broker", claim: claim{"Each record takes effect exactly once.", []string{"effects"}},
		decisive: []string{"guarantee"}, servers: noChoice,
		parameters: settings("nodes=3 clients=1 partitions=1 span=1s tuning=fixed"),
		operations: []operation{drawn(publish, "partition", 0)},
		latency:    4 * ms, cursor: 103 * ms, requests: []Action{send(100*ms, 1, publish, "", 0)},
		variants: []variant{{
			id: "newProducerID", name: "A restarted producer has a new ID", mistake: "delivery.newProducerID",
			hint:     "Crash the producer when the broker has its record, and restart it.",
			solution: []Action{on(108*ms, "crash", 2), on(150*ms, "restart", 2)},
			why: "The producer sent a record again under a new ID, so the broker did not recognize it. A correct " +
				"producer keeps its ID and its sequence numbers across restarts.",
		}, {
			id: "gapAccepted", name: "The broker accepts gaps", mistake: "delivery.gapAccepted",
			hint: "Let a second record overtake the first: delay the first, and publish another.",
			solution: []Action{
				onMessage(104*ms, "delay", "Produce", 2, 1), send(105*ms, 1, publish, "", 0),
			},
			why: "The broker stored a later record first, and then took the earlier one for a duplicate. A correct " +
				"broker refuses a record until it has all before it.",
		}, {
			id: "commitFirst", name: "The consumer commits, and then acts", mistake: "delivery.commitFirst",
			parameters: settings("guarantee=at-least-once"),
			claim:      claim{"Each record takes effect at least once.", []string{"effects"}},
			hint:       "Crash the consumer when it has sent its commit, before the answer reaches it.",
			solution:   []Action{on(114*ms, "crash", 3)},
			why: "The offset was committed for a record that had not taken effect, so no consumer gets it again. " +
				"For at-least-once delivery a consumer acts first, and then commits.",
		}},
	}
}

func sagaStart() start {
	return start{
		title:      "Sagas",
		claim:      claim{"An order is either completed or completely undone.", []string{"compensation"}},
		parameters: settings("nodes=5 clients=1 span=2s tuning=fixed"), servers: noChoice,
		operations: []operation{
			drawn("order a lamp", "order", 5, 0, 0, 0, 0),
			drawn("order a chair, without money", "order", 5, 2, 0, 1, 0),
		},
		latency: 4 * ms, cursor: 80 * ms, requests: []Action{send(50*ms, 1, "order a lamp", "", 0)},
		variants: []variant{{
			id: "compLost", name: "The orchestrator keeps its progress in memory", mistake: "saga.compLost",
			hint:     "Crash the orchestrator between two steps of the order, and restart it.",
			solution: []Action{on(90*ms, "crash", 5), on(150*ms, "restart", 5)},
			why: "The orchestrator forgot an order of which some steps were done, so nobody finished or " +
				"compensated them. A correct one logs each step before it requests it.",
		}, {
			id: "compNotIdempotent", name: "A repeated compensation runs again", mistake: "saga.compNotIdempotent",
			claim: claim{"A step is compensated at most once, and only if it was done.", []string{"compensation"}},
			hint: "Isolate the shipping service before its step, so that the orchestrator gives up and has to " +
				"repeat its compensation.",
			solution: []Action{on(85*ms, "isolate", 4)},
			why: "The orchestrator repeats a compensation until it is answered, and the service executed each " +
				"copy. A correct service makes its compensations idempotent.",
		}},
	}
}

func serviceStart() start {
	return start{
		title: "Overload", claim: claim{"The shop recovers when the faults are over.", []string{"objectives"}},
		parameters: settings("nodes=4 operations=600 span=3s"), cursor: 500 * ms,
		variants: []variant{{
			id: "retryStorm", name: "Retries have no budget", mistake: "service.retryStorm",
			hint:     "Pause a catalog server for two seconds, and watch the queues after it has resumed.",
			solution: []Action{on(600*ms, "pause", 3), on(2600*ms, "resume", 3)},
			why: "Requests that timed out were sent again, until the retries alone were more than the catalog can " +
				"answer. The overload now sustains itself. A retry budget limits retries to a share of the " +
				"requests.",
		}, {
			id: "neverHalfOpens", name: "An open breaker stays open", mistake: "service.neverHalfOpens",
			hint: "Crash both catalog servers for two seconds, so that the breakers of the gateways open.",
			solution: []Action{
				on(600*ms, "crash", 3), on(600*ms, "crash", 4), on(2600*ms, "restart", 3), on(2600*ms, "restart", 4),
			},
			why: "The breakers opened during the outage and never tried again. A correct breaker becomes half-open " +
				"after a pause, and lets one call through.",
		}},
	}
}
