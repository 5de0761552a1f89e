package schedules

import (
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
		if at, ok := d.place(e.stack[1:]); ok {
			started[at] = append(started[at], e.goroutine)
		}
	}
	for at, goroutines := range started {
		for i, goroutine := range goroutines {
			d.names[goroutine] = "the goroutine started at " + at
			if len(goroutines) > 1 {
				d.names[goroutine] = fmt.Sprintf("the %s goroutine started at %s", ordinal(i+1), at)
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
	at, ok := d.place(e.stack)
	if !ok {
		at = "the standard library"
	} else if line := d.source(e.stack); line != "" {
		at += ": " + line
	}
	goroutine := d.names[e.goroutine]
	if goroutine == "" {
		goroutine = "the test"
	}
	switch e.kind {
	case delay:
		if e.answer > 1 {
			return fmt.Sprintf("%s\n      before this, %s is delayed for %v", at, goroutine, time.Microsecond<<(e.answer-2))
		}
		return fmt.Sprintf("%s\n      before this, %s waits until the others have run", at, goroutine)
	case wake:
		return fmt.Sprintf("%s\n      here %s could continue, but waits until the others have run", at, goroutine)
	case choose:
		return fmt.Sprintf("%s\n      of the cases that are ready, %s takes the %s", at, goroutine, ordinal(int(e.answer)+1))
	case last:
		return goroutine + " runs only when no other goroutine can"
	default:
		return fmt.Sprintf("a timer of %s fires after others of the same moment", goroutine)
	}
}

// user returns the innermost frame outside of the standard library.
func (d *describer) user(stack []uint64) (Frame, bool) {
	for _, pc := range stack {
		for _, f := range d.frames[pc] {
			if !f.Standard {
				return f, true
			}
		}
	}
	return Frame{}, false
}

func (d *describer) place(stack []uint64) (string, bool) {
	f, ok := d.user(stack)
	return fmt.Sprintf("%s:%d", filepath.Base(f.File), f.Line), ok
}

// source returns the line of the source, "" if it can't be read.
func (d *describer) source(stack []uint64) string {
	f, _ := d.user(stack)
	if d.lines[f.File] == nil {
		text, _ := os.ReadFile(f.File)
		d.lines[f.File] = strings.Split(string(text), "\n")
	}
	if lines := d.lines[f.File]; f.Line >= 1 && f.Line <= len(lines) {
		return strings.TrimSpace(lines[f.Line-1])
	}
	return ""
}
