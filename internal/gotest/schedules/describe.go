package schedules

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
)

// A describer describes the choices of a run.
type describer struct {
	frames map[uint64][]Frame
	names  map[uint64]string   // of goroutines
	lines  map[string][]string // of source files

	trimmed TrimmedFiles
}

// describer returns one for a recorded run.
func (b *Binary) describer(ctx context.Context, r *result) (*describer, error) {
	var pcs []uint64
	for _, e := range r.events {
		if e.creates() && len(e.stack) > 0 {
			e.stack[0]++ // the others are return addresses, which follow their instruction
		}
		pcs = append(pcs, e.stack...)
	}
	slices.Sort(pcs)
	frames, err := b.symbols(ctx, slices.Compact(pcs))
	if err != nil {
		return nil, err
	}
	d := &describer{frames: frames, names: make(map[uint64]string), lines: make(map[string][]string), trimmed: b.Trimmed}
	d.nameGoroutines(r.events)
	d.nameTests(r)
	return d, nil
}

// describe sets the text of each choice of a schedule from the events of a run with it.
func (d *describer) describe(s *Schedule, events []event) {
	i := 0
	for _, e := range events {
		if e.answer != 0 {
			s.Choices[i].Text = d.text(e)
			i++
		}
	}
}

// nameTests names the goroutines of subtests, and those of parallel tests that run together.
func (d *describer) nameTests(r *result) {
	for _, note := range r.notes {
		if note[0] != "name" || len(note) < 3 {
			continue
		}
		goroutine, _ := strconv.ParseUint(note[1], 10, 64) // the binary has printed a number
		name := note[2]
		if strings.Contains(name, "/") {
			d.names[goroutine] = "the subtest " + name
		} else if slices.Contains(r.schedule.parallel, name) {
			d.names[goroutine] = name
		}
	}
}

// nameGoroutines names each goroutine by the place where it was started, and by a number if
// there are several.
func (d *describer) nameGoroutines(events []event) {
	started := make(map[string][]uint64)
	causes := make(map[uint64]string) // the user's line that has led to a goroutine
	for _, e := range events {
		if !e.creates() {
			continue
		}
		creator := e.stack[min(1, len(e.stack)-1):] // a timer has no stack, so its function is the place
		at, ok := d.find(creator, outsideOfSync)
		causes[e.goroutine] = causes[e.parent]
		if cause, ok := d.find(creator, ofUser); ok {
			causes[e.goroutine] = cause.String()
		}
		if ok && !(at.Standard && strings.HasPrefix(at.Function, "testing")) {
			what := "goroutine started at " + at.String()
			if at.Standard && causes[e.goroutine] != "" {
				what += " for " + causes[e.goroutine]
			}
			started[what] = append(started[what], e.goroutine)
		} else {
			d.names[e.goroutine] = "the test" // or a subtest: see nameTests
		}
	}
	for what, goroutines := range started {
		for i, goroutine := range goroutines {
			d.names[goroutine] = "the " + what
			if len(goroutines) > 1 {
				d.names[goroutine] = fmt.Sprintf("the %s %s", prose.Ordinal(i+1), what)
			}
		}
	}
}

// earlierGoroutine is the name of one whose creation the run has not recorded.
const earlierGoroutine = "a goroutine that was started before the test"

// text says what a choice does.
func (d *describer) text(e event) string {
	place, ok := d.find(e.stack, ofUser)
	_, cleansUp := d.find(e.stack, func(f Frame) bool { return f.Function == "testing.(*common).runCleanup" })
	call := d.systemCall(e.stack)
	if !ok && (!cleansUp || call != "") {
		place, ok = d.find(e.stack, outsideOfSync)
	}
	at := "the end of its function"
	if ok {
		at = place.String() + d.source(place)
	}
	if ok && cleansUp && call != "" && place.Standard {
		at = "the cleanup of t.TempDir"
	}
	goroutine := cmp.Or(d.names[e.goroutine], earlierGoroutine)
	when := "before this"
	if _, started := d.find(e.stack, func(f Frame) bool { return f.Function == "runtime.newproc" }); started || !ok {
		when = "after this"
	} else if call != "" {
		when = "here, before the system call " + call
	} else if inner, _ := d.find(e.stack, outsideOfSync); inner != place {
		when = "inside this, at " + inner.String()
	}
	switch c := (Choice{kind: e.kind, answer: e.answer}); {
	case c.suspends():
		return fmt.Sprintf("%s\n      %s, %s is suspended with the whole process for %v%s", at, when, goroutine, c.pause(),
			lateTogether(e))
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
		return at + whichCase(goroutine)
	case e.kind == split:
		return fmt.Sprintf("%s\n      here %s reads only a part of what was sent, as TCP allows", at, goroutine)
	case e.kind == pool || e.kind == port:
		return fmt.Sprintf("%s\n      here %s%s", at, handedOut(e), d.callers(e.stack, place))
	case e.kind == last:
		return goroutine + " runs only when no other goroutine can"
	default:
		return fmt.Sprintf("a timer that is due %v after the start fires after others of the same moment",
			time.Duration(e.index))
	}
}

// lateTogether says what a suspension does to the goroutines, if it makes several late.
func lateTogether(e event) string {
	if e.late() < 2 {
		return ""
	}
	return fmt.Sprintf(",\n      so %s are late together", prose.LargeCount(e.late(), "goroutine"))
}

// handedOut says what a pool or the kernel does because of a choice.
func handedOut(e event) string {
	switch {
	case e.kind == pool && e.answer == 1:
		return "the sync.Pool has dropped its items, as it may at any time"
	case e.kind == pool:
		return "the sync.Pool returns another item than the one that was put last"
	case e.answer == 1:
		return "the socket gets a lower port than the earlier ones, as Linux allows"
	default:
		return "the socket gets the same port as an earlier one, as Linux allows if that is free"
	}
}

// callers returns lines with the user's calls that have led to a place. A function that returns a free port, or the keys
// of a map, may have many callers, of which only one relies on its result.
func (d *describer) callers(stack []uint64, place Frame) (text string) {
	const most = 3
	shown := []string{place.String()}
	for range most {
		caller, ok := d.find(stack, func(f Frame) bool { return ofUser(f) && !slices.Contains(shown, f.String()) })
		if !ok {
			break
		}
		shown = append(shown, caller.String())
		text += "\n        called from " + caller.String() + d.source(caller)
	}
	return text
}

// systemCall returns the name of the one before which a stack has its scheduling point, "" if there is none.
func (d *describer) systemCall(stack []uint64) string {
	_, isCall := d.find(stack, func(f Frame) bool { return f.Function == "syscall.seedbedWatched" })
	if !isCall {
		return ""
	}

	// The function that calls Syscall is named after the call, in all packages that have such functions.
	wrapper, _ := d.find(stack, func(f Frame) bool {
		return !strings.HasPrefix(f.Function, "runtime.") && !strings.Contains(f.Function, ".Syscall") &&
			!(f.Standard && strings.Contains(f.Function, "seedbed"))
	})
	return strings.ToLower(wrapper.Function[strings.LastIndexByte(wrapper.Function, '.')+1:])
}

func ofUser(f Frame) bool { return !f.Standard }

func outsideOfSync(f Frame) bool {
	name, _, _ := strings.Cut(strings.ReplaceAll(f.Function, "/", "."), ".")
	inner := slices.Contains([]string{"runtime", "sync", "internal", "syscall"}, name) || f.Function == "time.Sleep"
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
		text, _ := os.ReadFile(d.trimmed.path(f.File))
		d.lines[f.File] = strings.Split(string(text), "\n")
	}
	if lines := d.lines[f.File]; f.Line >= 1 && f.Line <= len(lines) && strings.TrimSpace(lines[f.Line-1]) != "" {
		return ": " + strings.TrimSpace(lines[f.Line-1])
	}
	return ""
}
