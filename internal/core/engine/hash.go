package engine

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"strconv"
)

// A Hash is a hash of all events of a run, in order. Two runs with the same hash
// did the same things at the same virtual times.
type Hash uint64

// String returns the hash as 16 hexadecimal digits.
func (h Hash) String() string { return fmt.Sprintf("%016x", uint64(h)) }

// MarshalText implements [encoding.TextMarshaler]. Hashes are strings in JSON
// because many readers lose digits of 64-bit numbers.
func (h Hash) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (h *Hash) UnmarshalText(text []byte) error {
	v, err := strconv.ParseUint(string(text), 16, 64)
	if err != nil || len(text) != 16 {
		return fmt.Errorf("trace hash %q: want 16 hexadecimal digits", text)
	}
	*h = Hash(v)
	return nil
}

// add adds two words to the hash.
func (h *Hash) add(a, b uint64) {
	high, low := bits.Mul64(uint64(*h)^a^0xa0761d6478bd642f, b^0xe7037ed1a0b428db)
	*h = Hash(high ^ low ^ bits.RotateLeft64(uint64(*h), 23))
}

// addBytes adds data to the hash.
func (h *Hash) addBytes(data []byte) {
	for len(data) >= 16 {
		h.add(binary.LittleEndian.Uint64(data), binary.LittleEndian.Uint64(data[8:]))
		data = data[16:]
	}
	for _, b := range data {
		*h = Hash((uint64(*h) ^ uint64(b)) * 1099511628211)
	}
}

// HashText returns the FNV-1a hash of text.
func HashText(text string) uint64 {
	h := uint64(14695981039346656037)
	for i := range len(text) {
		h = (h ^ uint64(text[i])) * 1099511628211
	}
	return h
}

// Mix hashes two words into one.
func Mix(a, b uint64) uint64 {
	high, low := bits.Mul64(a^0xa0761d6478bd642f, b^0xe7037ed1a0b428db)
	return high ^ low
}

// AddToHash adds two words to the hash of the run.
func (w *World) AddToHash(a, b uint64) { w.hash.add(a, b) }

// HashBytes adds data to the hash of the run.
func (w *World) HashBytes(data []byte) { w.hash.addBytes(data) }
