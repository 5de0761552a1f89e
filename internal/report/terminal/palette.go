package terminal

import (
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/fatih/color"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
)

// A Palette is the styles of output. It has no effect if the output is not a
// terminal or NO_COLOR is set (no-color.org).
type Palette struct {
	Bold, Faint, Good, Bad, Doubtful Style

	// marker stands for the character ESC in styled text, until a [textWriter] puts that in. It is random, so that no
	// text of a user can have it.
	marker string
}

// A Style is what precedes and follows a text.
type Style struct{ begin, end string }

// Sprint is like [fmt.Sprint]. The result must go to a [Palette.Writer].
func (s Style) Sprint(a ...any) string { return s.begin + fmt.Sprint(a...) + s.end }

// NewPalette returns the palette for an output.
func NewPalette(out io.Writer) Palette {
	if Is(out) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb" {
		return colorPalette()
	}
	return Palette{}
}

func colorPalette() Palette {
	marker := rand.Text()
	newStyle := func(attributes ...color.Attribute) Style {
		c := color.New(attributes...)
		c.EnableColor()
		sample := strings.ReplaceAll(c.Sprint("|"), "\x1b", marker)
		begin, end, _ := strings.Cut(sample, "|")
		return Style{begin, end}
	}
	return Palette{
		Bold:     newStyle(color.Bold),
		Faint:    newStyle(color.Faint),
		Good:     newStyle(color.FgGreen, color.Bold),
		Bad:      newStyle(color.FgRed, color.Bold),
		Doubtful: newStyle(color.FgYellow, color.Bold),
		marker:   marker,
	}
}

// Verdict returns a verdict in its color.
func (p Palette) Verdict(v checkers.Verdict) string {
	switch v {
	case checkers.Holds:
		return p.Good.Sprint(v)
	case checkers.Violated:
		return p.Bad.Sprint(v)
	default:
		return p.Doubtful.Sprint(v)
	}
}

// Writer returns a writer to out that lets only the styles of the palette control the terminal, and shows all other
// control characters as text. So no command has to know which of its words come from a user. Each write must have whole
// characters and styles.
func (p Palette) Writer(out io.Writer) io.Writer { return textWriter{out, p} }

type textWriter struct {
	out   io.Writer
	paint Palette
}

func (w textWriter) Write(p []byte) (int, error) {
	pieces := []string{string(p)}
	if w.paint.marker != "" { // a marker after a secret would be removed with it
		pieces = strings.Split(string(p), w.paint.marker)
	}
	for i := range pieces {
		pieces[i] = prose.ForTerminal(pieces[i])
	}
	text := strings.Join(pieces, "\x1b")
	if _, err := io.WriteString(w.out, text); err != nil {
		return 0, err
	}
	return len(p), nil
}
