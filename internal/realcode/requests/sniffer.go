package requests

import "bytes"

// A sniffer is the decoder of a stream until the first bytes of the client show its protocol. Ports say nothing.
type sniffer struct{}

// maxGreeting is how much a server may say before that. One of HTTP/2 sends its settings at once.
const maxGreeting = 4096

func (sniffer) step(s *stream, _ side) bool {
	data := s.inputs[fromClient].data
	switch {
	case len(s.inputs[fromServer].data) > maxGreeting:
		return s.stop()
	case len(data) < 2:
		return false
	case data[0] == handshakeRecord && data[1] == 3 && s.layers < maxLayers: // 3 is the major version
		s.decoder = newTLS(s)
		return true
	case mayBeginRPC(data[0]):
		return s.sniffRPC()
	case len(data) > maxLine && bytes.IndexByte(data[:maxLine], '\n') < 0, data[0] != '*' && !isCapital(data[0]):
		return s.stop()
	}
	line, rest, whole := bytes.Cut(data, []byte("\n"))
	if !whole {
		return false
	}
	line = bytes.TrimSuffix(line, []byte("\r"))
	switch {
	case string(line) == "PRI * HTTP/2.0":
		return s.switchToHTTP2()
	case line[0] == '*' && len(rest) == 0:
		return false
	case line[0] == '*' && rest[0] == '$':
		s.decoder = new(redis)
	case bytes.HasSuffix(line, []byte(" HTTP/1.1")), bytes.HasSuffix(line, []byte(" HTTP/1.0")):
		s.decoder = new(http1)
	default:
		return s.stop()
	}
	return true
}

func isCapital(c byte) bool { return 'A' <= c && c <= 'Z' }
