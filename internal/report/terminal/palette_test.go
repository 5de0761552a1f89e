package terminal

import (
	"fmt"
	"strings"
	"testing"
)

func TestOnlyThePaletteControlsTheTerminal(t *testing.T) {
	paint := colorPalette()
	var screen strings.Builder
	fmt.Fprintf(paint.Writer(&screen), "%s: %s", paint.Bold.Sprint("key\x1b[2J"), "\x1b[1m")
	const want = "\x1b[1m" + `key\x1b[2J` + "\x1b[22m: " + `\x1b[1m`
	if got := screen.String(); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
