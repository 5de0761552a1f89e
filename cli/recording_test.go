package cli

import (
	"context"
	"errors"
	"io"
	"os"
	"strings"
	"testing"
)

func TestCtrlCStopsReadingWhileStandardInputIsSilent(t *testing.T) {
	silent, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer func(stdin *os.File) {
		os.Stdin = stdin
		writer.Close()
		silent.Close()
	}(os.Stdin)
	os.Stdin = silent
	ctx, interrupt := context.WithCancel(t.Context())
	go func() {
		// This is more than a pipe holds, so the reading has begun when the write returns.
		writer.WriteString(strings.Repeat("\n", 200_000))
		interrupt()
	}()
	_, err = (&app{err: io.Discard}).readRecording(ctx, "-", "", "", 0)
	if stopped := (readingStopped{}); !errors.As(err, &stopped) || !strings.HasPrefix(stopped.reason, "interrupted") {
		t.Errorf("got error %v, want that the reading was interrupted", err)
	}
}
