package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"seedbed.example/sim/history"
)

// This file has correct systems, whose operations fail and time out.

// A fate is what becomes of a request.
type fate int

const (
	succeeds fate = iota
	fails
	losesItsAnswer
	neverArrives
	arrivesLate // after its client has given up
)

func (f fate) takesEffect() bool { return f != fails && f != neverArrives }

func (f fate) outcome() history.Outcome {
	switch f {
	case succeeds:
		return history.OK
	case fails:
		return history.Failed
	default:
		return history.Unknown
	}
}

// A request has a function that executes it, and returns what its client learns.
type request struct {
	in      history.Input
	execute func(fate) any
}

// plain returns a request whose client learns nothing unless it succeeds.
func plain(in history.Input, effect func() history.Output) request {
	return request{in, func(f fate) any {
		if !f.takesEffect() {
			return nil
		}
		answer := effect()
		if f != succeeds {
			return nil
		}
		return answer
	}}
}

// A correctSystem draws the requests of a client, and those with which each of two further clients ends the history.
type correctSystem struct {
	next  func(client int) request
	final func(client int) []request
}

const workingClients = 3

// run returns a history in which each request is executed at one moment, or never.
func (s correctSystem) run(r *rand.Rand) *history.History {
	const operations = 40
	type pending struct {
		request
		id       history.ID
		fate     fate
		executed bool
		answer   any
	}
	h := new(history.History)
	var open [workingClients]*pending
	var late []*pending
	now := time.Duration(0)
	for ; h.Len() < operations || open != [workingClients]*pending{} || len(late) > 0; now++ {
		client := r.IntN(workingClients)
		p := open[client]
		switch {
		case len(late) > 0 && r.IntN(10) == 0:
			late[0].execute(arrivesLate)
			late = late[1:]
		case p == nil && h.Len() < operations:
			next := s.next(client)
			open[client] = &pending{request: next, id: h.Invoke(client, now, next.in), fate: fate(max(r.IntN(14)-9, 0))}
		case p == nil:
		case p.executed:
			h.Return(p.id, now, p.fate.outcome(), p.answer)
			open[client] = nil
		case p.fate == arrivesLate:
			late, p.executed = append(late, p), true
		default:
			p.answer, p.executed = p.execute(p.fate), true
		}
	}
	for client := workingClients; client < workingClients+2; client++ {
		for _, last := range s.final(client) {
			h.Return(h.Invoke(client, now, last.in), now, history.OK, last.execute(succeeds))
		}
	}
	return h
}

// withReads returns a system in which half of the requests are updates, and the others reads. So are the final ones.
func withReads(r *rand.Rand, update func() request, read func(final bool) history.Output) correctSystem {
	reading := func(final bool) request {
		return plain(history.Input{F: history.Read, Final: final}, func() history.Output { return read(final) })
	}
	return correctSystem{
		next: func(int) request {
			if r.IntN(2) == 0 {
				return update()
			}
			return reading(false)
		},
		final: func(int) []request { return []request{reading(true)} },
	}
}

func number(n int64) history.Output { return history.Output{Value: fmt.Sprint(n), Found: true} }

// correctCounter has only even amounts. If it lags, any read but a final one may have an old sum.
func correctCounter(lags bool) func(*rand.Rand) correctSystem {
	return func(r *rand.Rand) correctSystem {
		sums := []int64{0}
		return withReads(r, func() request {
			amount := 2 * (r.Int64N(7) - 2)
			return plain(history.Input{F: history.Add, Amount: amount}, func() history.Output {
				sums = append(sums, sums[len(sums)-1]+amount)
				return nothing()
			})
		}, func(final bool) history.Output {
			if lags && !final {
				return number(sums[r.IntN(len(sums))])
			}
			return number(sums[len(sums)-1])
		})
	}
}

// correctSet may lag as [correctCounter] does.
func correctSet(lags bool) func(*rand.Rand) correctSystem {
	return func(r *rand.Rand) correctSystem {
		var present []string
		inserts := 0
		return withReads(r, func() request {
			inserts++
			value := fmt.Sprint(inserts)
			return plain(history.Input{F: history.Insert, Value: value}, func() history.Output {
				present = append(present, value)
				return nothing()
			})
		}, func(final bool) history.Output {
			if lags && !final {
				return history.Elements(present[:r.IntN(len(present)+1)]...)
			}
			return history.Elements(present...)
		})
	}
}

const bankTotal = 10

func balances(a, b int64) history.Output {
	return history.Output{Value: fmt.Sprintf("a=%d b=%d", a, b), Found: true}
}

func correctBank(r *rand.Rand) correctSystem {
	has := map[string]int64{"a": bankTotal}
	return withReads(r, func() request {
		in := history.Input{F: history.Transfer, From: "a", To: "b", Amount: 1 + r.Int64N(5)}
		if r.IntN(2) == 0 {
			in.From, in.To = in.To, in.From
		}
		return plain(in, func() history.Output {
			if has[in.From] < in.Amount {
				return nothing()
			}
			has[in.From] -= in.Amount
			has[in.To] += in.Amount
			return history.Output{Applied: true}
		})
	}, func(bool) history.Output { return balances(has["a"], has["b"]) })
}

// correctSequence writes a next key with each update that takes effect.
func correctSequence(r *rand.Rand) correctSystem {
	values := slices.Repeat([]string{"nil"}, 50)
	return withReads(r, func() request {
		return plain(history.Input{F: history.Write, Value: "1"}, func() history.Output {
			values = append(values[1:], "1")
			return nothing()
		})
	}, func(bool) history.Output { return history.Elements(values...) })
}

func correctIDs(*rand.Rand) correctSystem {
	last := int64(0)
	generate := plain(history.Input{F: history.Generate}, func() history.Output {
		last++
		return number(last)
	})
	return correctSystem{func(int) request { return generate }, func(int) []request { return []request{generate} }}
}

func correctQueue(r *rand.Rand) correctSystem {
	var queued []string
	enqueues := 0
	dequeue := plain(history.Input{F: history.Dequeue}, func() history.Output {
		if len(queued) == 0 {
			return nothing()
		}
		front := queued[0]
		queued = queued[1:]
		return history.Output{Value: front, Found: true}
	})
	drain := plain(history.Input{F: history.Drain}, func() history.Output {
		all := history.Elements(queued...)
		queued = nil
		return all
	})
	return correctSystem{func(int) request {
		if r.IntN(4) == 0 {
			return dequeue
		}
		enqueues++
		value := fmt.Sprint(enqueues)
		return plain(history.Input{F: history.Enqueue, Value: value}, func() history.Output {
			queued = append(queued, value)
			return nothing()
		})
	}, func(int) []request { return []request{drain} }}
}

// correctSnapshots writes each key once, and reads all that there are so far.
func correctSnapshots(r *rand.Rand) correctSystem {
	var reads []history.Step
	written := make(map[string]bool)
	snapshot := func() request {
		steps := slices.Clone(reads)
		return plain(history.Transaction(steps...), func() history.Output {
			for i := range steps {
				steps[i].Value, steps[i].Found = "1", written[steps[i].Key]
			}
			return history.Answer(steps...)
		})
	}
	return correctSystem{func(int) request {
		if len(reads) > 0 && r.IntN(2) == 0 {
			return snapshot()
		}
		write := history.Step{F: history.Write, Key: fmt.Sprint("k", len(reads)), Value: "1"}
		reads = append(reads, history.Step{F: history.Read, Key: write.Key})
		return plain(history.Transaction(write), func() history.Output {
			written[write.Key] = true
			return history.Answer(write)
		})
	}, func(int) []request { return []request{snapshot()} }}
}

// A correctBroker has two logs and transactions. Client 0 is a subscriber, which is moved back now and then.
type correctBroker struct {
	r          *rand.Rand
	logs       [2][]history.Record // without the aborted records, whose offsets stay empty
	ends       [2]int64
	positions  [workingClients + 2][2]int // by client and log, as indexes
	values     int
	subscribed bool
}

var logKeys = [2]string{"x", "y"}

func correctLogs(r *rand.Rand) correctSystem {
	b := &correctBroker{r: r}
	return correctSystem{b.next, func(client int) []request {
		assign := plain(history.Input{F: history.Assign, Value: "[x y]", Final: true}, nothing)
		return []request{assign, plain(history.Input{F: history.Poll}, func() history.Output {
			return history.Records(slices.Concat(b.logs[:]...)...)
		})}
	}}
}

func (b *correctBroker) next(client int) request {
	if client == 0 && !b.subscribed {
		return request{history.Input{F: history.Subscribe, Value: "[x y]"}, func(f fate) any {
			b.subscribed = b.subscribed || f == succeeds
			return plain(history.Input{}, nothing).execute(f)
		}}
	}
	var sent []history.Record
	for range b.r.IntN(3) {
		b.values++
		sent = append(sent, history.Record{Key: logKeys[b.r.IntN(2)], Value: fmt.Sprint(b.values)})
	}
	in := history.SendRecords(sent...)
	if len(sent) == 0 {
		in.F = history.Poll
	} else if b.r.IntN(2) == 0 {
		in.F = history.SendPoll
	}
	return request{in, func(f fate) any {
		reports := f == succeeds || f != arrivesLate && b.r.IntN(3) > 0
		var polled []history.Record
		if in.F != history.Send && f != arrivesLate {
			// A client goes back to where a transaction began, unless it succeeds or the client has lost track of it.
			polled = b.poll(client, f == succeeds || f == losesItsAnswer && !reports)
		}
		b.send(sent, f.takesEffect())
		if !reports {
			return nil
		}
		return history.Records(slices.Concat(sent, polled)...)
	}}
}

func (b *correctBroker) send(records []history.Record, commits bool) {
	for i := range records {
		log := slices.Index(logKeys[:], records[i].Key)
		records[i].Offset = b.ends[log]
		b.ends[log]++
		if commits {
			b.logs[log] = append(b.logs[log], records[i])
		}
	}
}

func (b *correctBroker) poll(client int, consumes bool) (polled []history.Record) {
	for log, records := range b.logs {
		next := b.positions[client][log]
		for range b.r.IntN(4) {
			rebalanced := client == 0 && next > 0 && b.r.IntN(4) == 0
			if rebalanced {
				next = b.r.IntN(next)
			}
			if next < len(records) {
				polled = append(polled, records[next])
				polled[len(polled)-1].Rebalanced = rebalanced
				next++
			}
		}
		if consumes {
			b.positions[client][log] = next
		}
	}
	return polled
}
