package models

import (
	"fmt"
	"math"
	"math/big"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/sim/history"
)

// A naive is a simple store that implements a model. It keeps its value as a
// list of pieces.
type naive struct {
	model    string
	pieces   []string
	found    bool // whether there is a value
	sum      int64
	accounts map[string]int64
	held     bool
	owner    string
	values   map[string]string
}

func newNaive(model string) *naive {
	return &naive{model: model, accounts: make(map[string]int64), values: make(map[string]string)}
}

// text returns the value as it is read.
func (n *naive) text() string {
	if n.model == "append-list" {
		return strings.Join(n.pieces, " ")
	}
	return strings.Join(n.pieces, "")
}

// describe formats the state as the model does.
func (n *naive) describe() string {
	switch {
	case n.model == "counter":
		return fmt.Sprint(n.sum)
	case n.model == "mutex" && n.owner != "":
		return fmt.Sprintf("held by %q", n.owner)
	case n.model == "mutex":
		return map[bool]string{true: "held", false: "free"}[n.held]
	case n.model == "transactions" && len(n.values) > 0:
		text := strings.TrimSuffix(strings.TrimPrefix(fmt.Sprint(n.values), "map["), "]")
		return strings.ReplaceAll(text, ":", "=")
	case n.model == "bank" && n.read().Found:
		return n.read().Value
	case n.model == "queue" && len(n.pieces) > 0:
		return strings.Trim(fmt.Sprintf("%q", n.pieces), "[]")
	case n.model != "queue" && n.found:
		return fmt.Sprintf("%q", n.text())
	default:
		return "nothing"
	}
}

func (n *naive) read() history.Output {
	switch n.model {
	case "counter":
		return history.Output{Value: fmt.Sprint(n.sum), Found: true}
	case "bank":
		var balances []string
		for _, name := range []string{"a", "b", "c"} {
			if n.accounts[name] != 0 {
				balances = append(balances, fmt.Sprint(name, "=", n.accounts[name]))
			}
		}
		return history.Output{Value: strings.Join(balances, " "), Found: balances != nil}
	default:
		return history.Output{Value: n.text(), Found: n.found}
	}
}

func (n *naive) set(pieces ...string) { n.pieces, n.found = pieces, true }

// refuses reports whether an operation is impossible.
func (n *naive) refuses(in history.Input) bool {
	return in.F == history.Acquire && n.held || in.F == history.Release && (!n.held || n.owner != in.Value)
}

func (n *naive) answer(in history.Input) history.Output {
	switch in.F {
	case history.Acquire:
		n.held, n.owner = true, in.Value
	case history.Release:
		n.held, n.owner = false, ""
	case history.Txn:
		var answers []string
		for step := range strings.SplitSeq(in.Value, ", ") {
			words := strings.Fields(step)
			if len(words) == 3 && words[0] == "append" {
				before := strings.Trim(n.values[words[1]], "[]")
				n.values[words[1]] = "[" + strings.TrimSpace(before+" "+words[2]) + "]"
			} else if len(words) == 3 {
				n.values[words[1]] = words[2]
			} else if len(words) == 2 && n.values[words[1]] != "" {
				step += " " + n.values[words[1]]
			}
			answers = append(answers, step)
		}
		return history.Output{Value: strings.Join(answers, ", ")}
	case history.Read:
		return n.read()
	case history.Write:
		n.set(in.Value)
	case history.Append:
		n.set(append(n.pieces, in.Value)...)
	case history.Delete:
		n.pieces, n.found = nil, false
	case history.CAS:
		if n.found && n.text() == in.Old {
			n.set(in.Value)
			return history.Output{Applied: true}
		}
	case history.Propose:
		if !n.found {
			n.set(in.Value)
		}
		return history.Output{Value: n.text(), Found: true}
	case history.Enqueue:
		n.pieces = append(n.pieces, in.Value)
	case history.Dequeue:
		if len(n.pieces) > 0 {
			front := n.pieces[0]
			n.pieces = n.pieces[1:]
			return history.Output{Value: front, Found: true}
		}
	case history.Add:
		n.sum += in.Amount
	case history.Deposit:
		n.accounts[in.To] += in.Amount
	case history.Transfer:
		if n.accounts[in.From] < in.Amount {
			return history.Output{}
		}
		n.accounts[in.From] -= in.Amount
		n.accounts[in.To] += in.Amount
		return history.Output{Applied: true}
	}
	return history.Output{}
}

// drawInput draws an operation that the model supports, on one key.
func drawInput(t *rapid.T, model Model) history.Input {
	value := rapid.SampledFrom([]string{"", "1", "2", "12"})
	name := rapid.SampledFrom([]string{"a", "b", "c"})
	in := history.Input{F: rapid.SampledFrom(model.functions).Draw(t, "f")}
	switch in.F {
	case history.Write, history.Append, history.Propose, history.Enqueue, history.Acquire, history.Release:
		in.Value = value.Draw(t, "value")
	case history.Txn:
		step := rapid.SampledFrom([]string{"r a", "r b", "r a", "r b", "w a 1", "w a 2", "w b 1", "append c 1", "append c 2", "r c"})
		in.Value = strings.Join(rapid.SliceOfN(step, 0, 4).Draw(t, "steps"), ", ")
	case history.CAS:
		in.Old, in.Value = value.Draw(t, "old"), value.Draw(t, "value")
	case history.Add:
		in.Amount = rapid.Int64Range(-2, 2).Draw(t, "amount")
	case history.Deposit, history.Transfer:
		in.To, in.Amount = name.Draw(t, "to"), rapid.Int64Range(1, 3).Draw(t, "amount")
		if in.F == history.Transfer {
			in.From = name.Draw(t, "from")
		}
	}
	return in
}

// If operations are executed one at a time, a model accepts the answer of the
// naive store and no other. It also accepts an unknown answer.
func TestModelsAcceptOnlyTheAnswerOfANaiveStore(t *testing.T) {
	forEachModel(t, func(t *rapid.T, model Model) {
		store, state := newNaive(model.ID), model.Porcupine.Init()
		for range rapid.IntRange(1, 12).Draw(t, "operations") {
			in := drawInput(t, model)
			before := model.Porcupine.DescribeState(state)
			if store.refuses(in) {
				unknown, after := model.Porcupine.Step(state, in, history.Unknown)
				if known, _ := model.Porcupine.Step(state, in, history.Output{}); known || !unknown || !model.Porcupine.Equal(after, state) {
					t.Fatalf("%v after %s: accepted, or not if the outcome is unknown", in, before)
				}
				continue
			}
			out := store.answer(in)
			unknown, after := model.Porcupine.Step(state, in, nil)
			accepts, same := model.Porcupine.Step(state, in, out)
			if !unknown || !accepts || !model.Porcupine.Equal(after, same) {
				t.Fatalf("%s after %s: unknown %v, known %v", Describe(in, out), before, unknown, accepts)
			}
			for _, wrong := range wrongAnswers(in.F, out) {
				if accepts, _ := model.Porcupine.Step(state, in, wrong); accepts {
					t.Fatalf("%s after %s: accepted, but the answer is wrong", Describe(in, wrong), before)
				}
			}
			other := drawInput(t, model)
			model.Porcupine.Step(state, other, nil)
			if again := model.Porcupine.DescribeState(state); again != before || !model.Porcupine.Equal(after, same) {
				t.Fatalf("%s or %s modified a state: the one before, %s, or the one after", Describe(in, out), other, before)
			}
			state = after
			if got := model.Porcupine.DescribeState(state); got != store.describe() {
				t.Fatalf("the state after %s is %s, want %s", Describe(in, out), got, store.describe())
			}
		}
	})
}

func forEachModel(t *testing.T, check func(*rapid.T, Model)) {
	for _, model := range All() {
		t.Run(model.ID, func(t *testing.T) { rapid.Check(t, func(t *rapid.T) { check(t, model) }) })
	}
}

// wrongAnswers returns answers that differ from the correct one.
func wrongAnswers(f history.Function, out history.Output) []history.Output {
	switch f {
	case history.CAS, history.Transfer:
		return []history.Output{{Applied: !out.Applied}}
	case history.Txn:
		if read, rest, found := strings.Cut(out.Value, "r a"); found {
			return []history.Output{{Value: read + "r a 9" + rest}}
		}
		return nil
	case history.Read, history.Propose, history.Dequeue:
		if out.Found && out.Value != "" {
			return []history.Output{{}, {Found: true}, {Value: out.Value + "x", Found: true}, {Value: "x" + out.Value, Found: true}}
		}
		if out.Found {
			return []history.Output{{}, {Value: "1", Found: true}}
		}
		return []history.Output{{Found: true}, {Value: "1", Found: true}}
	default:
		return nil
	}
}

// States are equal if and only if their descriptions are, and equal states have
// the same hash.
func TestEqualStatesHaveEqualHashes(t *testing.T) {
	forEachModel(t, func(t *rapid.T, model Model) {
		draw := func(label string) (state any, description string) {
			store := newNaive(model.ID)
			state = model.Porcupine.Init()
			for range rapid.IntRange(0, 4).Draw(t, label) {
				in := drawInput(t, model)
				if !store.refuses(in) {
					store.answer(in)
				}
				_, state = model.Porcupine.Step(state, in, nil)
			}
			return state, store.describe()
		}
		a, textA := draw("first")
		b, textB := draw("second")
		if equal := model.Porcupine.Equal(a, b); equal != (textA == textB) {
			t.Fatalf("Equal(%s, %s) = %v", textA, textB, equal)
		}
		if textA == textB && model.Porcupine.Hash(a) != model.Porcupine.Hash(b) {
			t.Fatalf("%s has two hashes", textA)
		}
	})
}

func TestHashDependsOnTheOrderOfAppends(t *testing.T) {
	for _, model := range All() {
		if !slices.Contains(model.functions, history.Append) {
			continue
		}
		var hashes []uint64
		for _, order := range []string{"abc", "acb", "bac", "bca", "cab", "cba"} {
			state := model.Porcupine.Init()
			for _, element := range order {
				_, state = model.Porcupine.Step(state, history.Input{F: history.Append, Value: string(element)}, nil)
			}
			hashes = append(hashes, model.Porcupine.Hash(state))
		}
		slices.Sort(hashes)
		if len(slices.Compact(hashes)) < 6 {
			t.Errorf("%s: six orders have %d hashes, want 6", model.ID, len(slices.Compact(hashes)))
		}
	}
}

func TestAcceptsRefusesUnsupportedOperations(t *testing.T) {
	for _, model := range All() {
		for f := range history.Subscribe + 2 { // the last one is unknown
			var h history.History
			h.Return(h.Invoke(1, 0, history.Input{F: f, From: "a", To: "b", Amount: 1}), 0, history.OK, history.Output{})
			err := model.Accepts(&h)
			if supported := slices.Contains(model.functions, f); supported != (err == nil) {
				t.Errorf("%s, %v: %v", model.ID, f, err)
			}
			if err != nil && !strings.Contains(err.Error(), "supports only ") {
				t.Errorf("%s: %q does not list the supported operations", model.ID, err)
			}
		}
	}
}

func TestAcceptsNamesTheOperationAndTheProblem(t *testing.T) {
	lists, _ := Find("append-list")
	for want, add := range map[string]func(h *history.History){
		"operation 1: the input is a string, want a history.Input":          func(h *history.History) { h.Invoke(1, 0, "read") },
		"operation 1, read: the output is a string, want a history.Output":  func(h *history.History) { h.Return(h.Invoke(1, 0, history.Input{}), 0, history.OK, "x") },
		"operation 1, read: the output is a <nil>, want a history.Output":   func(h *history.History) { h.Return(h.Invoke(1, 0, history.Input{}), 0, history.OK, nil) },
		`operation 1, append "a b": element "a b": want one without spaces`: func(h *history.History) { h.Invoke(1, 0, history.Input{F: history.Append, Value: "a b"}) },
	} {
		var h history.History
		add(&h)
		if err := lists.Accepts(&h); err == nil || err.Error() != want {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestBankRefusesAmbiguousNames(t *testing.T) {
	bank, _ := Find("bank")
	for in, want := range map[history.Input]string{
		{F: history.Read}:                                      "",
		{F: history.Deposit, To: "a", Amount: -1}:              "",
		{F: history.Deposit, Amount: 1}:                        `account name ""`,
		{F: history.Transfer, From: "a", To: "a", Amount: 1}:   "",
		{F: history.Transfer, From: "a", To: "b c", Amount: 1}: `account name "b c"`,
		{F: history.Transfer, From: "a=7", To: "b", Amount: 1}: `account name "a=7"`,
	} {
		var h history.History
		h.Invoke(1, 0, in)
		if err := bank.Accepts(&h); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", in, err, want)
		}
	}
}

// Amounts have 64 bits, and their sums may exceed that.
func TestSumsAreExact(t *testing.T) {
	counter, _ := Find("counter")
	bank, _ := Find("bank")
	amount := rapid.OneOf(rapid.Int64(), rapid.SampledFrom([]int64{math.MaxInt64, math.MinInt64, 1, -1}))
	rapid.Check(t, func(t *rapid.T) {
		total, count, accounts := new(big.Int), counter.Porcupine.Init(), bank.Porcupine.Init()
		for range rapid.IntRange(1, 8).Draw(t, "amounts") {
			n := amount.Draw(t, "amount")
			total.Add(total, big.NewInt(n))
			_, count = counter.Porcupine.Step(count, history.Input{F: history.Add, Amount: n}, history.Output{})
			_, accounts = bank.Porcupine.Step(accounts, history.Input{F: history.Deposit, To: "a", Amount: n}, history.Output{})
		}
		read := history.Input{F: history.Read}
		if ok, _ := counter.Porcupine.Step(count, read, history.Output{Value: total.String(), Found: true}); !ok {
			t.Errorf("the counter is %s, want %v", counter.Porcupine.DescribeState(count), total)
		}
		balance := history.Output{Value: "a=" + total.String(), Found: true}
		if total.Sign() == 0 {
			balance = history.Output{}
		}
		if ok, _ := bank.Porcupine.Step(accounts, read, balance); !ok {
			t.Errorf("the bank has %s, want %v", bank.Porcupine.DescribeState(accounts), balance)
		}
		n := amount.Draw(t, "transfer")
		for _, applied := range []bool{true, false} {
			possible := n <= 0 || applied == (total.Cmp(big.NewInt(n)) >= 0)
			transfer := history.Input{F: history.Transfer, From: "a", To: "b", Amount: n}
			if ok, _ := bank.Porcupine.Step(accounts, transfer, history.Output{Applied: applied}); ok != possible {
				t.Errorf("transfer of %d from %v, applied %v: possible is %v", n, total, applied, ok)
			}
		}
	})
}

func TestBalances(t *testing.T) {
	got := Balances(map[string]int64{"bob": 7, "alice": 3, "carol": 0})
	if want := (history.Output{Value: "alice=3 bob=7", Found: true}); got != want {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := Balances(nil); got != (history.Output{}) {
		t.Errorf("Balances(nil) = %v, want nothing found", got)
	}
}

func TestUnsupportedInputsFitNoState(t *testing.T) {
	for _, model := range All() {
		for _, input := range []any{nil, "read", 7, history.Input{F: 99}} {
			if ok, _ := model.Porcupine.Step(model.Porcupine.Init(), input, nil); ok {
				t.Errorf("%s accepts the input %v", model.ID, input)
			}
		}
	}
	if got, want := Describe("lock", true), "lock -> true"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFind(t *testing.T) {
	var ids []string
	for _, model := range All() {
		found, ok := Find(model.ID)
		if !ok || found.ID != model.ID || found.Summary != model.Summary || found.Summary == "" {
			t.Errorf("Find(%q) = %v, %v", model.ID, found.ID, ok)
		}
		ids = append(ids, model.ID)
	}
	if got, want := fmt.Sprint(ids), "[register cas-register kv append-list consensus queue counter bank mutex transactions]"; got != want {
		t.Errorf("the models are %s, want %s", got, want)
	}
	if _, ok := Find("stack"); ok {
		t.Error("found a model that does not exist")
	}
}

func TestPartitionKeepsAllOperationsInOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var h history.History
		for range rapid.IntRange(0, 30).Draw(t, "operations") {
			h.Invoke(h.Len(), 0, history.Input{Key: rapid.SampledFrom([]string{"", "a", "b", "c"}).Draw(t, "key")})
		}
		next := make(map[string]int) // the operation after which the next one of a key comes
		total, first := 0, -1
		for _, part := range Partition(&h) {
			if part[0].Client <= first {
				t.Fatal("keys are not in the order of their first use")
			}
			first = part[0].Client
			key := part[0].Input.(history.Input).Key
			if _, twice := next[key]; twice {
				t.Fatalf("key %q has two parts", key)
			}
			last := -1
			for _, op := range part {
				if op.Input.(history.Input).Key != key || op.Client <= last {
					t.Fatalf("%+v in the part of %q, after operation %d", op, key, last)
				}
				last = op.Client
			}
			next[key] = last
			total += len(part)
		}
		if total != h.Len() {
			t.Fatalf("the parts have %d operations, want %d", total, h.Len())
		}
	})
}

// A transaction that [Model.Accepts] allows has the same effect whether its answer is known
// or not.
func FuzzTransactions(f *testing.F) {
	for _, seed := range [][2]string{{"", ""}, {"r x, w y 1", "r x, w y 1"}, {"w x 1, r x", "w x 1, r x 1"}, {"r x", "r x "}, {"r ,", "w "}, {"w x a,b", "w x a,b"}, {"append x 1, r x", "append x 1, r x [1]"}, {"w x ], append x 1, r y", "w x ], append x 1, r y []"}} {
		f.Add(seed[0], seed[1])
	}
	database, _ := Find("transactions")
	f.Fuzz(func(t *testing.T, call, answer string) {
		in, out := history.Input{F: history.Txn, Value: call}, history.Output{Value: answer}
		var h history.History
		h.Return(h.Invoke(1, 0, in), 0, history.OK, out)
		if database.Accepts(&h) != nil {
			return
		}
		_, unknown := database.Porcupine.Step(database.Porcupine.Init(), in, history.Unknown)
		if possible, known := database.Porcupine.Step(database.Porcupine.Init(), in, out); possible && !database.Porcupine.Equal(known, unknown) {
			t.Errorf("the state is %s, or %s if the answer is unknown", database.Porcupine.DescribeState(known), database.Porcupine.DescribeState(unknown))
		}
	})
}
