package runpage

import (
	"fmt"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/sketch"
)

// A picture has what the picture of the cluster needs beyond the events. Most changes of a server leave most parts of
// its sketch as they are, so each part is stored once.
type picture struct {
	Parts  []sketch.Part `json:"parts"`
	Frames [][]int64     `json:"frames"` // event, node, and indexes of parts other than those of the legend
	Cuts   []sketch.Cut  `json:"cuts"`
}

func newPicture(w *engine.World) picture {
	recording := record.Of(w).Sketches
	p := picture{Parts: []sketch.Part{}, Frames: [][]int64{}, Cuts: append([]sketch.Cut{}, recording.Cuts...)}
	indexes := make(map[string]int)
	for _, f := range recording.Frames() {
		frame := []int64{int64(f.Event), int64(f.Node)}
		for _, part := range f.Parts {
			key := fmt.Sprintf("%#v", part)
			i, known := indexes[key]
			if !known {
				i, indexes[key] = len(p.Parts), len(p.Parts)
				p.Parts = append(p.Parts, part)
			}
			if part.Kind != "legend" && part.Kind != "notation" {
				frame = append(frame, int64(i))
			}
		}
		p.Frames = append(p.Frames, frame)
	}
	return p
}
