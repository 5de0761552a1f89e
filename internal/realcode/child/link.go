//go:build linux && (amd64 || arm64)

package child

import (
	"encoding/binary"
	"runtime"
	"unsafe"
)

// The records of the child, with what follows their kind. A record is a list of words. Bytes come after their length,
// and are padded to whole words. A stack is a function, a file and a line for each frame, and then an empty name.
// seedbed_child_link.go.txt of package overlay and stub/link.h of package native have the same constants.
const (
	upCall        = 1 + iota // its number or 0, the promised result, 8 words of the call, attached memory, 0
	upWatch                  // the number of a call or 0, a descriptor
	upUnwatch                // a descriptor
	upWaits                  // a descriptor, a side of it
	upPause                  // its length if it is at a rare call site or else 0, a stack
	upPrint                  // bytes for the standard error
	upReply                  // what a record of the parent has asked for
	upGoroutine              // why it waits, its stack
	upDone                   // when the next timer is due, the number of scheduling points
	upExit                   // the exit code
	upPanic                  // whether it is an error of the runtime, its text, a stack
	upUnsupported            // what the program does, a stack
	upRecovered              // as upPanic, but the program goes on
	upEncrypted              // the tag of a TLS record, its plaintext

	// Only the stub of a native program has these.
	upFork        // it waits for downFork
	upInterrupt   // the number of a call, which a signal interrupts if it blocks
	upKilled      // a signal without a handler, whether the program has caused it, the address of its last fault or 0
	upGiveUp      // what it does that can't be simulated, a detail, the address of the instruction or 0
	upThreadPause // the system call before which a thread pauses
	upClock       // how far its latest reading of the clock is ahead of the turn

	// Only a Go program has these.
	upEndless // as upUnsupported, for a limit that it exceeds
	upTicking // a stack
)

// The records of the parent. The last one of a message is downTurn, downGoOn or downAgain.
const (
	downVariables  = 1 + iota // their number, and for each piece its address, its size and whether it has pointers
	downStart                 // a seed, whether it is traced, whether it is debugged, the arguments, the environment
	downTurn                  // the fields of a machine.Turn
	downGoOn                  // the goroutine that has made a call goes on, or waits for the result
	downAgain                 // the child only sends its replies
	downResult                // the number of a call, its result, its errno
	downWrite                 // the number of a call, an address, bytes
	downRead                  // the number of a call or 0, an address, a size; the reply is attached memory
	downReal                  // 7 words of a real call; the reply is its result and errno
	downReady                 // a descriptor, a side of it
	downPromise               // a descriptor, and of a linux.Promise its room, its flags, a bit for each fact, its unread bytes
	downGoroutines            // asks for an upGoroutine for each
	downCoverage              // the replies are the addresses and sizes of the counters, and of each package's metadata
	downStack                 // the number of a call; the reply is the stack of its goroutine
	downEmptyMap              // the address and the size of a package variable

	// Only the stub of a native program gets these. Its downStart goes on with a list that has the executable, the ID of
	// the process, and the order of threads.
	downFork   // the ID of the copy, and the descriptors of its link; the reply is its real ID and an errno
	downSignal // its number, code, sender and status as in a siginfo_t, and the number of the call that has raised it or 0
	downClock  // the latest reading of the monotonic clock by any process of the program
)

const (
	linkSize = 4 << 20   // of the records in each direction
	chunk    = 256 << 10 // the most memory in one record
)

// shared is the memory that both processes have.
type shared struct {
	address uintptr // of it in the child
	used    uintptr // bytes of up that have whole records
	passed  passed
	filter  filter
	_       [30*8 - unsafe.Sizeof(passed{}) - unsafe.Sizeof(filter{})]byte
	rules   [512][3]rule
	up      [linkSize]byte
	down    [linkSize]byte

	// If pass is not 0, the child has not sent its records, and only waits for the result of System.Rare.
	question struct {
		site, pass uint64
		pause      int64
	}
}

// A link is the parent's end of the connection to a child.
type link struct {
	*shared
	bell
	filled int // bytes of down

	rare func(site, pass uint64) int64 // of the current life
}

// gone is the value of a panic when the child has died.
type gone struct{}

// record begins a record for the child.
func (l *link) record(kind uintptr, words ...uintptr) {
	if l.filled > linkSize/2 {
		l.ask()
	}
	l.put(kind)
	l.put(words...)
}

func (l *link) put(words ...uintptr) {
	for _, w := range words {
		binary.NativeEndian.PutUint64(l.down[l.filled:], uint64(w))
		l.filled += 8
	}
}

func (l *link) putBytes(b []byte) {
	l.put(uintptr(len(b)))
	l.filled += padded(copy(l.down[l.filled:], b))
}

func (l *link) putTexts(texts []string) {
	l.put(uintptr(len(texts)))
	for _, text := range texts {
		l.putBytes([]byte(text))
	}
}

func padded(n int) int { return (n + 7) &^ 7 }

func flag(set bool) uintptr {
	if set {
		return 1
	}
	return 0
}

// exchange lets the child work on the records, and returns its own. They are valid until the next exchange. If the child
// dies, they are those that it had completed.
func (l *link) exchange() (m message, alive bool) {
	const untouched = ^uintptr(0) // a child that has run has set used, or asks a question
	l.filled = 0
	for q := &l.question; ; {
		l.used = untouched
		alive = l.ring()
		if l.used != untouched {
			m = l.up[:l.used]
		}
		if alive && q.pass != 0 {
			q.pause, q.pass = l.rare(q.site, q.pass), 0
		} else if !alive || l.used != untouched {
			return m, alive
		}
	}
}

// ask is exchange for records that only have replies.
func (l *link) ask() message {
	l.put(downAgain)
	m, alive := l.exchange()
	if !alive {
		panic(gone{})
	}
	return m
}

// A message is what is left of the child's records.
type message []byte

func (m *message) word() uintptr {
	w := binary.NativeEndian.Uint64(*m)
	*m = (*m)[8:]
	return uintptr(w)
}

func (m *message) bytes() []byte {
	n := int(m.word())
	b := (*m)[:n:n]
	*m = (*m)[padded(n):]
	return b
}

func (m *message) panic() Panic {
	var p Panic
	p.OfRuntime = m.word() != 0
	p.Text = string(m.bytes())
	p.Stack = m.stack()
	return p
}

func (m *message) stack() (frames []runtime.Frame) {
	for function := m.bytes(); len(function) > 0; function = m.bytes() {
		frames = append(frames, runtime.Frame{Function: string(function), File: string(m.bytes()), Line: int(m.word())})
	}
	return frames
}
