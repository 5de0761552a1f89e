package explain

// addFrame adds to a story the settings and the faults of its run, and what the neighbors have shown about them.
func addFrame(e *Explanation, r *run, neighbors []Neighbor) {
	x := newExplainer(r.result)
	x.compare(neighbors)
	x.addSettings()
	x.addFaults()
	x.addEffects()
	e.Lines = merge(e.Lines, x.chosen())
	e.Omitted, e.Contrasts, e.assumption = x.omitted, x.contrasts, x.longDelay()
}
