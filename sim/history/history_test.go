package history

import "testing"

func TestDifferentHistoriesHaveDifferentHashes(t *testing.T) {
	base := func() *History {
		h := new(History)
		h.Return(h.Invoke(1, 5, Input{F: CAS, Key: "k", Value: "v", Old: "o"}), 7, OK, Output{Value: "x"})
		return h
	}
	if once, again := base().Hash(), base().Hash(); once != again {
		t.Fatal("the same history has two hashes")
	}
	seen := map[uint64]int{base().Hash(): -1}
	for i, change := range []func(op *Operation){
		func(op *Operation) { op.Client = 2 },
		func(op *Operation) { op.Call = 6 },
		func(op *Operation) { op.Return = 8 },
		func(op *Operation) { op.Invoked = 2 },
		func(op *Operation) { op.Returned = 3 },
		func(op *Operation) { op.Outcome = Failed },
		func(op *Operation) { op.Output = nil },
		func(op *Operation) { op.Output = Output{Value: "x", Found: true} },
		func(op *Operation) { op.Output = Output{Value: "x", Applied: true} },
		func(op *Operation) { op.Output = Output{Value: "y"} },
		func(op *Operation) { op.Input = Input{F: CAS, Key: "kv", Old: "o"} },
		func(op *Operation) { op.Input = Input{F: CAS, Key: "k", Value: "vo"} },
		func(op *Operation) { op.Input = Input{F: Write, Key: "k", Value: "v", Old: "o"} },
		func(op *Operation) { op.Input = Input{F: Transfer, From: "a", To: "b", Amount: 1} },
		func(op *Operation) { op.Input = Input{F: Transfer, From: "ab", Amount: 1} },
		func(op *Operation) { op.Input = Input{F: Transfer, To: "ab", Amount: 1} },
		func(op *Operation) { op.Input = Input{F: Transfer, From: "a", To: "b", Amount: -1} },
		func(op *Operation) { op.Input = "something else" },
	} {
		h := base()
		change(&h.operations[0])
		if other, ok := seen[h.Hash()]; ok {
			t.Errorf("changes %d and %d give the same hash", i, other)
		}
		seen[h.Hash()] = i
	}
}

func TestHashesNeverChange(t *testing.T) {
	var h History
	h.Return(h.Invoke(1, 5, Input{F: Write, Key: "k", Value: "v"}), 7, OK, Output{})
	h.Return(h.Invoke(2, 8, 12), 9, OK, "twelve")
	if got, want := h.Hash(), uint64(4926792924577261279); got != want {
		t.Errorf("got hash %d, want %d: published hashes are no longer valid", got, want)
	}
}

func TestInputsPrintAsCalls(t *testing.T) {
	for want, in := range map[string]Input{
		`read`:                           {F: Read},
		`write x "1"`:                    {F: Write, Key: "x", Value: "1"},
		`cas x "1" to "2"`:               {F: CAS, Key: "x", Old: "1", Value: "2"},
		`add hits 3`:                     {F: Add, Key: "hits", Amount: 3},
		`deposit 5 to "a"`:               {F: Deposit, To: "a", Amount: 5},
		`transfer bank 5 from "a" to ""`: {F: Transfer, Key: "bank", From: "a", Amount: 5},
		`acquire`:                        {F: Acquire},
		`release locks "a"`:              {F: Release, Key: "locks", Value: "a"},
		`txn shop [r x, w y 1]`:          {F: Txn, Key: "shop", Value: "r x, w y 1"},
		`Function(99) x`:                 {F: 99, Key: "x", Value: "1"},
	} {
		if got := in.String(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// BenchmarkRecord measures the recording of one operation.
func BenchmarkRecord(b *testing.B) {
	b.ReportAllocs()
	var h History
	var input, output any = Input{F: Write, Key: "k", Value: "v"}, Output{}
	for b.Loop() {
		if h.Len() == 1000 {
			h = History{operations: h.operations[:0]}
		}
		h.Return(h.Invoke(1, 5, input), 7, OK, output)
	}
}
