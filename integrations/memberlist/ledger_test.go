package memberlist

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"

	"seedbed.example/checkers"
)

// A ledger is what all members of a run have sent and seen. Machines run one at a time, and its methods don't block,
// so it needs no lock.
type ledger struct {
	messages     []*message // by their numbers
	violations   []checkers.Violation
	conflicts    map[string]bool // members that were said to conflict with one at their own address
	overflowed   bool            // a member has dropped a message because of HandoffQueueDepth
	largestBatch int             // of broadcasts for one packet
}

type message struct {
	content  []byte
	expected string // why it should arrive; "" if it need not
	arrived  bool
}

func (l *ledger) violate(kind, format string, args ...any) {
	l.violations = append(l.violations,
		checkers.Violation{Checker: "memberlist", Kind: kind, Message: fmt.Sprintf(format, args...)})
}

// newMessage returns a message that begins with its number, and so has at least two bytes. Only its first megabyte is
// random, so that a larger one is cheap to send if it is compressed.
func (l *ledger) newMessage(size int) []byte {
	content := make([]byte, max(size, 2))
	rand.NewChaCha8([32]byte{}).Read(content[:min(size, megabyte)])
	binary.BigEndian.PutUint16(content, uint16(len(l.messages)))
	l.messages = append(l.messages, &message{content: content})
	return content
}

// find returns the message with this content, or nil.
func (l *ledger) find(content []byte) *message {
	if len(content) < 2 {
		return nil
	}
	if n := int(binary.BigEndian.Uint16(content)); n < len(l.messages) && bytes.Equal(l.messages[n].content, content) {
		return l.messages[n]
	}
	return nil
}

func (l *ledger) expect(content []byte, why string) { l.find(content).expected = why }

func (l *ledger) receive(member string, content []byte) {
	if m := l.find(content); m != nil {
		m.arrived = true
	} else {
		l.violate("unknown message", "%s has received %d bytes that nobody has sent; packets had up to %d broadcasts",
			member, len(content), l.largestBatch)
	}
}

// underWay returns the messages that should arrive at some member, if nothing fails, and have not.
func (l *ledger) underWay() (missing []*message) {
	for _, m := range l.messages {
		if m.expected != "" && !m.arrived {
			missing = append(missing, m)
		}
	}
	return missing
}
