package requests

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/realcode/tcp"
)

// A wire is a connection from node 1 to node 2, and the trace of its recorder. Its clock stands still.
type wire struct {
	*Recorder
	taps   [2]tcp.Tap
	piece  int // the most bytes in one write
	events []string
}

func newWire(piece int) *wire {
	w := &wire{piece: piece}
	w.Recorder = NewRecorder(w, func() HPACK { return plainHeaders })
	w.taps[fromClient] = w.Observe(1, 2, tcp.End{})
	w.taps[fromServer] = w.Observe(1, 2, tcp.End{Accepted: true})
	return w
}

// plainHeaders stands in for HPACK, which only binaries with machines have: a block is lines of "name=value". Package
// machinetest tests the real one.
func plainHeaders(block []byte, field func(name, value string)) error {
	for line := range strings.SplitSeq(string(block), "\n") {
		name, value, ok := strings.Cut(line, "=")
		if !ok {
			return errors.New("no field")
		}
		field(name, value)
	}
	return nil
}

func (w *wire) Now(int) time.Duration { return time.Second }

func (w *wire) Add(string, int, int, string) uint64 {
	w.events = append(w.events, "")
	return uint64(len(w.events))
}

func (w *wire) Position() (last, cause uint64) { return uint64(len(w.events)), 0 }

// Describe leaves out the effect of a message that has simply arrived.
func (w *wire) Describe(event uint64, detail, effect string) {
	effect = strings.ReplaceAll(effect, " at 1s", "")
	if effect != "arrived" {
		detail += " | " + effect
	}
	w.events[event-1] = detail
}

// An act is what one of the programs does.
type act func(*wire)

// writes is a write that the peer does not read.
func writes(from side, parts ...string) act {
	return func(w *wire) {
		for piece := range slices.Chunk([]byte(strings.Join(parts, "")), w.piece) {
			w.taps[from].Wrote(piece)
		}
	}
}

func reads(reader side, n int) act { return func(w *wire) { w.taps[reader].Read(n) } }
func closes(from side) act         { return func(w *wire) { w.taps[from].Closed() } }

// says is a write that the peer reads.
func says(from side, parts ...string) act {
	return func(w *wire) {
		writes(from, parts...)(w)
		reads(from.other(), len(strings.Join(parts, "")))(w)
	}
}

func client(parts ...string) act { return says(fromClient, parts...) }
func server(parts ...string) act { return says(fromServer, parts...) }

// encrypts sends plaintext in a TLS record.
func encrypts(from side, plaintext string) act {
	return func(w *wire) {
		record := fmt.Sprintf("\x17\x03\x03\x00\x20%032d", len(w.plaintexts.recent))
		w.Encrypted([]byte(record), []byte(plaintext))
		says(from, record)(w)
	}
}

const hello = "\x16\x03\x01\x00\x02hi"

func h2(kind, flags byte, stream uint32, payload string) string {
	header := binary.BigEndian.AppendUint32(nil, uint32(len(payload))<<8|uint32(kind))
	return string(binary.BigEndian.AppendUint32(append(header, flags), stream)) + payload
}

func headers(flags byte, stream uint32, fields ...string) string {
	return h2(headersFrame, flags|endHeaders, stream, strings.Join(fields, "\n"))
}

func command(words ...string) string {
	text := fmt.Sprintf("*%d\r\n", len(words))
	for _, word := range words {
		text += fmt.Sprintf("$%d\r\n%s\r\n", len(word), word)
	}
	return text
}

// A dialogue is what two programs do, and the events that the trace must have then.
type dialogue struct {
	name string
	acts []act
	want []string
}

// check runs each dialogue with whole writes and with small ones, which must make no difference.
func check(t *testing.T, dialogues []dialogue) {
	for _, d := range dialogues {
		t.Run(d.name, func(t *testing.T) {
			for _, piece := range []int{1 << 16, 7, 1} {
				w := newWire(piece)
				for _, act := range d.acts {
					act(w)
				}
				if diff := cmp.Diff(d.want, w.events); diff != "" {
					t.Fatalf("in writes of %d bytes (-want +got):\n%s", piece, diff)
				}
			}
		})
	}
}
