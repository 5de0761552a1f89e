package timetable

import (
	"slices"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// This file keeps the fates of messages in a run that has no list of steps, where choices decide them.

// HasChoicesOfMessages reports whether a change of a run could move its choices to other messages.
func HasChoicesOfMessages(r *runner.Result) bool {
	return slices.ContainsFunc(r.Config.Overrides, func(o choice.Override) bool { return runspec.IsNetwork(o.Domain) })
}

// FollowPlan makes a changed run that has no list of steps. Record makes a run with a trace.
//
// The key of a choice about a message counts the earlier messages of its type on its link. If the change adds or prevents
// one of those, the choice would strike another message, so it gets the key that its own message has now.
func FollowPlan(before *runner.Result, config runner.Config,
	record func(runner.Config) (*runner.Result, error)) (*runner.Result, error) {
	// Each run is right up to a later message than the one before it. Some choices may still be wrong after so many runs.
	const mostRuns = 20
	earlier, overrides := flowsOf(before), config.Overrides
	for runs := 1; ; runs++ {
		changed, err := record(config)
		if err != nil {
			return nil, err
		}
		moved := withKeysOf(flowsOf(changed), earlier, overrides)
		if slices.Equal(moved, config.Overrides) || runs == mostRuns {
			return changed, nil
		}
		config.Overrides = moved
	}
}

// A sending is what a message has in common with the same message of another run, besides its flow.
type sending struct {
	at   time.Duration
	kind string // which includes what is inside an envelope
}

// flows has the messages of a run as the keys of choices count them.
type flows map[runspec.Flow][]sending

func flowsOf(r *runner.Result) flows {
	all, names := make(flows), explain.MessagesOf(r)
	for _, e := range r.World.Trace().Events {
		if e.Kind == sim.SendEvent && e.Node != e.Peer {
			flow := runspec.Flow{From: int(e.Node), To: int(e.Peer), Kind: e.Name}
			all[flow] = append(all[flow], sending{e.At, names.Kind(e.ID)})
		}
	}
	return all
}

// withKeysOf returns the overrides that do to the messages of a changed run what others have done in the run before it.
func withKeysOf(later, earlier flows, overrides []choice.Override) (moved []choice.Override) {
	isTaken := make(map[choice.Key]bool)
	for _, o := range overrides {
		flow, _ := runspec.ParseFlow(o.Key)
		index, isSent := counterpart(earlier[flow], o.Index, later[flow])
		_, isOfAnother := counterpart(later[flow], o.Index, earlier[flow])
		switch {
		case o.Index >= uint64(len(earlier[flow])): // it is about no message
		case isSent:
			o.Index = index
		case isOfAnother:
			// Its message is gone. If a new one had its number, that would most likely be the same one at another time.
			continue
		}
		if !isTaken[o.Key] {
			moved, isTaken[o.Key] = append(moved, o), true
		}
	}
	return moved
}

// counterpart returns the index that a message of a flow has in another run. Equal messages are paired in their order.
func counterpart(flow []sending, index uint64, other []sending) (_ uint64, ok bool) {
	if index >= uint64(len(flow)) {
		return 0, false
	}
	equalBefore := 0
	for _, s := range flow[:index] {
		if s == flow[index] {
			equalBefore++
		}
	}
	for i, s := range other {
		if s != flow[index] {
			continue
		}
		if equalBefore == 0 {
			return uint64(i), true
		}
		equalBefore--
	}
	return 0, false
}
