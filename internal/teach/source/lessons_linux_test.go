//go:build long || slow

package source_test

import (
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"seedbed.example/internal/teach/source"
)

func TestTwoCommandsAtOnceMakeOneModule(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "lessons")
	var made atomic.Int32
	var commands sync.WaitGroup
	for range 2 {
		commands.Go(func() {
			if _, err := source.ForLessons(t.Context(), dir, func(source.Source) { made.Add(1) }); err != nil {
				t.Error(err)
			}
		})
	}
	commands.Wait()
	if made.Load() != 1 {
		t.Errorf("the module was made %d times", made.Load())
	}
}
