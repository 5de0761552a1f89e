package historycheck

import (
	"fmt"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/historyfile"
)

func TestViolationNamesTheInitialValuesThatRemoveIt(t *testing.T) {
	for _, test := range []struct {
		model      string
		operations []string // each a function, the value of its call, and that of its answer
		initial    []string
		want       string
	}{
		{"register", []string{"read|nil|0", "write|3|3", "write|0|0"}, nil, "--initial 0"},
		{"cas-register", []string{"cas|[5 1]|[5 1]", "read|nil|1"}, nil, "--initial 5"},
		{"register", []string{"read|[1 nil]|[1 7]", "read|[2 nil]|[2 8]", "write|[1 3]|[1 3]"}, nil, "--initial 1=7 --initial 2=8"},
		{"counter", []string{"read|nil|10", "add|1|1", "read|nil|11"}, nil, "--initial 10"},
		{"rw-register", []string{"txn|[[:r 1 nil] [:w 1 4]]|[[:r 1 9] [:w 1 4]]"}, nil, "--initial 9"},
		{"register", []string{"read|nil|0", "write|3|3", "read|nil|0"}, nil, ""},
		{"register", []string{"read|nil|0", "write|3|3"}, []string{"nil"}, ""},
	} {
		var file strings.Builder
		for _, op := range test.operations {
			parts := strings.Split(op, "|")
			fmt.Fprintf(&file, "{:type :invoke, :f :%s, :value %s, :process 0}\n", parts[0], parts[1])
			fmt.Fprintf(&file, "{:type :ok, :f :%s, :value %s, :process 0}\n", parts[0], parts[2])
		}
		r, err := historyfile.Decode(strings.NewReader(file.String()), historyfile.JepsenEDN)
		if err != nil {
			t.Fatal(err)
		}
		q, err := Ask(r, Settings{Model: test.model, Level: isolation.StrictSerializable, Initial: test.initial})
		if err != nil {
			t.Fatal(err)
		}
		j, err := Recording(t.Context(), r, q, 0)
		if err != nil || j.Verdict != checkers.Violated {
			t.Fatalf("%v: got %v and the error %v, want a violation", test.operations, j.Verdict, err)
		}
		_, got, _ := strings.Cut(j.Violations[0].Message, "the history holds with ")
		if got != test.want {
			t.Errorf("%v: the advice is %q, want %q", test.operations, got, test.want)
		}
	}
}
