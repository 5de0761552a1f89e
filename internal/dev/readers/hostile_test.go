package readers

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"

	"pgregory.net/rapid"

	"seedbed.example/internal/report/export"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// fragments mean something in at least one of the formats.
var fragments = []string{
	"", " ", "    ", "a", "7", `"`, `'`, `\`, `\n`, `\"`, `\xff`, "\n", "\n\n", "\r", "\r\n", "\t", "\x00", "\a",
	"\x1b[31m", "\x7f", "\u0085", "\u00a0", "\u200b", "\u2028", "\ufeff", "\ufffd", "\xff", "\xc3", "\xed\xa0\x80", "é",
	"😀", "\U000e0001", ",", ";", "=1+1", "+1+1", "-1+1", "-5", "@SUM(1)", "＝1+1", ";=1+1", "\t=1+1", "<b>", "</td>",
	"<script>alert(1)</script>", "<!--", "&amp;", "&#60;", "|", `\|`, "`", "```", "*a*", "**", "_a_", "~~a~~", "$a$",
	"[a](b)", "![a](b)", "[ ] ", "[^1]", "[a]: b", "# ", " #", "> ", "- ", "+ ", "1. ", "1)", "---", "===",
	"https://example.com/a_b", "www.example.com", "a@example.com", "mailto:a@example.com", "{", "}", `a {"a":1}`,
	"3@2", "a@1_b.com", "[1 2]", "nil", ":ok", "%s", "__proto__", "constructor", "hasOwnProperty", "a b", "a-b",
}

// long exceeds the buffers of most readers of lines.
var long = strings.Repeat("long ", 14_000)

var hostile = rapid.Custom(func(t *rapid.T) string {
	fragment := rapid.SampledFrom(fragments)
	part := rapid.OneOf(fragment, fragment, fragment, rapid.StringN(0, 3, -1),
		rapid.Map(rapid.SliceOfN(rapid.Byte(), 1, 3), func(b []byte) string { return string(b) }))
	return strings.Join(rapid.SliceOfN(part, 0, 4).Draw(t, "parts"), "")
})

// A reporter is a [testing.T] or a [rapid.T].
type reporter interface {
	Helper()
	Fatalf(format string, args ...any)
	Context() context.Context
}

// forHostileTexts checks a property for each fragment, for a long text, and for random pairs of texts.
func forHostileTexts(t *testing.T, property func(t reporter, a, b string)) {
	for i, text := range fragments {
		property(t, text, fragments[(i+1)%len(fragments)])
	}
	property(t, long, "")
	rapid.Check(t, func(t *rapid.T) { property(t, hostile.Draw(t, "a"), hostile.Draw(t, "b")) })
}

// shown is what the reference promises a reader: the text, with Go's escape sequences for bytes that are not UTF-8, and
// for control characters unless the format keeps them.
func shown(text string, keeps func(rune) bool) string {
	var b strings.Builder
	for i, r := range text {
		_, size := utf8.DecodeRuneInString(text[i:])
		control := unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp)
		if r == utf8.RuneError && size == 1 || control && !keeps(r) {
			b.WriteString(strings.Trim(fmt.Sprintf("%+q", text[i:i+size]), `"`))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

func all(rune) bool               { return true }
func none(rune) bool              { return false }
func tabsAndNewlines(r rune) bool { return r == '\t' || r == '\n' }

// named is shown for a format that needs a name.
func named(text string) string {
	if text == "" {
		return "(unnamed)"
	}
	return shown(text, all)
}

// A message is its own kind and description.
type message string

func (m message) MessageKind() string { return string(m) }
func (m message) String() string      { return string(m) }

// Nodes of hostileRun.
const server, client sim.NodeID = 1, 2

// hostileRun records a run in which a names the server and b the client. Text a is also an operation, a note and a
// role, and b a request and a fault. The first operation is answered; the second finds the server crashed.
func hostileRun(t reporter, a, b string) *runner.Result {
	t.Helper()
	return run(t, func(w *sim.World) {
		w.Serve(a, func(p *sim.Process) {
			p.Role("%s", a)
			for {
				if from, m, err := p.Receive(time.Hour); err == nil {
					p.Log("%s", a)
					p.Send(from, m)
				}
			}
		})
		w.Go(b, func(p *sim.Process) {
			for range 2 {
				op := p.Invoke(message(a))
				if answer, err := p.Call(server, message(b), time.Second); err == nil {
					op.OK(answer)
				} else {
					op.Unknown()
				}
				p.Sleep(time.Second)
			}
		})
		w.At(500*time.Millisecond, func() {
			w.NoteFault("own", b)
			w.Crash(server)
		})
	})
}

// run records a world without faults.
func run(t reporter, build func(w *sim.World)) *runner.Result {
	t.Helper()
	r, err := runner.New("hostile", func(w *sim.World) runner.Setup {
		build(w)
		return runner.Setup{}
	}).Run(t.Context(), runner.Config{Record: true, Plan: faults.Plan{}})
	if err != nil {
		t.Fatalf("%v", err)
	}
	return r
}

// exported returns the file with this name.
func exported(t reporter, name string, r *runner.Result) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := export.WriteTrace(&file, name, r); err != nil {
		t.Fatalf("%v", err)
	}
	if !utf8.Valid(file.Bytes()) {
		t.Fatalf("%s is not UTF-8: %q", name, &file)
	}
	return file.Bytes()
}
