package historyfile

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/dev/historytest"
	"seedbed.example/sim/history"
)

func TestWhatOperationsOnLogsReport(t *testing.T) {
	const send, txn = "[[:send 1 5] [:send 2 6]]", "[[:poll] [:send 1 5] [:poll]]"
	const polls = "[[:poll {1 [[0 3]], 2 [[0 4]]}] [:send 1 5] [:poll {1 [[0 3]]}]]"
	for _, test := range []struct {
		call, end   string
		want, doubt string // want is "none" for no output
	}{
		{send, ":info, :value [[:send 1 [7 5]] [:send 2 6]]", "1=5@7, 2=6", ""},
		{send, ":fail, :value [[:send 2 [7 6]]]", "1=5, 2=6@7", ""},
		{send, ":info, :value [[:send 1 [nil 5]] [:send 2 6]]", "none", ""},
		{send, ":info, :value :timeout", "none", ""},
		{txn, ":info, :value " + txn, "none", ""},
		{txn, ":info, :value [[:poll {}]]", "1=5", ""},
		{"[9 [[:poll]]]", ":fail, :value [9 [[:poll {1 [[0 3]]}]]]", "1=3@0", ""},
		{txn, ":fail, :value " + polls, "1=5, 1=3@0, 2=4@0, 1=3@0", ""},
		{txn, ":ok, :rebalance-log [{:keys [1]}], :value " + polls, "1=5, 1=3@0 rebalanced, 2=4@0, 1=3@0 rebalanced", ""},
		{txn, ":ok, :rebalance-log [2], :value " + polls, "1=5, 1=3@0 rebalanced, 2=4@0 rebalanced, 1=3@0 rebalanced",
			"want [{:keys"},
		{send, ":info, :value [[:send 1 [7 8]]]", "none", "it sends 8 to the log 1"},
		{send, ":info, :value [[:poll {1 [[0 3]]}]]", "none", "the call has no [:poll]"},
		{txn, ":fail, :value [[:poll {1 [3]}]]", "none", "want [:poll {KEY"},
	} {
		const format = "{:process 0, :f :txn, :type :invoke, :value %s}\n{:process 0, :f :txn, :type %s}\n"
		edn := fmt.Sprintf(format, test.call, test.end)
		for _, text := range []string{edn, asJSON(t, edn)} {
			r := detectAndDecode(t, text, "")
			got := "none"
			if out, ok := r.History.Operations()[0].Output.(history.Output); ok {
				got = out.Value
			}
			doubts := r.Doubts
			if got != test.want || !strings.Contains(doubts.Holds, test.doubt) || (doubts.Holds == "") != (test.doubt == "") ||
				doubts.Violated != "" {
				t.Errorf("got %q and %+v, want %q and the doubt %q\n%s", got, doubts, test.want, test.doubt, text)
			}
		}
	}
}

func TestJSONLinesKeepReportsAndFinalOperations(t *testing.T) {
	h := new(history.History)
	h.Return(h.Invoke(1, 0, history.Input{F: history.Assign, Value: "[x]", Final: true}), 0, history.OK, history.Output{})
	h.Return(h.Invoke(1, 0, history.Input{F: history.Poll}), 0, history.Failed, history.Output{Value: "x=a@0 rebalanced"})
	h.Return(h.Invoke(1, 0, history.Input{F: history.Send, Value: "x=b"}), 0, history.Unknown, history.Output{Value: "x=b@1"})
	text := historytest.JSONLines(h, "kafka")
	got := detectAndDecode(t, text, "").History.Operations()
	if !slices.Equal(got, h.Operations()) {
		t.Errorf("got %+v from\n%s", got, text)
	}
}
