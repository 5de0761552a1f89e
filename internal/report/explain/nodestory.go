package explain

// nodeStory tells a run by the handlers of its nodes.
func nodeStory(r *run) *Explanation { return serviceStory(r, nil) }
