package quorum

import (
	"fmt"
	"maps"
	"slices"

	"seedbed.example/internal/base/sketch"
)

// sketch describes the replica for the picture of the cluster.
func (r *Replica) sketch(s *sketch.Sketch) {
	const most = 3
	keys := slices.Sorted(maps.Keys(r.data.versions))
	for _, key := range keys[:min(len(keys), most)] {
		v := r.data.versions[key]
		s.Row(key, sketch.Cell{Text: v.Value, Color: v.Number, Title: fmt.Sprint("timestamp ", v.Timestamp)})
	}
	if len(keys) == 0 {
		s.Text("no values")
	} else if len(keys) > most {
		s.Text("%d keys in all", len(keys))
	}
	s.Legend(sketch.Cell{Text: "v", Color: 1}, "value, colored by its timestamp")
}
