package watch

import "seedbed.example/internal/core/engine"

// A segment is a message of TCP.
type segment interface {
	IsEmptySegment() bool
}

// IsForKernel reports whether a message is a segment without data, such as an acknowledgment, which no program gets.
func IsForKernel(m engine.Message) bool {
	s, isSegment := m.(segment)
	return isSegment && s.IsEmptySegment()
}
