package outbox

import "seedbed.example/protocols/mistake"

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "outbox.publishBeforeCommit",
			Summary: "messages are sent before their transaction is durable: after a crash the sender has no record of a transfer that the receiver has processed",
			Source:  "Richardson, Microservices Patterns §3.3: a database transaction and a message that is sent within it are not atomic",
			FoundBy: []string{"effects", "conservation"},
			Needs:   []mistake.Setting{{Parameter: "faults", Value: "crash"}},
			Plant:   func(r *Rules) { r.CommitBeforePublish = false },
		},
		{
			ID:      "outbox.deleteBeforeAck",
			Summary: "a message is removed from the outbox when it is sent, not when the broker has stored it: it can be lost",
			Source:  "after Richardson, Microservices Patterns §3.3: the message relay delivers at least once",
			FoundBy: []string{"effects", "conservation"},
			Plant:   func(r *Rules) { r.KeepUntilPublished = false },
		},
		{
			ID:      "outbox.dualWrite",
			Summary: "the database is updated first and the message is sent afterwards, without storing it in an outbox: a crash in between loses the message",
			Source:  "Richardson, Microservices Patterns §3.3; the dual write that an outbox is to avoid",
			FoundBy: []string{"effects", "conservation"},
			Needs:   []mistake.Setting{{Parameter: "faults", Value: "crash"}},
			Plant: func(r *Rules) {
				r.Records = func(r Record) []Record {
					r.Rows = nil
					return []Record{r}
				}
			},
		},
		{
			ID:      "outbox.dedupWindowShort",
			Summary: "the inbox remembers only the last two messages of a source: an older message that arrives again takes effect twice",
			Source:  "after Helland, Life beyond Distributed Transactions (CIDR 2007): at-least-once messages need a memory of what was processed",
			FoundBy: []string{"effects", "conservation"},
			Plant:   func(r *Rules) { r.Prune = pruneToTwo },
		},
		{
			ID:      "outbox.markBeforeEffect",
			Summary: "the inbox marks a message as processed in a separate transaction before its effect: a crash in between loses the effect",
			Source:  "after Richardson, Microservices Patterns §3.3: the id of a message is recorded in the transaction that it causes",
			FoundBy: []string{"effects", "conservation"},
			Needs:   []mistake.Setting{{Parameter: "faults", Value: "crash"}},
			Plant: func(r *Rules) {
				r.Records = func(r Record) []Record {
					if r.Cause == nil {
						return []Record{r}
					}
					mark := Record{Cause: r.Cause}
					r.Cause = nil
					return []Record{mark, r}
				}
			},
		},
	}
}

// pruneToTwo keeps the two greatest numbers.
func pruneToTwo(s *Seen) {
	s.Beyond = s.Beyond[max(0, len(s.Beyond)-2):]
}
