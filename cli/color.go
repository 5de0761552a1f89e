package cli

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

// palette is the styles of output. It has no effect if the output is not a
// terminal or NO_COLOR is set (no-color.org).
type palette struct {
	bold, faint, good, bad, doubtful style

	// marker stands for the character ESC in styled text, until a [textWriter] puts that in. It is random, so that no
	// text of a user can have it.
	marker string
}

// A style is what precedes and follows a text.
type style struct{ begin, end string }

// Sprint is like [fmt.Sprint]. The result must go to a [textWriter].
func (s style) Sprint(a ...any) string { return s.begin + fmt.Sprint(a...) + s.end }

func newPalette(out io.Writer) palette {
	if isTerminal(out) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb" {
		return colorPalette()
	}
	return palette{}
}

func colorPalette() palette {
	marker := rand.Text()
	newStyle := func(attributes ...color.Attribute) style {
		c := color.New(attributes...)
		c.EnableColor()
		sample := strings.ReplaceAll(c.Sprint("|"), "\x1b", marker)
		begin, end, _ := strings.Cut(sample, "|")
		return style{begin, end}
	}
	return palette{
		bold:     newStyle(color.Bold),
		faint:    newStyle(color.Faint),
		good:     newStyle(color.FgGreen, color.Bold),
		bad:      newStyle(color.FgRed, color.Bold),
		doubtful: newStyle(color.FgYellow, color.Bold),
		marker:   marker,
	}
}

// verdict returns a verdict in its color.
func (p palette) verdict(v checkers.Verdict) string {
	switch v {
	case checkers.Holds:
		return p.good.Sprint(v)
	case checkers.Violated:
		return p.bad.Sprint(v)
	default:
		return p.doubtful.Sprint(v)
	}
}

// A textWriter lets only the styles of a palette control the terminal, and shows all other control characters as text.
// So no command has to know which of its words come from a user. Each write must have whole characters and styles.
type textWriter struct {
	out   io.Writer
	paint palette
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
