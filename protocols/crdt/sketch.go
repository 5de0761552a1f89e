package crdt

import "seedbed.example/internal/plugin/record/sketch"

// sketch shows the replica's value of each object of the document.
func (r *Replica) sketch(s *sketch.Sketch) {
	s.Role("replica")
	for _, object := range objects {
		text, _ := r.state.Document.describeObject(object, r.rules)
		s.Short(object, "%s", text)
	}
	s.Notation("update 4.2 is the second one of the client at address 4")
}
