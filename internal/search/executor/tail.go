package executor

import (
	"fmt"

	"seedbed.example/internal/base/prose"
)

// tailBytes is enough for the stacks that a process prints when it crashes.
const tailBytes = 1 << 20

// A tail keeps the end of what is written to it. A worker process may log in each of millions of runs, and only its last
// words say why it has ended.
type tail struct {
	kept    []byte
	dropped int64
}

// Write implements [io.Writer].
func (t *tail) Write(p []byte) (int, error) {
	t.kept = append(t.kept, p...)
	excess := max(len(t.kept)-tailBytes, 0)
	t.kept = t.kept[excess:] // the next append that needs room frees the rest
	t.dropped += int64(excess)
	return len(p), nil
}

func (t *tail) String() string {
	if t.dropped == 0 {
		return string(t.kept)
	}
	return fmt.Sprintf("(%s left out)\n%s", prose.LargeCount(t.dropped, "earlier byte"), t.kept)
}
