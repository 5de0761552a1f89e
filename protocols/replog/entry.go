package replog

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math/bits"

	"seedbed.example/protocols/encoding"
)

// A Position identifies an entry by its term and index. The zero Position is
// before the first entry.
type Position struct{ Term, Index uint64 }

// String returns INDEX@TERM.
func (p Position) String() string { return fmt.Sprintf("%d@%d", p.Index, p.Term) }

// Compare compares how up-to-date two logs are that end at p and q: first by
// term, then by index (§5.4.1). It returns -1, 0 or +1, like [cmp.Compare].
func (p Position) Compare(q Position) int {
	return cmp.Or(cmp.Compare(p.Term, q.Term), cmp.Compare(p.Index, q.Index))
}

// Later reports whether a log that ends at p is more up-to-date than one that ends
// at q.
func (p Position) Later(q Position) bool { return p.Compare(q) > 0 }

// An Entry is one entry of the log.
type Entry struct {
	Index    uint64
	Term     uint64
	Kind     uint8 // defined by the protocol
	Session  uint64
	Sequence uint64
	Command  []byte

	digest uint64 // of this entry and all before it
}

// Position returns the entry's position.
func (e *Entry) Position() Position { return Position{e.Term, e.Index} }

// Digest returns a digest of this entry and all entries before it. Two logs are
// equal up to an index if their digests at that index are equal.
func (e *Entry) Digest() uint64 { return e.digest }

// String returns the entry's position: INDEX@TERM.
func (e Entry) String() string { return e.Position().String() }

// chain returns the digest of a log whose last entry is e. The argument is the
// digest of the entries before it.
func (e *Entry) chain(before uint64) uint64 {
	h := before
	add := func(w uint64) {
		high, low := bits.Mul64(h^w^0x9e3779b97f4a7c15, 0xd6e8feb86659fd93)
		h = high ^ low
	}
	add(e.Term)
	add(uint64(e.Kind)<<56 ^ uint64(len(e.Command)))
	add(e.Session)
	add(e.Sequence)
	command := e.Command
	for ; len(command) >= 8; command = command[8:] {
		add(binary.LittleEndian.Uint64(command))
	}
	var rest [8]byte
	copy(rest[:], command)
	add(binary.LittleEndian.Uint64(rest[:]))
	return h
}

func (e *Entry) encode(b []byte) []byte {
	b = encoding.AppendUvarint(b, e.Index, e.Term, uint64(e.Kind), e.Session, e.Sequence)
	return encoding.AppendBytes(b, e.Command)
}

func readEntry(r *encoding.Reader) Entry {
	return Entry{
		Index: r.Uvarint(), Term: r.Uvarint(), Kind: uint8(r.Uvarint()),
		Session: r.Uvarint(), Sequence: r.Uvarint(), Command: command(r),
	}
}

// command reads the command of an entry. It shares the memory of the record, which nobody changes.
func command(r *encoding.Reader) []byte {
	if b := r.Shared(); len(b) > 0 {
		return b
	}
	return nil
}
