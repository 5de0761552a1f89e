package engine

// Footprint returns the sizes of the engine's data structures, none of which may grow with the length of a run.
func Footprint(w *World) map[string]int {
	sizes := map[string]int{
		"events queued": cap(w.queue.heap) + cap(w.agenda.heap), "messages in flight": cap(w.inFlight.values),
		"timers": cap(w.timers.values), "actions": cap(w.actions.values), "kinds": len(w.kinds.table),
	}
	for _, a := range w.actors[1:] {
		sizes["inboxes"] += len(a.inbox.values)
		sizes["planned crashes"] += cap(a.planned)
		sizes["streams"] += len(a.streams)
		if a.Process != nil {
			sizes["mailboxes"] += len(a.Process.mailbox.values)
		}
	}
	return sizes
}
