package schedules

import (
	"bufio"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"strings"
	"time"
)

// The layout of the file in which a test binary keeps what happens: see the files that package
// overlay adds to the packages runtime and testing.
const (
	headerSize = 256
	notesSize  = 1 << 20
	stackDepth = 20
	eventSize  = 8*6 + 8*stackDepth
)

// A header says how far a process has come.
type header struct {
	meter

	Seed    uint64 // of the run that has begun last
	Phase   uint64
	Passed  uint64 // runs
	Failed  uint64 // 1 if the last one has
	Stuck   uint64 // how; 0 if it is not
	Proven  uint64 // 1 if nothing could ever have ended it
	Hurried uint64 // 1 if its clock was put forward
	Work    uint64 // of the longest run that has ended, in nanoseconds
	Notes   uint64 // their length
	Skipped uint64 // 1 if the test has skipped itself in the last run
	Nested  uint64 // 1 if the test has called synctest.Test, which did nothing
	Intact  uint64 // 1 if a test or subtest has failed that has not
	Company uint64 // 1 if a run has started a goroutine or a timer
	Spins   uint64 // 1 if it is stuck, and has only been reading variables or the clock

	Parallel uint64 // 1 if the test has called Parallel
	Steps    uint64 // the scheduling points of the last run that has ended
}

// A meter is the part of a header that changes all the time.
type meter struct {
	Cost    time.Duration // of the work of all runs on an ordinary computer; the same on each
	Elapsed time.Duration // on the virtual clock, in the latest run
	Spin    time.Duration // the cost of the longest loop that has not synchronized
}

// The phases of a process.
const (
	starting = iota // in init and TestMain
	between         // before or after a run
	running
)

// Two of the ways in which a test gets stuck.
const (
	atLimit  = 3 // of work
	leftOver = 4 // it has ended in a bubble of its own, which still has goroutines
)

// A recording is what a process has left in that file.
type recording struct {
	header
	notes  [][]string // each begins with its kind
	events []event    // of the last bubble
}

// An event is a choice whose answer was not 0, or, if its answer is 0, the creation of a goroutine.
type event struct {
	goroutine uint64
	parent    uint64 // for a select: which of the ready cases it has taken; for a delay: see place and late
	index     uint64 // for a new goroutine: how many the parent has created with this function, from 1
	kind      kind
	answer    uint32
	now       int64    // on the wall clock, in nanoseconds
	step      uint64   // how many scheduling points the run had passed
	stack     []uint64 // for a new goroutine: its function, and then the stack of the one that created it
}

// creates reports whether the event is the creation of a goroutine.
func (e *event) creates() bool { return e.answer == 0 && e.kind < zero }

// place returns that of a delay.
func (e *event) place() uint32 { return uint32(e.parent) }

// late returns how many goroutines a suspension has made late, apart from those of tests.
func (e *event) late() int { return int(e.parent >> 32) }

func readRecording(file io.ReaderAt) (r recording, err error) {
	if err := binary.Read(io.NewSectionReader(file, 0, headerSize), binary.NativeEndian, &r.header); err != nil {
		return r, err
	}
	notes := make([]byte, min(r.Notes, notesSize))
	if _, err := file.ReadAt(notes, headerSize); err != nil {
		return r, err
	}
	for line := range strings.Lines(string(notes)) {
		r.notes = append(r.notes, strings.Split(strings.TrimSuffix(line, "\n"), "\t"))
	}
	events := bufio.NewReader(io.NewSectionReader(file, headerSize+notesSize, math.MaxInt32))
	for raw := make([]byte, eventSize); ; {
		if _, err := io.ReadFull(events, raw); errors.Is(err, io.EOF) {
			return r, nil
		} else if err != nil {
			return r, err
		}
		word := func(i int) uint64 { return binary.NativeEndian.Uint64(raw[8*i:]) }
		e := event{
			goroutine: word(0), parent: word(1), index: word(2), now: int64(word(4)), step: word(5),
			kind: kind(binary.NativeEndian.Uint32(raw[24:])), answer: binary.NativeEndian.Uint32(raw[28:]),
		}
		if e.goroutine == 0 {
			return r, nil
		}
		for i := range stackDepth {
			pc := word(6 + i)
			if pc != 0 {
				e.stack = append(e.stack, pc)
			}
		}
		r.events = append(r.events, e)
	}
}

// noted returns the first field of each note of a kind.
func (r *recording) noted(kind string) (values []string) {
	for _, note := range r.notes {
		if note[0] == kind && len(note) > 1 {
			values = append(values, note[1])
		}
	}
	return values
}

// choices returns those that repeat the recorded run.
func (r *recording) choices() (all []Choice) {
	for _, e := range r.events {
		if e.answer != 0 {
			all = append(all, Choice{goroutine: e.goroutine, index: e.index, kind: e.kind, answer: e.answer})
		}
	}
	return all
}
