package log

import (
	"fmt"
	"strings"

	"seedbed.example/sim"
)

// Messages between servers. Term is that of the sender.
type (
	// ask asks for a vote. The sender's log has so many entries, the last of them of LastTerm.
	ask struct{ Term, Entries, LastTerm int }

	vote struct{ Term int }

	// entries has the part of the leader's log that comes after so many entries, the last of them of AfterTerm. It can be empty.
	entries struct {
		Term, After, AfterTerm int
		New                    Log
		Committed              int // how many of all entries are committed
	}

	// stored says that the sender has so many entries of the leader's log.
	stored struct{ Term, Entries int }

	// missing says that the first so many entries of the sender's log are not those of the leader's.
	missing struct{ Term, Entries int }
)

// Messages between clients and servers.
type (
	add     struct{ Value string }
	added   struct{}
	refused struct{} // by a server that does not lead
)

func (m ask) String() string {
	if m.Entries == 0 {
		return fmt.Sprintf("vote for me in term %d: I have no entries", m.Term)
	}
	return fmt.Sprintf("vote for me in term %d: I have %s, the last one of term %d", m.Term, number(m.Entries), m.LastTerm)
}

func (m vote) String() string { return fmt.Sprintf("my vote in term %d", m.Term) }

func (m entries) String() string {
	switch {
	case len(m.New) == 0:
		return fmt.Sprintf("I lead term %d", m.Term)
	case m.After == 0:
		return m.New.String()
	default:
		return fmt.Sprintf("%v, after %s, the last one of term %d", m.New, number(m.After), m.AfterTerm)
	}
}

func (m stored) String() string { return fmt.Sprintf("I have %s of your log", number(m.Entries)) }
func (m missing) String() string {
	return fmt.Sprintf("my log differs from yours before entry %d", m.Entries+1)
}
func (m add) String() string { return "add " + m.Value }

func (l Log) String() string {
	var all []string
	for _, e := range l {
		all = append(all, e.String())
	}
	return strings.Join(all, ", ")
}

// number returns a number of entries in words.
func number(n int) string {
	if n == 1 {
		return "1 entry"
	}
	return fmt.Sprintf("%d entries", n)
}

// termOf returns the term of a message between servers.
func termOf(m sim.Message) int {
	switch m := m.(type) {
	case ask:
		return m.Term
	case vote:
		return m.Term
	case entries:
		return m.Term
	case stored:
		return m.Term
	default:
		return m.(missing).Term
	}
}
