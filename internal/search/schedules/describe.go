package schedules

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// A describer describes the choices of a run.
type describer struct {
	frames map[uint64][]Frame
	names  map[uint64]string   // of goroutines
	lines  map[string][]string // of source files
}

// describe sets the text of each choice of a schedule from the events of a run with it.
func (b *Binary) describe(ctx context.Context, s *Schedule, events []event) error {
	var pcs []uint64
	for _, e := range events {
		if e.answer == 0 && len(e.stack) > 0 {
			e.stack[0]++ // the others are return addresses, which follow their instruction
		}
		pcs = append(pcs, e.stack...)
	}
	slices.Sort(pcs)
	frames, err := b.symbols(ctx, slices.Compact(pcs))
	if err != nil {
		return err
	}
	d := describer{frames: frames, names: make(map[uint64]string), lines: make(map[string][]string)}
	d.nameGoroutines(events)
	i := 0
	for _, e := range events {
		if e.answer != 0 {
			s.Choices[i].Text = d.text(e)
			i++
		}
	}
	return nil
}

// nameGoroutines names each goroutine by the place where it was started, and by a number if
// there are several.
func (d *describer) nameGoroutines(events []event) {
	started := make(map[string][]uint64)
	for _, e := range events {
		if e.answer != 0 {
			continue
		}
		creator := e.stack[min(1, len(e.stack)-1):] // a timer has no stack, so its function is the place
		at, ok := d.find(creator, outsideOfSync)
		if ok && !(at.Standard && strings.HasPrefix(at.Function, "testing")) {
			what := "goroutine started at " + at.String()
			started[what] = append(started[what], e.goroutine)
		} else if run, ok := d.find(creator, ofUser); ok && at.Function == "testing.(*T).Run" {
			what := "subtest started at " + run.String()
			started[what] = append(started[what], e.goroutine)
		} else {
			d.names[e.goroutine] = "the test"
		}
	}
	for what, goroutines := range started {
		for i, goroutine := range goroutines {
			d.names[goroutine] = "the " + what
			if len(goroutines) > 1 {
				d.names[goroutine] = fmt.Sprintf("the %s %s", ordinal(i+1), what)
			}
		}
	}
}

func ordinal(n int) string {
	suffix := "th"
	if n/10%10 != 1 {
		switch n % 10 {
		case 1:
			suffix = "st"
		case 2:
			suffix = "nd"
		case 3:
			suffix = "rd"
		}
	}
	return fmt.Sprint(n, suffix)
}

// text says what a choice does.
func (d *describer) text(e event) string {
	place, ok := d.find(e.stack, ofUser)
	_, cleansUp := d.find(e.stack, func(f Frame) bool { return f.Function == "testing.(*common).runCleanup" })
	if !ok && !cleansUp {
		place, ok = d.find(e.stack, outsideOfSync)
	}
	at := "the end of its function"
	if ok {
		at = place.String() + d.source(place)
	}
	goroutine := cmp.Or(d.names[e.goroutine], "a goroutine that was started before the test")
	when := "before this"
	if _, started := d.find(e.stack, func(f Frame) bool { return f.Function == "runtime.newproc" }); started || !ok {
		when = "after this"
	} else if inner, _ := d.find(e.stack, outsideOfSync); inner != place {
		when = "inside this, at " + inner.String()
	}
	switch c := (Choice{kind: e.kind, answer: e.answer}); {
	case c.pause() > 0:
		return fmt.Sprintf("%s\n      %s, %s is delayed for %v", at, when, goroutine, c.pause())
	case e.kind == delay && e.answer == stall:
		return fmt.Sprintf("%s\n      %s, %s waits until all others are blocked", at, when, goroutine)
	case e.kind == delay:
		return fmt.Sprintf("%s\n      %s, %s waits until the others have run", at, when, goroutine)
	case e.kind == wake && len(e.stack) <= 2: // its function, and the runtime's end of it
		return goroutine + " could begin, but waits until the others have run"
	case e.kind == wake:
		return fmt.Sprintf("%s\n      here %s could continue, but waits until the others have run", at, goroutine)
	case e.kind == choose:
		return fmt.Sprintf("%s\n      of the cases that are ready, %s takes the %s", at, goroutine,
			ordinal(int(e.parent)+1))
	case e.kind == last:
		return goroutine + " runs only when no other goroutine can"
	default:
		return fmt.Sprintf("a timer that is due %v after the start fires after others of the same moment",
			time.Duration(e.index))
	}
}

func ofUser(f Frame) bool { return !f.Standard }

func outsideOfSync(f Frame) bool {
	name, _, _ := strings.Cut(strings.ReplaceAll(f.Function, "/", "."), ".")
	inner := slices.Contains([]string{"runtime", "sync", "internal", "syscall"}, name)
	return !(f.Standard && inner) && !strings.Contains(f.Function, ".gowrap")
}

// find returns the innermost frame that fits.
func (d *describer) find(stack []uint64, fits func(Frame) bool) (Frame, bool) {
	for _, pc := range stack {
		if i := slices.IndexFunc(d.frames[pc], fits); i >= 0 {
			return d.frames[pc][i], true
		}
	}
	return Frame{}, false
}

// String returns the file and the line, in the standard library with the package.
func (f Frame) String() string {
	if i := strings.LastIndex(f.File, "/src/"); f.Standard && i >= 0 {
		return fmt.Sprintf("%s:%d", f.File[i+len("/src/"):], f.Line)
	}
	return fmt.Sprintf("%s:%d", filepath.Base(f.File), f.Line)
}

// source returns the line of the source after a colon, "" if it can't be read.
func (d *describer) source(f Frame) string {
	if f.Standard { // the overlay may have moved its lines
		return ""
	}
	if d.lines[f.File] == nil {
		text, _ := os.ReadFile(f.File)
		d.lines[f.File] = strings.Split(string(text), "\n")
	}
	if lines := d.lines[f.File]; f.Line >= 1 && f.Line <= len(lines) && strings.TrimSpace(lines[f.Line-1]) != "" {
		return ": " + strings.TrimSpace(lines[f.Line-1])
	}
	return ""
}
