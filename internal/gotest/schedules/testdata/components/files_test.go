package components

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
)

func TestFiles(t *testing.T) {
	dir := t.TempDir()
	observe(t, "goroutines that write and read files", func(add func(...any)) {
		var done sync.WaitGroup
		for i := range 8 {
			done.Go(func() {
				for j := range 5 {
					path := filepath.Join(dir, fmt.Sprint(j))
					add(i, os.WriteFile(path, make([]byte, 10_000*(i+1)), 0o666))
					text, err := os.ReadFile(path)
					add(i, len(text), err)
				}
			})
		}
		done.Wait()
	})
}
