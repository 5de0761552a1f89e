package schedules

import (
	"encoding/binary"
	"errors"
	"io"
	"strings"
)

// The layout of the file in which a test binary keeps what happens: see the files that package
// overlay adds to the packages runtime and testing.
const (
	stackDepth   = 12
	eventSize    = 8*5 + 8*stackDepth
	headerEvents = 8 // hold the seed and the name of a test
)

// A recording is what happened in the last bubble of a process.
type recording struct {
	seed   uint64
	test   string // that has begun last
	events []event
}

// An event is a choice whose answer was not 0, or, if its answer is 0, the creation of a goroutine.
type event struct {
	goroutine, parent uint64
	index             uint64 // for a new goroutine: how many the parent has created with this function, from 1
	kind              kind
	answer            uint32
	now               int64
	stack             []uint64 // for a new goroutine: its function, and then the stack of the one that created it
}

func readRecording(file io.ReaderAt) (recording, error) {
	var r recording
	header := make([]byte, headerEvents*eventSize)
	if _, err := file.ReadAt(header, 0); err != nil {
		return r, err
	}
	r.seed = binary.NativeEndian.Uint64(header)
	name := string(header[8:])
	r.test, _, _ = strings.Cut(name, "\x00")
	for at := int64(len(header)); ; at += eventSize {
		raw := make([]byte, eventSize)
		if _, err := file.ReadAt(raw, at); errors.Is(err, io.EOF) {
			return r, nil
		} else if err != nil {
			return r, err
		}
		word := func(i int) uint64 { return binary.NativeEndian.Uint64(raw[8*i:]) }
		e := event{
			goroutine: word(0), parent: word(1), index: word(2), now: int64(word(4)),
			kind: kind(binary.NativeEndian.Uint32(raw[24:])), answer: binary.NativeEndian.Uint32(raw[28:]),
		}
		if e.goroutine == 0 {
			return r, nil
		}
		for i := range stackDepth {
			if pc := word(5 + i); pc != 0 {
				e.stack = append(e.stack, pc)
			}
		}
		r.events = append(r.events, e)
	}
}

// schedule returns the choices that repeat the recorded run.
func (r *recording) schedule() *Schedule {
	s := &Schedule{Seed: r.seed}
	for _, e := range r.events {
		if e.answer != 0 {
			s.Choices = append(s.Choices, Choice{goroutine: e.goroutine, index: e.index, kind: e.kind, answer: e.answer})
		}
	}
	return s
}
