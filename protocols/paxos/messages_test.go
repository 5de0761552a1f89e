package paxos

import (
	"fmt"
	"testing"

	"seedbed.example/sim"
)

func TestMessageStrings(t *testing.T) {
	for _, test := range []struct {
		m    sim.Message
		want string
	}{
		{&Prepare{"a", Ballot{3, 1}}, "ballot 3.1 for a"},
		{&Promise{"a", Ballot{3, 1}, Proposal{}}, "ballot 3.1 for a, has accepted nothing"},
		{&Promise{"a", Ballot{3, 1}, Proposal{Ballot{2, 5}, "blue"}}, `ballot 3.1 for a, has accepted "blue" in 2.5`},
		{&Accept{"a", Ballot{3, 1}, "blue"}, `a = "blue" in ballot 3.1`},
		{&Accepted{"a", Ballot{3, 1}}, "ballot 3.1 for a"},
		{&Nack{"a", Ballot{3, 1}, Ballot{4, 2}}, "ballot 3.1 for a, has promised 4.2"},
		{&Chosen{"a", "blue"}, `a = "blue"`},
		{&Propose{"a", "blue"}, `a = "blue"`},
		{&Read{"a"}, "a"},
		{&Reply{Chosen: true, Value: "blue"}, `"blue" is chosen`},
		{&Reply{}, "no value is chosen"},
	} {
		if got := fmt.Sprintf("%+v", test.m); got != test.want { // as in traces
			t.Errorf("%T: got %q, want %q", test.m, got, test.want)
		}
	}
}

func TestBallotsAreOrderedByRoundAndProposer(t *testing.T) {
	order := []Ballot{{}, {1, 1}, {1, 2}, {2, 1}, {2, 9}, {10, 1}}
	for i, a := range order {
		for j, b := range order {
			expect(t, fmt.Sprintf("%v < %v", a, b), a.compare(b) < 0, i < j)
			expect(t, fmt.Sprintf("%v == %v", a, b), a.compare(b) == 0, i == j)
		}
	}
}
