package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// randomLog is one log, to which at most four values are sent.
func randomLog(r *rand.Rand) system {
	var log []history.Record
	var positions [3]int
	sent := 0
	slip := func() int { return (r.IntN(15) - 7) / 7 } // sometimes -1 or 1
	send := func(record history.Record) history.Record {
		record.Offset = int64(max(len(log)+slip(), 0))
		log = append(log, record)
		return record
	}
	poll := func(client int) []history.Record {
		from := min(max(positions[client]+slip(), 0), len(log))
		positions[client] = min(from+1+r.IntN(3), len(log))
		records := slices.Clone(log[from:positions[client]])
		if len(records) > 0 && r.IntN(8) == 0 {
			if at := r.IntN(len(records)); r.IntN(2) == 0 {
				records = slices.Delete(records, at, at+1)
			} else {
				records[at].Value = fmt.Sprint(r.IntN(4))
			}
		}
		return records
	}
	return func(client int) (history.Input, func() history.Output) {
		record := history.Record{Key: "x", Value: fmt.Sprint(sent)}
		switch n := r.IntN(20); {
		case n < 9 && sent < 4:
			in := history.SendRecords(record)
			if sent++; n > 0 {
				return in, func() history.Output { return history.Records(send(record)) }
			}
			in.F = history.SendPoll
			return in, func() history.Output {
				return history.Records(append([]history.Record{send(record)}, poll(client)...)...)
			}
		case n >= 17:
			f := []history.Function{history.Assign, history.Assign, history.Subscribe}[n-17]
			return history.Input{F: f, Value: []string{"[]", "[x]"}[r.IntN(2)]}, func() history.Output {
				positions[client] = r.IntN(2)
				return nothing()
			}
		}
		return history.Input{F: history.Poll}, func() history.Output { return history.Records(poll(client)...) }
	}
}

func records(text string) []history.Record {
	all, _ := history.ParseRecords(text)
	return all
}

func polled(op operation) []history.Record {
	if op.Outcome != history.OK || in(op).F != history.Poll && in(op).F != history.SendPoll {
		return nil
	}
	return records(out(op).Value)[len(records(in(op).Value)):]
}

// A guess is the send at each offset of the log.
type guess [6]*operation

// anyLog reports whether there is a log with these sends too that explains the history.
func (g guess) anyLog(sends, all []operation) bool {
	if len(sends) == 0 {
		return g.explains(0, all) && g.explains(1, all) && g.explains(2, all)
	}
	send := sends[0]
	for offset := range g {
		if longer := g; g[offset] == nil &&
			(send.Outcome == history.Unknown || records(out(send).Value)[0].Offset == int64(offset)) {
			if longer[offset] = &send; longer.anyLog(sends[1:], all) {
				return true
			}
		}
	}
	return send.Outcome == history.Unknown && g.anyLog(sends[1:], all)
}

// explains replays the operations of a client.
func (g guess) explains(client int, all []operation) bool {
	lastSent, next := int64(-1), int64(-1) // -1 for no position
	subscribed, mayBeAhead := false, false
	for _, op := range all {
		switch f := in(op).F; {
		case op.Client != client || op.Outcome == history.Failed:
			continue
		case f == history.Assign || f == history.Subscribe:
			if subscribed = f == history.Subscribe || subscribed && op.Outcome != history.OK; subscribed ||
				in(op).Value == "[]" {
				next = -1
			}
		case op.Outcome == history.Unknown:
			mayBeAhead = mayBeAhead || f != history.Send
		case f != history.Poll:
			offset := records(out(op).Value)[0].Offset
			if offset <= lastSent {
				return false
			}
			lastSent = offset
		}
		for _, r := range polled(op) {
			send := g[r.Offset]
			if send == nil || records(in(*send).Value)[0].Value != r.Value || before(op, *send) || *send == op ||
				r.Offset < next {
				return false
			}
			for offset, skipped := range g[:r.Offset] {
				bound := next >= 0 && !mayBeAhead && int64(offset) >= next
				if skipped != nil && (bound || !consumed(offset, op, all)) {
					return false
				}
			}
			next, mayBeAhead = r.Offset+1, false
		}
		if subscribed {
			next = -1
		}
	}
	return true
}

// consumed reports whether a poll has an offset, or one of unknown outcome can have had it before op returned.
func consumed(offset int, op operation, all []operation) bool {
	return slices.ContainsFunc(with(all, history.Poll, history.SendPoll), func(poll operation) bool {
		return poll.Outcome == history.Unknown && !before(op, poll) ||
			slices.ContainsFunc(polled(poll), func(r history.Record) bool { return r.Offset == int64(offset) })
	})
}

func TestKafkaAgreesWithBruteForce(t *testing.T) {
	agree(t, Kafka{}, randomLog, func(all []operation) checkers.Verdict {
		var seen []history.Record
		for _, op := range all {
			seen = append(seen, polled(op)...)
		}
		sends := with(all, history.Send, history.SendPoll)
		unseen := slices.ContainsFunc(succeeded(sends), func(op operation) bool {
			return !slices.Contains(seen, records(out(op).Value)[0])
		})
		return verdict(guess{}.anyLog(sends, all), len(seen) > 0 && !unseen)
	}, "inconsistent offsets", "duplicate", "lost write", "poll skip", "nonmonotonic poll", "nonmonotonic send",
		"aborted read", "precommitted read", "unexpected")
}
