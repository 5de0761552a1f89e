package course

import (
	"io"
	"slices"
	"testing"
)

func TestWatcherNamesEachWorldOnceHoweverTheOutputIsSplit(t *testing.T) {
	const output = "=== RUN   TestWorlds\n=== RUN   TestWorlds/no_fault\nprinted=== RUN   TestWorlds/lost_messages\nrest"
	for split := range output {
		var begun []string
		w := &worldWatcher{begins: func(world string) { begun = append(begun, world) }}
		_, _ = io.WriteString(w, output[:split]) // it never fails
		_, _ = io.WriteString(w, output[split:])
		if !slices.Equal(begun, []string{"no fault", "lost messages"}) || string(w.output) != output {
			t.Fatalf("split at %d: got the worlds %q and the output %q", split, begun, w.output)
		}
	}
}
