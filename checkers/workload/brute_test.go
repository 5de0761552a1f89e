package workload

import (
	"fmt"
	"maps"
	"math/big"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// between reports whether a read can have seen both a sum of at most n and one of at least n.
func between(n int64, updates []operation, read operation) bool {
	var sums []int64
	for view := range views(updates, read, true) {
		var sum int64
		for _, op := range view {
			sum += in(op).Amount
		}
		sums = append(sums, sum)
	}
	return slices.Min(sums) <= n && n <= slices.Max(sums)
}

// isSum reports whether n is the sum of the acknowledged adds and some others.
func isSum(n int64, adds []operation) bool {
	if len(adds) == 0 {
		return n == 0
	}
	return isSum(n-in(adds[0]).Amount, adds[1:]) || adds[0].Outcome == history.Unknown && isSum(n, adds[1:])
}

func randomCounter(r *rand.Rand) system {
	var sum int64
	return func(int) (history.Input, func() history.Output) {
		if amount := r.Int64N(6) - 2; r.IntN(2) == 0 {
			return history.Input{F: history.Add, Amount: amount}, func() history.Output {
				sum += amount
				return nothing()
			}
		}
		return history.Input{F: history.Read}, func() history.Output {
			return history.Output{Value: fmt.Sprint(sum + (r.Int64N(7)-3)/3), Found: true}
		}
	}
}

func TestCounterAgreesWithBruteForce(t *testing.T) {
	for p, kind := range map[Counter]string{{}: "too high", {Eventual: true}: "impossible sum"} {
		agree(t, p, randomCounter, func(all []operation) checkers.Verdict {
			legal, tested, adds := true, false, with(all, history.Add)
			for _, read := range succeeded(with(all, history.Read)) {
				if p.Eventual && slices.ContainsFunc(all, func(op operation) bool {
					return op.Invoked > read.Invoked && (op.Client == read.Client || in(op).F == history.Add) ||
						in(op).F == history.Add && op.Outcome == history.OK && !before(op, read)
				}) {
					continue
				}
				n, _ := strconv.ParseInt(out(read).Value, 10, 64)
				legal, tested = legal && between(n, adds, read) && (!p.Eventual || isSum(n, adds)), true
			}
			return verdict(legal, tested)
		}, "too low", "too high", kind)
	}
}

func TestSumsAgreeWithBruteForce(t *testing.T) {
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 1))
		var adds []operation
		var pointers []*operation
		for range r.IntN(10) {
			add := history.Input{F: history.Add, Amount: []int64{-7, -2, 0, 2, 3, 3, 3, 11}[r.IntN(8)]}
			op := operation{Input: add, Outcome: []history.Outcome{history.OK, history.Unknown, history.Unknown}[r.IntN(3)]}
			adds, pointers = append(adds, op), append(pointers, &op)
		}
		possible := newSums(&check{ctx: t.Context()}, pointers)
		for n := int64(-30); n < 50; n++ {
			got, decided := possible.has(big.NewInt(n))
			if !decided || got != isSum(n, adds) {
				t.Fatalf("seed %d: got %v, %v for %d and %v", seed, got, decided, n, adds)
			}
		}
	}
}

func randomBank(r *rand.Rand) system {
	deposits, total := r.IntN(2) == 0, int64(3)
	return func(int) (history.Input, func() history.Output) {
		switch r.IntN(4) {
		case 0:
			return history.Input{F: history.Transfer, From: "a", To: "b", Amount: 1}, nothing
		case 1:
			if deposits {
				return history.Input{F: history.Deposit, To: "a", Amount: 2}, func() history.Output {
					total += 2
					return nothing()
				}
			}
		}
		return history.Input{F: history.Read}, func() history.Output {
			a := r.Int64N(9)/2 - r.Int64N(9)/8
			return history.Accounts(history.Account{Name: "a", Balance: fmt.Sprint(a)},
				history.Account{Name: "b", Balance: fmt.Sprint(total - a + r.Int64N(9)/8)})
		}
	}
}

func TestBankAgreesWithBruteForce(t *testing.T) {
	for _, p := range []Bank{{}, {Total: new(int64(3))}, {Total: new(int64(3)), NegativeBalances: true}} {
		agree(t, p, randomBank, func(all []operation) checkers.Verdict {
			has := func(f history.Function) bool {
				return slices.ContainsFunc(all, func(op operation) bool { return in(op).F == f })
			}
			totals := []int64{3, 4, 5, 6}
			if p.Total != nil {
				totals = []int64{*p.Total}
			} else if has(history.Deposit) {
				totals = []int64{0}
			}
			reads := succeeded(with(all, history.Read))
			legal := slices.ContainsFunc(totals, func(total int64) bool {
				return !slices.ContainsFunc(reads, func(read operation) bool {
					var a, b int64
					fmt.Sscanf(out(read).Value, "a=%d b=%d", &a, &b)
					return min(a, b) < 0 && !p.NegativeBalances || !between(a+b-total, with(all, history.Deposit), read)
				})
			})
			return verdict(legal, len(reads) > 1 || len(reads) == 1 && (len(totals) == 1 || !has(history.Transfer)))
		}, "wrong total")
	}
}

func TestUniqueIDsAgreesWithBruteForce(t *testing.T) {
	agree(t, UniqueIDs{}, func(r *rand.Rand) system {
		return func(int) (history.Input, func() history.Output) {
			return history.Input{F: history.Generate}, func() history.Output {
				return history.Output{Value: fmt.Sprint(r.IntN(12)), Found: true}
			}
		}
	}, func(all []operation) checkers.Verdict {
		ok, legal := succeeded(all), true
		for i := range ok {
			for j := range i {
				legal = legal && ok[i].Output != ok[j].Output
			}
		}
		return verdict(legal, len(ok) > 1)
	}, "duplicate")
}

func randomSet(r *rand.Rand) system {
	present := make(map[string]bool)
	return func(int) (history.Input, func() history.Output) {
		if value := fmt.Sprint(r.IntN(4)); r.IntN(2) == 0 {
			return history.Input{F: history.Insert, Value: value}, func() history.Output {
				present[value] = true
				return nothing()
			}
		}
		return history.Input{F: history.Read}, func() history.Output {
			values := slices.DeleteFunc(slices.Sorted(maps.Keys(present)), func(string) bool { return r.IntN(5) == 0 })
			if r.IntN(10) == 0 {
				values = append(values, fmt.Sprint(r.IntN(4)))
			}
			return history.Elements(values...)
		}
	}
}

// explains reports whether some inserts give exactly the elements of a read.
func explains(inserts []operation, read operation, fresh bool) bool {
	want := slices.Compact(slices.Sorted(slices.Values(elements(read))))
	for view := range views(inserts, read, fresh) {
		present := make(map[string]bool)
		for _, op := range view {
			present[in(op).Value] = true
		}
		if slices.Equal(slices.Sorted(maps.Keys(present)), want) {
			return true
		}
	}
	return false
}

func TestSetAgreesWithBruteForce(t *testing.T) {
	agree(t, Set{}, randomSet, func(all []operation) checkers.Verdict {
		reads, inserts := succeeded(with(all, history.Read)), with(all, history.Insert)
		if len(reads) == 0 {
			return checkers.Unknown
		}
		calledLast, final := reads[len(reads)-1], reads[0]
		for _, read := range reads {
			if read.Returned > final.Returned {
				final = read
			}
		}
		legal, tested := explains(inserts, final, true), true
		for _, insert := range succeeded(inserts) {
			if value := in(insert).Value; !slices.Contains(elements(final), value) {
				lost := before(insert, calledLast) && !slices.Contains(elements(calledLast), value)
				legal, tested = legal && !lost && explains(inserts, calledLast, false), false
			}
		}
		return verdict(legal, tested)
	}, "lost", "unexpected")
}

func TestSetFullAgreesWithBruteForce(t *testing.T) {
	kinds := map[SetFull]string{{}: "duplicate", {Linearizable: true}: "stale", {Duplicates: true}: "lost"}
	for p, kind := range kinds {
		agree(t, p, randomSet, func(all []operation) checkers.Verdict {
			reads, legal, stable := succeeded(with(all, history.Read)), true, false
			for i, read := range reads {
				fresh, values := p.Linearizable || i == len(reads)-1, elements(read)
				legal = legal && explains(with(all, history.Insert), read, fresh)
				for j, value := range values {
					legal = legal && (p.Duplicates || slices.Index(values, value) == j)
				}
				for _, earlier := range reads {
					for _, value := range elements(earlier) {
						legal = legal && (!fresh || !before(earlier, read) || slices.Contains(values, value))
					}
				}
				stable = len(values) > 0
			}
			return verdict(legal, stable)
		}, kind, "unexpected")
	}
}

func TestCommentsAgreesWithBruteForce(t *testing.T) {
	agree(t, Comments{}, randomSet, func(all []operation) checkers.Verdict {
		inserts, legal, tested := with(all, history.Insert), true, false
		for _, read := range succeeded(with(all, history.Read)) {
			explained := false
			for view := range views(inserts, read, false) {
				closed := !slices.ContainsFunc(inserts, func(missing operation) bool {
					return !slices.Contains(view, missing) &&
						slices.ContainsFunc(view, func(op operation) bool { return before(missing, op) })
				})
				outside := slices.ContainsFunc(view, func(op operation) bool {
					return !slices.Contains(elements(read), in(op).Value)
				})
				explained = explained || closed && !outside && explains(view, read, false)
			}
			legal, tested = legal && explained, tested || len(elements(read)) > 0
		}
		return verdict(legal, tested)
	}, "gap", "unexpected")
}

func TestSequentialAgreesWithBruteForce(t *testing.T) {
	agree(t, Sequential{}, func(r *rand.Rand) system {
		draw := func(value string) string { return []string{"nil", value}[r.IntN(2)] }
		return func(int) (history.Input, func() history.Output) {
			return history.Input{F: history.Read}, func() history.Output {
				return history.Elements(draw("c"), draw("b"), draw("a"))
			}
		}
	}, func(all []operation) checkers.Verdict {
		legal, tested := true, false
		for _, read := range succeeded(all) {
			at := slices.Index([]string{"[nil nil nil]", "[nil nil a]", "[nil b a]", "[c b a]"}, out(read).Value)
			legal, tested = legal && at >= 0, tested || at > 0
		}
		return verdict(legal, tested)
	}, "gap")
}

func randomQueue(r *rand.Rand) system {
	var queued []string
	return func(int) (history.Input, func() history.Output) {
		value := fmt.Sprint(r.IntN(3))
		switch r.IntN(7) {
		case 0, 1, 2:
			return history.Input{F: history.Enqueue, Value: value}, func() history.Output {
				if r.IntN(6) > 0 {
					queued = append(queued, value)
				}
				return nothing()
			}
		case 3:
			return history.Input{F: history.Drain}, func() (all history.Output) {
				all, queued = history.Elements(queued...), nil
				return all
			}
		}
		return history.Input{F: history.Dequeue}, func() history.Output {
			if r.IntN(8) > 0 && len(queued) == 0 {
				return nothing()
			} else if r.IntN(5) > 0 && len(queued) > 0 {
				value, queued = queued[0], queued[1:]
			}
			return history.Output{Value: value, Found: true}
		}
	}
}

// deliveries returns a successful dequeue for each value that came out.
func deliveries(all []operation) (each []operation) {
	for _, op := range succeeded(with(all, history.Dequeue, history.Drain)) {
		values := elements(op)
		if in(op).F == history.Dequeue && out(op).Found {
			values = []string{out(op).Value}
		}
		for _, value := range values {
			op.Output = history.Output{Value: value, Found: true}
			each = append(each, op)
		}
	}
	return each
}

// paired reports whether each of some operations can have a partner of its own.
func paired(some, partners []operation, fit func(op, partner operation) bool) bool {
	for i := 0; len(some) > 0 && i < len(partners); i++ {
		if fit(some[0], partners[i]) && paired(some[1:], slices.Delete(slices.Clone(partners), i, i+1), fit) {
			return true
		}
	}
	return len(some) == 0
}

func delivers(dequeue, enqueue operation) bool {
	return out(dequeue).Value == in(enqueue).Value && !before(dequeue, enqueue)
}

func TestQueueAgreesWithBruteForce(t *testing.T) {
	agree(t, Queue{}, randomQueue, func(all []operation) checkers.Verdict {
		return verdict(paired(deliveries(all), with(all, history.Enqueue), delivers), len(deliveries(all)) > 0)
	}, "duplicate", "unexpected")
}

func TestTotalQueueAgreesWithBruteForce(t *testing.T) {
	agree(t, TotalQueue{}, randomQueue, func(all []operation) checkers.Verdict {
		enqueues, removals := with(all, history.Enqueue), with(all, history.Dequeue, history.Drain)
		came, legal := deliveries(all), true
		for _, op := range came {
			legal = legal && paired([]operation{op}, enqueues, delivers)
		}
		due := slices.DeleteFunc(slices.Clone(enqueues), func(enqueue operation) bool {
			return !slices.ContainsFunc(succeeded(removals), func(op operation) bool {
				return before(enqueue, op) && (in(op).F == history.Drain || !out(op).Found)
			})
		})
		takers := slices.Clone(came)
		for _, op := range removals {
			if op.Outcome == history.Unknown && in(op).F == history.Drain {
				takers = append(takers, slices.Repeat([]operation{op}, len(due))...)
			} else if op.Outcome == history.Unknown {
				takers = append(takers, op)
			}
		}
		takes := func(enqueue, op operation) bool { return op.Outcome == history.Unknown || delivers(op, enqueue) }
		return verdict(legal && paired(due, takers, takes), len(came) > 0 && paired(succeeded(enqueues), came, takes))
	}, "lost", "unexpected")
}

// randomForks writes a and b together, and c and d each alone. The write of e is not in the history.
func randomForks(r *rand.Rand) system {
	unwritten := [][]string{{"a", "b"}, {"c"}, {"d"}}
	return func(int) (history.Input, func() history.Output) {
		var steps, answer []history.Step
		if len(unwritten) > 0 && r.IntN(3) == 0 {
			for _, key := range unwritten[0] {
				steps = append(steps, history.Step{F: history.Write, Key: key, Value: "1"})
			}
			unwritten, answer = unwritten[1:], steps
		} else {
			for _, key := range r.Perm(5)[:1+r.IntN(3)] {
				s := history.Step{F: history.Read, Key: "abcde"[key : key+1]}
				steps = append(steps, s)
				s.Value, s.Found = "1", r.IntN(2) == 0
				answer = append(answer, s)
			}
		}
		return history.Transaction(steps...), func() history.Output { return history.Answer(answer...) }
	}
}

func TestLongForkAgreesWithBruteForce(t *testing.T) {
	agree(t, LongFork{}, randomForks, func(all []operation) checkers.Verdict {
		var reads [][]history.Step
		writes, tested := []string{"a", "b", "c", "d", "e"}, false
		for _, op := range with(all, history.Txn) {
			if in(op).Value == "w a 1, w b 1" {
				writes = []string{"ab", "c", "d", "e"}
			} else if op.Outcome == history.OK && in(op).Value[0] == 'r' {
				steps := out(op).Steps()
				found := slices.ContainsFunc(steps, func(s history.Step) bool { return s.Found })
				reads, tested = append(reads, steps), tested || len(steps) > 1 && found
			}
		}
		for _, op := range all {
			for _, w := range in(op).Steps() {
				if op.Outcome == history.Failed && w.F == history.Write && slices.Contains(slices.Concat(reads...),
					history.Step{F: history.Read, Key: w.Key, Value: w.Value, Found: true}) {
					return checkers.Violated
				}
			}
		}
		// explain tries each order of the writes, and drops the reads that a state on the way explains.
		var explain func(written string, writes []string, reads [][]history.Step) bool
		explain = func(written string, writes []string, reads [][]history.Step) bool {
			reads = slices.DeleteFunc(slices.Clone(reads), func(steps []history.Step) bool {
				return !slices.ContainsFunc(steps, func(s history.Step) bool {
					return s.Found != slices.Contains([]byte(written), s.Key[0])
				})
			})
			for i := 0; len(reads) > 0 && i < len(writes); i++ {
				if explain(written+writes[i], slices.Delete(slices.Clone(writes), i, i+1), reads) {
					return true
				}
			}
			return len(reads) == 0
		}
		return verdict(explain("", writes, reads), tested)
	}, "long fork", "aborted read")
}
