package checkers

import "fmt"

// An Effect is something that happened outside the system that caused it: a
// published event, a sent mail, a charged card.
type Effect struct {
	Intent string // the ID of the event, the mail or the charge
	Where  string // where it was observed: "broker"
}

// Effects checks that each committed intent took effect exactly once. An intent
// is, for example, a row that a transaction added to an outbox (Richardson,
// "Microservices Patterns", 2018, section 3.3). Undecided lists the intents
// that may or may not have been committed: they may take effect at most once.
// Both lists may have duplicates; an intent in both lists is committed. Use
// Effects when all committed intents have had time to take effect.
//
// Kinds, each reported once per intent:
//   - "uncommitted effect": the intent was never committed.
//   - "doubled effect": the intent took effect more than once.
//   - "lost effect": the intent was committed, but did not take effect.
//
// Effects takes linear time.
func Effects(committed, undecided []string, effects []Effect) []Violation {
	count := make(map[string]int, len(effects)) // effects by intent
	first := make(map[string]Effect, len(effects))
	known := make(map[string]bool, len(committed)+len(undecided))
	for _, intents := range [][]string{committed, undecided} {
		for _, intent := range intents {
			known[intent] = true
		}
	}
	var found []Violation
	report := func(intent, kind, format string, values ...any) {
		found = append(found, Violation{Checker: "effects", Kind: kind, About: intent, Message: fmt.Sprintf(format, values...)})
	}
	for _, e := range effects {
		count[e.Intent]++
		switch {
		case count[e.Intent] == 1 && !known[e.Intent]:
			report(e.Intent, "uncommitted effect", "%q took effect at %s, but was never committed", e.Intent, e.Where)
		case count[e.Intent] == 1:
			first[e.Intent] = e
		case count[e.Intent] == 2 && known[e.Intent]:
			report(e.Intent, "doubled effect", "%q took effect twice: at %s and at %s", e.Intent, first[e.Intent].Where, e.Where)
		}
	}
	for _, intent := range committed {
		if count[intent] == 0 {
			count[intent] = 1 // reported
			report(intent, "lost effect", "%q was committed, but never took effect", intent)
		}
	}
	return found
}
