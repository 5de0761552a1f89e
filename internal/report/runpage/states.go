package runpage

import (
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/steps"
)

// states writes the state of a node after a step. A reader picks any step, so no text relies on another one.
type states struct {
	varying map[string]bool          // the paths in which some step changes something
	texts   map[*sketch.Value]string // most parts are the same in many states
	printer *sketch.Printer
}

func newStates(all []*steps.Step) *states {
	st := &states{varying: make(map[string]bool), texts: make(map[*sketch.Value]string), printer: sketch.NewPrinter()}
	for _, s := range all {
		if s.Drawn || s.Previous == nil || s.After == nil {
			continue
		}
		for _, c := range sketch.Diff(s.Previous, s.After) {
			for _, prefix := range sketch.Prefixes(c.Path) {
				st.varying[prefix] = st.varying[prefix] || !c.IsStatistic()
			}
			st.printer.Path(c.Collection())
		}
	}
	st.printer.Begin(false)
	return st
}

// after returns the fields of the node of a step. Of a long struct it has those that change at some time, and counts the rest,
// which the page shows once, at the start.
func (st *states) after(s *steps.Step) (fields []explain.Field) {
	constant := 0
	for _, part := range sketch.Parts(s.After) {
		if s.After.Field(part.Name) == nil && !st.varying[part.Name] {
			constant++
			continue
		}
		if st.texts[part.Value] == "" {
			st.texts[part.Value] = part.Value.String()
		}
		fields = append(fields, explain.Field{Name: st.printer.Path(part.Name), Value: st.texts[part.Value]})
	}
	if constant > 0 {
		fields = append(fields, explain.Field{Name: "…", Value: prose.Count(constant, "field") + " as at the start"})
	}
	return fields
}
