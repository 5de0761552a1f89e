package requests

import (
	"strconv"
	"strings"
)

// http1 decodes HTTP/1.1 and 1.0: RFC 9112.
type http1 struct {
	sides   [2]http1Side
	waiting []http1Request // for the heads of their answers, in order
}

type http1Request struct {
	*exchange
	method string
	// If the server agrees to an upgrade or a tunnel, what follows the request is no longer HTTP/1.1.
	mayLeave bool
}

type http1Side struct {
	state   http1State
	start   string // the first line of the head
	head    fields
	message *message // whose body comes next
	left    uint64   // of the body or its chunk
}

// An http1State says what comes next.
type http1State int

const (
	inStartLine http1State = iota
	inHeaders
	inSizedBody
	inEndlessBody // which ends with the connection
	inChunkSize
	inChunk
	afterChunk
	inTrailers
)

func (h *http1) step(s *stream, from side) bool {
	p := &h.sides[from]
	switch {
	case len(s.inputs[from].data) == 0:
		return false
	case p.state == inSizedBody || p.state == inEndlessBody || p.state == inChunk:
		p.takeBody(s, from)
		return true
	case p.state == inStartLine && from == fromClient && len(h.waiting) > 0 && h.waiting[len(h.waiting)-1].mayLeave:
		return false
	}
	line, ok := s.line(from)
	return ok && h.takeLine(s, from, string(line))
}

func (p *http1Side) takeBody(s *stream, from side) {
	in := &s.inputs[from]
	if p.state == inEndlessBody {
		s.addToBody(p.message, from, in.take(len(in.data)))
		return
	}
	data := in.takeUpTo(p.left)
	s.addToBody(p.message, from, data)
	p.left -= uint64(len(data))
	switch {
	case p.left > 0:
	case p.state == inChunk:
		p.state = afterChunk
	default:
		p.end(s, from)
	}
}

// end completes the current message.
func (p *http1Side) end(s *stream, from side) {
	s.complete(p.message, from, s.inputs[from].offset())
	*p = http1Side{}
}

func (h *http1) takeLine(s *stream, from side, line string) bool {
	p := &h.sides[from]
	switch {
	case p.state == inStartLine && line == "": // some clients end a body with an extra line
	case p.state == inStartLine:
		p.start, p.state = line, inHeaders
	case p.state == inHeaders && line != "":
		// A line that continues the one before is left out: it may be a part of a credential.
		name, value, ok := strings.Cut(line, ":")
		if ok && !strings.ContainsAny(name, " \t") {
			p.head.add(name, strings.TrimSpace(value))
		}
	case p.state == inHeaders && from == fromClient:
		return h.takeRequest(s)
	case p.state == inHeaders:
		return h.takeAnswer(s)
	case p.state == inChunkSize:
		return p.takeChunkSize(s, line)
	case p.state == afterChunk && line != "":
		return s.stop()
	case p.state == afterChunk:
		p.state = inChunkSize
	case line == "": // after the trailers
		p.end(s, from)
	}
	return true
}

func (p *http1Side) takeChunkSize(s *stream, line string) bool {
	digits, _, _ := strings.Cut(line, ";")
	size, err := strconv.ParseUint(strings.TrimSpace(digits), 16, 63)
	if err != nil {
		return s.stop()
	}
	p.left, p.state = size, inChunk
	if size == 0 {
		p.state = inTrailers
	}
	return true
}

// takeRequest handles the end of the head of a request.
func (h *http1) takeRequest(s *stream) bool {
	p := &h.sides[fromClient]
	words := strings.Fields(p.start)
	if len(words) != 3 || words[2] != "HTTP/1.1" && words[2] != "HTTP/1.0" {
		return s.stop()
	}
	method := words[0]
	x := s.beginRequest(words[2], method, clip(words[1]), p.head)
	if method == "CONNECT" && words[1] == rpcPath {
		x.Safe, x.Greets = true, true
	}
	h.waiting = append(h.waiting, http1Request{x, method, method == "CONNECT" || p.head.get("upgrade") != ""})
	p.message = x.request
	return p.beginBody(s, fromClient)
}

// takeAnswer handles the end of the head of an answer.
func (h *http1) takeAnswer(s *stream) bool {
	p := &h.sides[fromServer]
	words := strings.Fields(p.start)
	if len(words) < 2 || !strings.HasPrefix(words[0], "HTTP/1.") || len(h.waiting) == 0 {
		return s.stop()
	}
	status, err := strconv.Atoi(words[1])
	if err != nil {
		return s.stop()
	}
	request := h.waiting[0]
	if status != 101 && status < 200 { // such as 100 Continue: the real answer follows
		*p = http1Side{}
		return true
	}
	h.waiting = h.waiting[1:]
	p.message = s.beginAnswer(request.exchange, status, p.head)
	switch {
	case status == 101:
		p.end(s, fromServer)
		return s.stop()
	case request.method == "CONNECT" && status < 300:
		p.end(s, fromServer)
		s.decoder = sniffer{}
	case request.method == "HEAD" || status == 204 || status == 304:
		p.end(s, fromServer)
	default:
		return p.beginBody(s, fromServer)
	}
	return true
}

// beginBody finds out how the body of the current message ends: RFC 9112, section 6.3.
func (p *http1Side) beginBody(s *stream, from side) bool {
	length := p.head.get("content-length")
	switch {
	case strings.HasSuffix(strings.ToLower(p.head.get("transfer-encoding")), "chunked"):
		p.state = inChunkSize
	case length != "":
		size, err := strconv.ParseUint(length, 10, 63)
		if err != nil {
			return s.stop()
		}
		p.left, p.state = size, inSizedBody
		if size == 0 {
			p.end(s, from)
		}
	case from == fromClient:
		p.end(s, from)
	default:
		p.state, s.untilClose = inEndlessBody, p.message
	}
	return true
}
