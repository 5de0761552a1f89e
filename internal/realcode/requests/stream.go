package requests

import (
	"bytes"
	"slices"
)

// Limits of what waits for its end in a stream. HTTP/2 allows frames of 16 MB.
const (
	maxPending = 17 << 20
	maxLine    = 64 << 10
)

// A stream is what both sides of a connection say, or what they say inside of TLS.
type stream struct {
	*connection
	inputs  [2]input
	decoder decoder  // nil if the protocol is unknown
	sniffed []*write // made before the protocol was known
	layers  int      // of TLS around it
}

// A decoder understands a protocol.
type decoder interface {
	// step takes the next piece from the input of a side, and reports whether it has got further. It may replace the
	// decoder of the stream.
	step(s *stream, from side) bool
}

// feed decodes more data, which ends at an offset of the connection.
func (s *stream) feed(from side, data []byte, end uint64) {
	if !s.decodes() {
		s.keepWrite(from, data, end)
	}
	if s.decoder == nil {
		return
	}
	in := &s.inputs[from]
	in.end = end
	if len(in.data) == 0 {
		in.data = slices.Clip(data)
	} else {
		in.data = append(in.data, data...)
	}
	// The other side may have waited for this one, to know its protocol.
	for progress := true; progress; {
		progress = s.step(from)
		progress = s.step(from.other()) || progress
	}
	if len(in.data) > maxPending {
		s.stop()
	}
	if len(in.data) == 0 {
		in.data = nil // so that the data of a finished connection is not kept
	}
}

func (s *stream) step(from side) bool {
	progress := s.decoder != nil && s.decoder.step(s, from)
	if s.decodes() {
		for _, w := range s.sniffed {
			w.decoded = true
		}
		s.sniffed = nil
	}
	return progress
}

// decodes reports whether the protocol is known.
func (s *stream) decodes() bool {
	_, sniffs := s.decoder.(sniffer)
	return s.decoder != nil && !sniffs
}

// stop ignores the rest of the stream. It returns false, for a step that ends with it.
func (s *stream) stop() bool {
	s.decoder, s.inputs = nil, [2]input{}
	s.obscure()
	return false
}

// line takes a line from the input of a side, if that has a whole one, and returns it without its end.
func (s *stream) line(from side) (line []byte, ok bool) {
	in := &s.inputs[from]
	end := bytes.IndexByte(in.data, '\n')
	switch {
	case end > maxLine, end < 0 && len(in.data) > maxLine:
		return nil, s.stop()
	case end < 0:
		return nil, false
	}
	return bytes.TrimSuffix(in.take(end + 1)[:end], []byte("\r")), true
}

// An input is what one side has written and the decoder has not taken.
type input struct {
	data   []byte
	end    uint64 // the offset in the connection at which it ends
	sealed bool   // it comes from a TLS record, of which the receiver gets all or nothing
}

func (in *input) take(n int) []byte {
	taken := in.data[:n]
	in.data = in.data[n:]
	return taken
}

// takeUpTo takes as much as there is of n bytes.
func (in *input) takeUpTo(n uint64) []byte { return in.take(int(min(n, uint64(len(in.data))))) }

// offset returns how much of the connection the receiver must read to have all that was taken.
func (in *input) offset() uint64 {
	if in.sealed {
		return in.end
	}
	return in.end - uint64(len(in.data))
}
