// Package delivery implements a message broker, and producers and consumers that deliver
// records at most once, at least once, or effectively once.
//
// The broker is after Kafka (Kreps, Narkhede and Rao, "Kafka: a Distributed Messaging System
// for Log Processing", NetDB 2011). A topic has partitions, and each partition is an ordered
// log of records (section 3.1). The consumers of a group share the partitions. The group has
// processed all records before an offset, which is all that the broker stores about them
// (section 3.2).
//
// A record can be lost or doubled in two places: before it is in the log, and after it. A
// [Guarantee] decides about both:
//
//   - [AtMostOnce]: a producer sends each record once. A consumer commits the offset, and then
//     acts on the records.
//   - [AtLeastOnce]: a producer sends a record again until it is stored. A consumer acts on the
//     records, and then commits the offset.
//   - [EffectivelyOnce]: in both places, the position in the input is stored together with the
//     output, atomically. The broker stores a record with its sequence number, which is its
//     position in the [Source] of the producer, and recognizes it when it is sent again. It
//     stores the results of a consumer with the new offset. Kafka does this with idempotent
//     producers and transactions (KIP-98).
//
// That is the end-to-end argument (Saltzer, Reed and Clark, "End-to-end arguments in system
// design", 1984): only the ends know which records are the same. If the effect of a record is
// not data in the broker, but a mail, it can't be stored atomically with the offset, and happens
// at most or at least once. If it is data in a database, the consumer can store the ids of
// processed records there: see the inbox of package [seedbed.example/protocols/outbox].
//
// Records of one producer in one partition take effect in their order. At most once, a
// consumer that has lost a partition may still be busy with records that it has committed;
// then the order holds for each consumer.
//
// # Limitations
//
// There is one broker: while it is down nothing is delivered. It keeps all records, and all
// topics have the same number of partitions. It expects links that keep the order of messages,
// as TCP does. Otherwise records that overtake others are lost with AtMostOnce, and sent again
// with EffectivelyOnce.
//
// # Files
//
// In reading order: messages.go, source.go, producer.go, consumer.go, broker.go, group.go,
// rules.go, mistakes.go. The traces under testdata show each guarantee step by step.
package delivery
