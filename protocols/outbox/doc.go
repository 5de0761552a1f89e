// Package outbox implements a transactional outbox: services send messages that
// take effect exactly once, over a broker that delivers them at least once.
//
// A service cannot update its database and send a message atomically.
// So it stores the message in its own database, in the same transaction as the
// update. A relay publishes stored messages until the broker has them
// (Richardson, "Microservices Patterns", 2018, section 3.3; microservices.io,
// "Pattern: Transactional outbox").
//
// A message may arrive several times. So the receiver stores the IDs of
// processed messages in its inbox, in the same transaction as their effects
// (Helland, "Life beyond Distributed Transactions: an Apostate's Opinion", CIDR
// 2007).
//
//   - A [Database] has a service's state, outbox and inbox. A [Transaction] is
//     one record of its write-ahead log.
//   - An [Endpoint] connects a node to the broker: it publishes the messages of
//     the outbox and processes those that arrive. Servers that are processes
//     have no timers; they use the Database and publish messages themselves.
//   - A [Broker] stores messages on disk, and delivers them again until their
//     consumers acknowledge them.
//
// Package bank is an example with services that transfer money.
//
// # Guarantees
//
// A message of a committed transaction takes effect exactly once at each
// consumer that is bound to its topic, if broker and consumer can eventually
// communicate. A message of a transaction that was not committed has no effect.
// This holds if the network loses, duplicates, delays and reorders messages,
// and if servers crash and lose unsynced data.
//
// # Limitations
//
// Messages of one source may arrive in any order. There is one broker: while it
// is down nothing is delivered, and a disk that loses synced data loses
// messages. Bindings are fixed. A consumer is a single node.
//
// # Files
//
// In reading order: messages.go, database.go, inbox.go, relay.go, endpoint.go,
// broker.go, rules.go, mistakes.go. The traces under bank/testdata show the
// protocol step by step.
package outbox
