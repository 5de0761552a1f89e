package sim

// Freeze stops machines together with their kernels, as a hypervisor can, until thaw is called. Their timers then fire
// late and only once, so any time passes in a few events. It is no fault, and a run that fails after it proves nothing.
// Nodes that are no machines go on.
func (w friendWorld) Freeze(ids []NodeID) (thaw func()) {
	var frozen []*actor
	for _, id := range ids {
		a := w.actor(id)
		if a.program != nil && a.state == up && !a.paused {
			a.paused = true
			frozen = append(frozen, a)
		}
	}
	return func() {
		for _, a := range frozen {
			if a.paused { // otherwise it has crashed or was resumed meanwhile
				a.paused = false
				a.wakeLater()
			}
		}
	}
}
