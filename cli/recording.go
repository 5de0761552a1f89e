package cli

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/dustin/go-humanize"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/textfile"
	"seedbed.example/internal/histories/historycheck"
	"seedbed.example/internal/histories/historyfile"
)

// readingStopped says why a history was not read or checked to its end.
type readingStopped struct{ reason string }

func (s readingStopped) Error() string { return s.reason }

// readRecording reads a history from a file, a directory of Jepsen's store, or standard input. If ctx
// ends or a budget other than 0 is used up, the error is a [readingStopped].
func (a *app) readRecording(ctx context.Context, path, input, model string, budget time.Duration,
) (*historyfile.Recording, error) {
	format := historyfile.Format(input)
	if input != "" {
		known := each(historyfile.Formats(), func(f historyfile.Format) string { return string(f) })
		if err := oneOf("input format", input, known); err != nil {
			return nil, err
		}
	}
	path, err := historyIn(path)
	if err != nil {
		return nil, err
	}
	reading, stop := context.WithCancel(ctx)
	defer stop()
	if budget > 0 {
		reading, stop = context.WithTimeout(reading, budget)
		defer stop()
	}
	source := &countingReader{ctx: reading}
	hide := a.newDisplay().Follow(func() progress.Status {
		return progress.Textf("reading %s: %s", textfile.Name(path), source.size())
	})
	recording, err := interruptible(reading, func() (*historyfile.Recording, error) { return decodeFile(source, path, format, model) })
	hide()
	if err != nil {
		if reading.Err() == nil {
			return nil, err
		}
		why := "out of time"
		if ctx.Err() != nil {
			why = "interrupted"
		}
		return nil, readingStopped{fmt.Sprintf("%s after reading %s of the history", why, source.size())}
	}
	recording.Model = historycheck.ModelOf(recording, path)
	for _, note := range recording.Notes {
		fmt.Fprintf(a.err, "%s: %s\n", textfile.Name(path), note)
	}
	return recording, nil
}

// A countingReader counts the bytes that it reads, and stops when its context ends.
type countingReader struct {
	ctx  context.Context
	text io.Reader
	read atomic.Uint64
}

func (c *countingReader) Read(p []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := c.text.Read(p)
	c.read.Add(uint64(n))
	return n, err
}

func (c *countingReader) size() string { return humanize.Bytes(c.read.Load()) }

// decodeFile reads a file through source. It detects the format if that is "".
func decodeFile(source *countingReader, path string, format historyfile.Format, model string) (*historyfile.Recording, error) {
	file, err := textfile.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	source.text = file
	const enough = 64 * historyfile.DetectionLength // a build tool may print much before Jepsen's first line
	var beginning []byte
	if format == "" {
		if beginning, err = io.ReadAll(io.LimitReader(source, enough)); err == nil {
			format, err = historyfile.Detect(beginning)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", textfile.Name(path), err)
		}
	}
	recording, err := historyfile.DecodeAs(io.MultiReader(bytes.NewReader(beginning), source), format, model)
	if err != nil {
		return nil, fmt.Errorf("%s, read as %s: %w", textfile.Name(path), format, err)
	}
	return recording, nil
}

// historyFiles are the names of the history in the directory of a test, the most complete first.
var historyFiles = []string{"history.edn", "history.edn.gz", "history.json", "history.txt", "history.txt.gz"}

// historyIn returns the history in a directory of Jepsen's store: that of a test, or one above it
// with a link "latest". It returns other paths as they are, except for a test.jepsen.
func historyIn(path string) (string, error) {
	exists := func(name string) bool {
		_, err := os.Stat(filepath.Join(path, name))
		return err == nil
	}
	switch {
	case filepath.Base(path) == "test.jepsen" && exists(""):
		path = filepath.Dir(path)
	case path == textfile.Stdin || !isDirectory(path):
		return path, nil
	}
	for _, directory := range []string{"", "latest"} {
		for _, name := range historyFiles {
			if name = filepath.Join(directory, name); exists(name) {
				return filepath.Join(path, name), nil
			}
		}
		if exists(filepath.Join(directory, "test.jepsen")) {
			path = filepath.Join(path, directory)
			return "", fmt.Errorf("%s has no history.edn, and its test.jepsen is a binary file that only Jepsen reads. "+
				"To write history.edn, start lein repl in the project of the test, and evaluate\n\n"+
				"    (require 'jepsen.store) (jepsen.store/write-history! (jepsen.store/test %q))\n\n"+
				"If the test was stopped early and has logged its operations, you can check its jepsen.log instead",
				path, path)
		}
	}
	return "", fmt.Errorf("%s is a directory without a history: want one with %s, or with a link latest to such a one",
		path, strings.Join(historyFiles, ", "))
}

func isDirectory(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
