package testrun

import (
	"bytes"
	"io"
	"strings"
	"sync"

	"seedbed.example/internal/search/schedules"
)

// A foreignWriter passes on the output of a test binary. That knows no platforms, so it logs "fixed" also for a
// schedule from another one, and the writer removes the word.
type foreignWriter struct {
	out         io.Writer
	corrections *strings.Replacer

	mu   sync.Mutex
	held []byte // the beginning of a line
}

// correctForeign returns the writer for a package with these schedules, and a function to call after the last write.
func correctForeign(out io.Writer, saved schedules.Saved) (corrected io.Writer, flush func()) {
	var pairs []string
	for _, path := range saved.Paths {
		if schedules.OriginOf(path).Foreign(saved.Platform) {
			pairs = append(pairs, path+": fixed: ", path+": ")
		}
	}
	if pairs == nil {
		return out, func() {}
	}
	w := &foreignWriter{out: out, corrections: strings.NewReplacer(pairs...)}
	return w, func() { out.Write(w.held) }
}

func (w *foreignWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	end := bytes.LastIndexByte(p, '\n') + 1
	if end > 0 {
		lines := string(w.held) + string(p[:end])
		w.held = w.held[:0]
		if _, err := w.corrections.WriteString(w.out, lines); err != nil {
			return 0, err
		}
	}
	w.held = append(w.held, p[end:]...)
	return len(p), nil
}
