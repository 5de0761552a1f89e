package isolation

import (
	"fmt"
	"testing"

	"seedbed.example/sim/history"
)

// The last eight transactions have no order, although they are on no cycle: whichever writes of x and y
// come second, each must precede the readers of the other. Many correct ones come before.
func TestFewTransactionsOfALongHistoryShowThatThereIsNoOrder(t *testing.T) {
	h := parse(t, `1: w x 1, w a 1
		2: w x 2, w b 1
		3: w y 1, w c 1
		4: w y 2, w d 1
		5: r x 1, r c 1, r d 1
		6: r x 2, r c 1, r d 1
		7: r y 1, r a 1, r b 1
		8: r y 2, r a 1, r b 1`)
	long := new(history.History)
	for i := range 24_000 {
		write := history.Step{F: history.Write, Key: "z", Value: fmt.Sprint(i)}
		long.Return(long.Invoke(9, 0, history.Transaction(write)), 0, history.OK, history.Answer(write))
	}
	for _, op := range h.Operations() {
		long.Invoke(op.Client, 0, op.Input)
	}
	for i, op := range h.Operations() {
		long.Return(history.ID(long.Len()-h.Len()+i), 0, history.OK, op.Output)
	}
	found := Judge(long).Violations(StrictSerializable)
	if len(found) == 0 || found[0].Kind != noOrder || len(found[0].Counterexample.Operations) != h.Len() {
		t.Errorf("found %.1000v, want that eight transactions have no order", fmt.Sprint(found))
	}
}
