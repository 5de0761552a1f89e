package whatif

import (
	"context"
	"slices"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim/choice"
)

// configWithout returns the configuration of a run, without those of some single faults that are entries of its plan or choices.
func configWithout(r *runner.Result, removed []fault) runner.Config {
	var singly []runner.Config
	for _, f := range removed {
		if f.without != nil {
			singly = append(singly, *f.without)
		}
	}
	return triage.Together(r, singly)
}

// followPlan makes a changed run that has no list of steps.
//
// The key of a choice about a message counts the earlier messages of its type on its link. If the change adds or prevents
// one of those, the choice would strike another message, so it gets the key that its own message has now.
func (s *Session) followPlan(ctx context.Context, before *runner.Result, config runner.Config) (*variant, error) {
	// Each run is right up to a later message than the one before it. The choices that are still wrong after so many
	// runs show among the consequences.
	const mostRuns = 20
	earlier, overrides := trafficOf(before), config.Overrides
	for runs := 1; ; runs++ {
		changed, err := s.record(ctx, config)
		if err != nil {
			return nil, err
		}
		moved := withKeysOf(trafficOf(changed), earlier, overrides)
		if slices.Equal(moved, config.Overrides) || runs == mostRuns {
			return &variant{Result: changed}, nil
		}
		config.Overrides = moved
	}
}

// withKeysOf returns the overrides that do to the messages of a changed run what others have done in the run before it.
func withKeysOf(later, earlier *traffic, overrides []choice.Override) (moved []choice.Override) {
	pairs := counterparts(earlier, later)
	isPaired := pairedOf(pairs)
	earlierFlows, laterFlows := earlier.flows(), later.flows()
	isTaken := make(map[choice.Key]bool)
	for _, o := range overrides {
		flow, _ := runspec.ParseFlow(o.Key)
		own := nth(earlierFlows[flow], o.Index)
		switch {
		case own == nil: // it is about no message
		case pairs[own] != nil:
			o.Index = uint64(slices.Index(laterFlows[flow], pairs[own]))
		case isPaired[nth(laterFlows[flow], o.Index)]:
			// Its message is gone. If a new one had its number, that would most likely be the same one at another time.
			continue
		}
		if !isTaken[o.Key] {
			moved, isTaken[o.Key] = append(moved, o), true
		}
	}
	return moved
}

// flows returns the messages of a run as the keys of choices count them.
func (t *traffic) flows() map[runspec.Flow][]*message {
	flows := make(map[runspec.Flow][]*message)
	for _, m := range t.messages {
		flow := runspec.Flow{From: int(m.from), To: int(m.to), Kind: m.name}
		flows[flow] = append(flows[flow], m)
	}
	return flows
}

// nth returns the message with an index, or nil.
func nth(messages []*message, index uint64) *message {
	if index >= uint64(len(messages)) {
		return nil
	}
	return messages[index]
}
