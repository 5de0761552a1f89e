package simtest

import (
	"encoding/binary"
	"io"
	"log"
	"reflect"
	"testing"

	"pgregory.net/rapid"
)

// A property and its world draw from one stream of rapid's numbers. With other faults the world makes other choices,
// which would shift all later draws of the property. So the numbers of the property are recorded apart.
//
// Rapid has no API for that, and this file uses two of its unexported fields. [property.checkRapid] refuses a version
// that lacks them.

// A tape has the numbers that a property has drawn by itself, in a run that rapid repeats.
type tape struct {
	unread  reflect.Value // the field with the numbers that rapid has not given out yet
	numbers []uint64      // all that were unread at first
	ofWorld []bool        // for each of them
}

// newTape begins to record the draws from rt. It returns nil if it can't.
func newTape(rt *rapid.T) *tape {
	stream := reflect.ValueOf(rt).Elem().FieldByName("s")
	if stream.Kind() != reflect.Interface || reflect.Indirect(stream.Elem()).Kind() != reflect.Struct {
		return nil
	}
	unread := reflect.Indirect(stream.Elem()).FieldByName("buf")
	if !unread.IsValid() || unread.Type() != reflect.TypeFor[[]uint64]() {
		return nil
	}
	t := &tape{unread: unread, ofWorld: make([]bool, unread.Len())}
	for i := range unread.Len() {
		t.numbers = append(t.numbers, unread.Index(i).Uint())
	}
	return t
}

func (t *tape) position() int { return len(t.numbers) - t.unread.Len() }

// skipSince leaves out the numbers that were drawn since a position.
func (t *tape) skipSince(from int) {
	for i := from; i < t.position(); i++ {
		t.ofWorld[i] = true
	}
}

// play calls a property with a T that draws the recorded numbers, and whose failure does not reach the test. The
// property must recover from the panics with which that T fails and skips.
func (t *tape) play(test *testing.T, property func(*rapid.T)) {
	// A run that holds goes on where the recorded one has failed. Zeros end a repetition, and give the least values.
	const spareBytes = 8 * 256
	var input []byte
	for i, number := range t.numbers {
		if !t.ofWorld[i] {
			input = binary.LittleEndian.AppendUint64(input, number)
		}
	}
	input = append(input, make([]byte, spareBytes)...)

	// The T of a generator logs nothing. The panic keeps rapid from logging the generator's own value.
	quietly := rapid.Custom(func(rt *rapid.T) bool {
		property(rt)
		panic("the tape has been played")
	})
	rapid.MakeFuzz(func(rt *rapid.T) {
		defer func() { _ = recover() }()
		quietly.Draw(rt, "")
	})(test, input)
}

// redirectLog has rt write each entry of its log to w, if it can.
func redirectLog(rt *rapid.T, w io.Writer) {
	logger := reflect.ValueOf(log.New(w, "", 0))
	field := reflect.ValueOf(rt).Elem().FieldByName("rawLog")
	if field.IsValid() && field.Type() == logger.Type() {
		reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem().Set(logger)
	}
}
