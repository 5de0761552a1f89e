package historycheck

import (
	"fmt"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/histories/historyfile"
)

func TestEmptyAndPartialReadsAreNoEvidence(t *testing.T) {
	const transfer = "transfer {:from 2, :to 5, :amount 3}; "
	for _, test := range []struct {
		model, operations string
		want              checkers.Verdict
	}{
		{"bank", transfer + "read {}; read {}", checkers.Unknown},
		{"bank", "read {}; read {}", checkers.Unknown},
		{"bank", transfer + "read {2 0, 5 0}; read {2 0, 5 0}", checkers.Unknown},
		{"bank", transfer + "read {2 7}; read {2 7}", checkers.Unknown},
		{"bank", transfer + "read {}; read {2 7, 5 3}", checkers.Violated},
		{"bank", transfer + "read {2 7, 5 3}; read {2 7}", checkers.Violated},
		{"bank", transfer + "read {2 7, 5 3}; read {2 7, 5 3}", checkers.Holds},
		{"set", "add 1; read #{}", checkers.Violated},
		{"set-full", "add 1; read #{}", checkers.Violated},
		{"comments", "add 1; read #{}", checkers.Unknown},
		{"counter", "read 0; add 1", checkers.Unknown},
		{"counter", "add 1; read nil", checkers.Violated},
		{"counter", "add 1; add -1; read 0", checkers.Holds},
		{"long-fork", "txn [[:w 1 1]]; txn [[:r 1 nil] [:r 2 nil]]", checkers.Unknown},
		{"long-fork", "txn [[:w 1 1]]; txn [[:r 1 1] [:r 2 nil]]", checkers.Holds},
		{"unique-ids", "generate 1; generate nil", checkers.Unknown},
	} {
		t.Run(test.model+" "+test.operations, func(t *testing.T) {
			var file strings.Builder
			for op := range strings.SplitSeq(test.operations, "; ") {
				f, value, _ := strings.Cut(op, " ")
				argument := value
				if f == "read" || f == "generate" {
					argument = "nil"
				}
				fmt.Fprintf(&file, "{:process 0, :type :invoke, :f :%s, :value %s}\n", f, argument)
				fmt.Fprintf(&file, "{:process 0, :type :ok, :f :%s, :value %s}\n", f, value)
			}
			r, err := historyfile.DecodeAs(strings.NewReader(file.String()), historyfile.JepsenEDN, test.model)
			if err != nil {
				t.Fatal(err)
			}
			q, err := Ask(r, Settings{Model: test.model, Level: isolation.StrictSerializable})
			if err != nil {
				t.Fatal(err)
			}
			j, err := Recording(t.Context(), r, q, 0)
			if err != nil || j.Verdict != test.want {
				t.Errorf("got %+v, %v, want %s", j, err, test.want)
			}
		})
	}
}
