package shadow

import (
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/sim"
)

// WantNodesOfVersions is called while a world is built, so that [Nodes.NodesOfVersions] has an answer.
func (w *Nodes) WantNodesOfVersions() { w.wantsVersions = true }

// NodesOfVersions returns a node of each version of a server, which shows the types that its node can have. None of them is ever
// started. It reports false if they are not known.
func (w *Nodes) NodesOfVersions(server sim.NodeID) ([]engine.Node, bool) {
	nodes, ok := w.versionNodes[server]
	return nodes, ok
}

// wantedVersions returns the servers for which the twin has to make those nodes.
func (w *Nodes) wantedVersions() []sim.NodeID {
	if !w.wantsVersions {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(w.Servers()), func(id sim.NodeID) bool { return !versions.OfNode(w.World, id) })
}

// makeVersionNodes calls the functions of the twin before the run begins. If they change variables outside of the function that
// builds the world, the real starts come later.
func (w *Nodes) makeVersionNodes() {
	w.versionNodes = make(map[sim.NodeID][]engine.Node)
	for _, id := range w.wantedVersions() {
		if !slices.Contains(w.twin.Servers(), id) || !versions.OfNode(w.twin, id) {
			continue
		}
		w.twin.CatchPanic("making a node", func() {
			var nodes []engine.Node
			for version := range versions.Count(w.twin, id) {
				nodes = append(nodes, versions.NewNode(w.twin, id, version))
			}
			w.versionNodes[id] = nodes
		})
		w.twin.ForgetViolations() // the real start reports a panic
	}
}
