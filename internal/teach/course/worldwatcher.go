package course

import (
	"bytes"
	"strings"
)

// A worldWatcher keeps the output of the worlds, and tells when the next one begins.
type worldWatcher struct {
	begins func(world string)
	output []byte
	read   int // the lines before this index have been looked at
}

func (w *worldWatcher) Write(p []byte) (int, error) {
	w.output = append(w.output, p...)
	last := bytes.LastIndexByte(p, '\n')
	if last < 0 {
		return len(p), nil
	}
	end := len(w.output) - len(p) + last + 1
	for _, found := range worldBegins.FindAllSubmatch(w.output[w.read:end], -1) {
		w.begins(worldName(string(found[1])))
	}
	w.read = end
	return len(p), nil
}

// worldName returns the name of a world, given that of its subtest.
func worldName(subtest string) string { return strings.ReplaceAll(subtest, "_", " ") }
