package history

import "testing"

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
