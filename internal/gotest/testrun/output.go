package testrun

import (
	"bytes"
	"io"
	"strings"
	"sync"

	"seedbed.example/internal/base/progress"
)

// A VerdictWriter passes on the output of go test. It corrects the "ok" of a package whose verdict is
// unknown, or that has an error.
type VerdictWriter struct {
	out     io.Writer
	session *Session
	held    []byte // the beginning of a line that may have to be corrected
	inLine  bool   // the beginning of the line has been passed on

	mu     sync.Mutex
	screen progress.Screen // nil unless progress is shown
	shown  map[string]bool // what the user has seen: announcements, and reports by the directories of their schedules
}

// Writer returns a writer for the output of go test in this session.
func (s *Session) Writer(out io.Writer) *VerdictWriter {
	return &VerdictWriter{out: out, session: s, shown: make(map[string]bool)}
}

const okLine = "ok  \t"

func (w *VerdictWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.screen != nil {
		w.screen.Clear()
	}
	for piece := range bytes.Lines(p) {
		w.noteReport(piece)
		w.held = append(w.held, piece...)
		whole := piece[len(piece)-1] == '\n'
		n := min(len(w.held), len(okLine))
		if !w.inLine && string(w.held[:n]) == okLine[:n] {
			if !whole {
				break
			}
			w.held = []byte(w.correct(string(w.held)))
		}
		w.inLine = !whole
		if err := w.Flush(); err != nil {
			return 0, err
		}
	}
	return len(p), nil
}

// Flush writes the beginning of a line that was held back.
func (w *VerdictWriter) Flush() error {
	_, err := w.out.Write(w.held)
	w.held = w.held[:0]
	return err
}

func (w *VerdictWriter) correct(line string) string {
	words := map[int]string{Unknown: "unknown", Error: "error"}
	results, _ := w.session.Results() // the command reports the error at its end
	for _, r := range results {
		if words[r.Code] != "" && strings.HasPrefix(line, okLine+r.Package+"\t") {
			return words[r.Code] + "\t" + strings.TrimPrefix(line, okLine)
		}
	}
	return line
}
