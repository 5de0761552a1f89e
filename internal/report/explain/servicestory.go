package explain

// isService reports whether a run is told by the requests of its clients, and not by the handlers of its nodes.
func isService(r *run) bool { return r.result.World.HasMachines() }

// serviceStory tells a run with machines, programs or databases.
func serviceStory(r *run, neighbors []Neighbor) *Explanation {
	x := newExplainer(r.result)
	x.compare(neighbors)
	x.explainLastWords()
	x.addCrashes()
	x.addDiskErrors()
	x.addRoles()
	x.addOverload()
	x.addViolation()
	x.addSteps()
	x.addRequests()
	x.addTransactions()
	x.addNotes()
	x.chosen()
	cut := x.cut()
	return &Explanation{Lines: x.chosen(), Cut: cut}
}
