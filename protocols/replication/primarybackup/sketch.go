package primarybackup

import (
	"fmt"

	"seedbed.example/internal/base/sketch"
)

// sketch describes the replica for the picture of the cluster.
func (n *Replica) sketch(s *sketch.Sketch) {
	s.Role(fmt.Sprint(n.role))
	sketch.ReplicatedLog(s, "view", n.log.Base().Index, n.log.LastIndex(), n.commit, n.log.Term)
	s.Text("view %d, commit %d", n.view.Number, n.commit)
}
