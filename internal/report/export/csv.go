package export

import (
	"bufio"
	"fmt"
	"io"
	"regexp"
	"strings"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// writeCSV writes every event of a run, a record for each.
func writeCSV(out io.Writer, r *runner.Result) error {
	b := bufio.NewWriter(out) // Flush returns the first error
	b.WriteString("id,cause,seconds,node,event,peer,name,detail,effect\n")
	name := func(id sim.NodeID) string {
		if id == 0 {
			return ""
		}
		return r.World.Name(id.Node())
	}
	for _, e := range r.World.Trace().Events {
		fmt.Fprintf(b, "%d,%d,%d.%09d", e.ID, e.Cause, e.At/1e9, e.At%1e9)
		for _, text := range []string{name(e.Node), string(e.Kind), name(e.Peer), e.Name, e.Detail, e.Effect} {
			b.WriteString("," + csvField(text))
		}
		b.WriteByte('\n')
	}
	return b.Flush()
}

var (
	// formula matches what a spreadsheet may evaluate, also after it has trimmed spaces or narrowed full-width signs.
	// It matches an apostrophe too, so that a reader can always remove the first one.
	formula = regexp.MustCompile(`^(?:'|[\s\pZ]*[-+=@－＋＝＠])`)
	// A negative number is harmless, and is of more use as a number.
	negativeNumber = regexp.MustCompile(`^-\d+(?:\.\d+)?$`)
)

// csvField returns a field that spreadsheets don't evaluate. Unlike package csv, it also quotes semicolons and tabs, at
// which some of them begin another cell.
func csvField(text string) string {
	text = printable(text)
	if formula.MatchString(text) && !negativeNumber.MatchString(text) {
		text = "'" + text
	}
	if strings.ContainsAny(text, "\",;\t\n") || text != strings.TrimSpace(text) {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}
