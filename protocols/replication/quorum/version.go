package quorum

import (
	"cmp"
	"fmt"

	"seedbed.example/sim"
)

// A Version is a value of a key with its timestamp. The zero Version means that
// the key was never written.
type Version struct {
	Timestamp
	Value string
}

// A Timestamp orders the versions of a key. It is a logical timestamp: the
// number is greater than the greatest one that the writer found.
type Timestamp struct {
	Number uint64 // from 1
	Writer Writer
}

// A Writer is one incarnation of a client. A client that restarts does not know
// which timestamps it has used, so it counts as another writer.
type Writer struct {
	Client      sim.NodeID
	Incarnation uint64 // from 1
}

// written reports whether t is the timestamp of a write.
func (t Timestamp) written() bool { return t != Timestamp{} }

// compare compares timestamps by number, and then by writer.
func (t Timestamp) compare(u Timestamp) int {
	return cmp.Or(
		cmp.Compare(t.Number, u.Number),
		cmp.Compare(t.Writer.Client, u.Writer.Client),
		cmp.Compare(t.Writer.Incarnation, u.Writer.Incarnation),
	)
}

// String returns the number and the writer, "3.5", followed by the writer's
// incarnation if that is not the first: "3.5.2".
func (t Timestamp) String() string {
	switch {
	case !t.written():
		return "nothing"
	case t.Writer == Writer{}:
		return fmt.Sprint(t.Number)
	case t.Writer.Incarnation == 1:
		return fmt.Sprintf("%d.%v", t.Number, t.Writer.Client)
	default:
		return fmt.Sprintf("%d.%v.%d", t.Number, t.Writer.Client, t.Writer.Incarnation)
	}
}

// String returns the value and its timestamp.
func (v Version) String() string {
	if !v.written() {
		return "nothing"
	}
	return fmt.Sprintf("%q (timestamp %v)", v.Value, v.Timestamp)
}

// brief is like String without the writer, which matters only between versions with the same number.
func (v Version) brief() string {
	if !v.written() {
		return "nothing"
	}
	return fmt.Sprintf("%q (version %d)", v.Value, v.Number)
}
