package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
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
	pollOnce := func(client int) []history.Record {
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
	poll := func(client int) []history.Record {
		first := pollOnce(client)
		if r.IntN(4) > 0 {
			return first
		}
		if r.IntN(2) == 0 { // a rebalance
			positions[client] = 0
		}
		second := pollOnce(client)
		if len(first) > 0 && len(second) > 0 {
			second[0].NextPoll = true
		}
		return append(first, second...)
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
			overtakes := func(send *operation) bool { return send != nil && *send == op }
			if slices.ContainsFunc(g[:lastSent+1], overtakes) {
				return false
			}
		case f != history.Poll:
			offset := records(out(op).Value)[0].Offset
			if offset <= lastSent {
				return false
			}
			lastSent = offset
		}
		for _, r := range polled(op) {
			if r.NextPoll && subscribed {
				next = -1
			}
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

// canCommit reports whether operations can commit in some order, each after those that it has polled from, and after
// those that had returned.
func canCommit(left []operation) bool {
	for i, op := range left {
		others := slices.Delete(slices.Clone(left), i, i+1)
		if !slices.ContainsFunc(others, func(other operation) bool {
			return before(other, op) || slices.ContainsFunc(polled(op), func(r history.Record) bool {
				return in(other).Value == "x="+r.Value
			})
		}) {
			return canCommit(others)
		}
	}
	return len(left) == 0
}

// uncommittedLog is a log whose transactions append when they are called, and whose polls have all that is there.
func uncommittedLog(r *rand.Rand) system {
	var log []history.Record
	var positions [3]int
	return func(client int) (history.Input, func() history.Output) {
		call, sent := history.Input{F: history.Poll}, []history.Record(nil)
		if len(log) < 4 && r.IntN(4) > 0 {
			sent = []history.Record{{Key: "x", Value: fmt.Sprint(len(log)), Offset: int64(len(log))}}
			log, call = append(log, sent...), history.SendRecords(sent...)
			call.F = history.SendPoll
		}
		return call, func() history.Output {
			from := min(positions[client], len(log))
			if sent != nil && from <= int(sent[0].Offset) && r.IntN(2) == 0 {
				from = int(sent[0].Offset) + 1
			}
			positions[client] = min(from+1, len(log))
			return history.Records(append(sent, log[from:positions[client]]...)...)
		}
	}
}

func TestKafkaAgreesWithBruteForce(t *testing.T) {
	oracle := func(all []operation) checkers.Verdict {
		var seen []history.Record
		for _, op := range all {
			for _, r := range polled(op) {
				r.NextPoll = false
				seen = append(seen, r)
			}
		}
		sends := with(all, history.Send, history.SendPoll)
		unseen := slices.ContainsFunc(succeeded(sends), func(op operation) bool {
			return !slices.Contains(seen, records(out(op).Value)[0])
		})
		return verdict(guess{}.anyLog(sends, all) && canCommit(slices.Concat(sends, with(all, history.Poll))),
			len(seen) > 0 && !unseen)
	}
	agree(t, Kafka{}, randomLog, oracle, "inconsistent offsets", "duplicate", "lost write", "poll skip",
		"nonmonotonic poll", "nonmonotonic send", "aborted read", "precommitted read", "unexpected")
	agree(t, Kafka{}, uncommittedLog, oracle, "G1c")
}

func TestKafkaFindsCycles(t *testing.T) {
	for _, test := range []struct {
		events []string // of the client with that number: its records in a call, and then in the answer
		reason string
	}{
		{[]string{"0 x=a", "1 y=b", "0 x=a@0, y=b@0", "1 y=b@0, x=a@0"},
			`client 0 polled "b" from the log y, which client 1 sent`},
		// Each poll overlaps with the send that it has read.
		{[]string{"0 x=a", "1 y=b", "0 x=a@0, y=b@0", "2 z=c", "1 y=b@0, z=c@0", "2 z=c@0", "3 ", "3 x=a@0"},
			"client 2 called after client 0 had returned"},
		{[]string{"0 x=a, y=a", "1 x=b, y=b", "0 x=a@0, y=a@1", "1 x=b@1, y=b@0", "2 x=c", "2 x=c@2",
			"3 ", "3 x=a@0, x=b@1, x=c@2, y=b@0, y=a@1"}, ""},
		// The second has sent first, and committed last.
		{[]string{"0 x=a", "1 x=b", "0 x=a@1", "1 x=b@0, x=a@1", "2 ", "2 x=b@0, x=a@1"}, ""},
	} {
		h, open := new(history.History), make(map[int]history.ID)
		for _, event := range test.events {
			client, text := int(event[0]-'0'), event[2:]
			if id, called := open[client]; called {
				h.Return(id, 0, history.OK, history.Output{Value: text})
			} else {
				open[client] = h.Invoke(client, 0, history.Input{F: history.SendPoll, Value: text})
			}
		}
		got, err := Check(t.Context(), h, Kafka{})
		right := got.Verdict == checkers.Holds
		if test.reason != "" {
			right = len(got.Violations) == 1 && got.Violations[0].Kind == "G1c" &&
				strings.Contains(got.Violations[0].Message, test.reason)
		}
		if err != nil || !right {
			t.Errorf("got %+v, %v for %+v", got, err, test)
		}
	}
}
