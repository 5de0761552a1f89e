package mistake

// A Mistake describes a documented mistake in a protocol.
type Mistake struct {
	ID      string    `json:"id"`              // such as "raft.staleLeaderRead"
	Summary string    `json:"summary"`         // the mistake and its consequence
	Source  string    `json:"source"`          // where it is documented
	FoundBy []string  `json:"foundBy"`         // IDs of the checkers that detect it
	Needs   []Setting `json:"needs,omitempty"` // parameters with which it causes violations more often, or at all
}

// A Setting is a value of a scenario's parameter.
type Setting struct {
	Parameter string `json:"parameter"`
	Value     string `json:"value"`
}

// A Bug is a [Mistake], with the function that plants it in the rules. Its other fields are those of a Mistake.
type Bug[Rules any] struct {
	ID, Summary, Source string
	FoundBy             []string
	Needs               []Setting
	Plant               func(*Rules) // replaces one rule
}

// A List contains the mistakes of one protocol.
type List[Rules any] []Bug[Rules]

// Plant plants the mistake with this ID in rules. It returns false, and leaves the
// rules unchanged, if there is no such mistake.
func (l List[Rules]) Plant(id string, rules *Rules) bool {
	for _, m := range l {
		if m.ID == id {
			m.Plant(rules)
			return true
		}
	}
	return false
}

// Mistakes returns the descriptions of the mistakes.
func (l List[Rules]) Mistakes() []Mistake {
	all := make([]Mistake, len(l))
	for i, m := range l {
		all[i] = Mistake{m.ID, m.Summary, m.Source, m.FoundBy, m.Needs}
	}
	return all
}
