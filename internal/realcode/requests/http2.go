package requests

import (
	"cmp"
	"encoding/binary"
	"slices"
	"strconv"

	"seedbed.example/internal/plugin/record/traffic"
)

// The frames of HTTP/2 that matter here, and their flags: RFC 9113, section 6.
const (
	dataFrame         = 0
	headersFrame      = 1
	resetFrame        = 3
	pushPromiseFrame  = 5
	goAwayFrame       = 7
	continuationFrame = 9

	endStream   = 0x1
	endHeaders  = 0x4
	padded      = 0x8
	hasPriority = 0x20
)

const (
	preface        = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
	frameHeader    = 9
	maxHeaderBlock = 1 << 20
)

// http2 decodes HTTP/2, and gRPC in it.
type http2 struct {
	greeted bool // the client has sent the preface
	hpack   [2]HPACK
	blocks  [2]frame    // that are being continued, each with all of its header block so far
	streams []h2Request // by ID
	refused uint32      // the first stream that the server ignores, 0 if there is none
}

type h2Request struct {
	id uint32
	*exchange
}

type frame struct {
	kind, flags byte
	stream      uint32
	payload     []byte
}

// switchToHTTP2 decodes the rest of the stream as HTTP/2.
func (s *stream) switchToHTTP2() bool {
	h := &http2{hpack: [2]HPACK{s.newHPACK(), s.newHPACK()}}
	if h.hpack[fromClient] == nil {
		return s.stop()
	}
	s.decoder = h
	return true
}

func (h *http2) step(s *stream, from side) bool {
	in := &s.inputs[from]
	if from == fromClient && !h.greeted {
		if len(in.data) < len(preface) {
			return false
		}
		h.greeted = true
		return string(in.take(len(preface))) == preface || s.stop()
	}
	if len(in.data) < frameHeader {
		return false
	}
	size := frameHeader + int(binary.BigEndian.Uint32(in.data)>>8)
	if len(in.data) < size {
		return false
	}
	raw := in.take(size)
	f := frame{kind: raw[3], flags: raw[4], stream: streamID(raw[5:]), payload: raw[frameHeader:]}
	return h.takeFrame(s, from, f) || s.stop()
}

func streamID(data []byte) uint32 { return binary.BigEndian.Uint32(data) &^ (1 << 31) }

// takeFrame reports whether the frame is well formed.
func (h *http2) takeFrame(s *stream, from side, f frame) bool {
	switch f.kind {
	case dataFrame:
		if !f.strip() {
			return false
		}
		h.takeData(s, from, f)
	case headersFrame, pushPromiseFrame:
		if !f.strip() {
			return false
		}
		h.blocks[from] = frame{kind: f.kind, flags: f.flags, stream: f.stream}
		return h.takeFragment(s, from, f)
	case continuationFrame:
		return f.stream == h.blocks[from].stream && h.takeFragment(s, from, f)
	case resetFrame:
		if len(f.payload) != 4 {
			return false
		}
		h.takeReset(s, from, f)
	case goAwayFrame:
		if len(f.payload) < 8 {
			return false
		}
		if from == fromServer {
			h.takeGoAway(s, streamID(f.payload))
		}
	}
	return true
}

// strip removes the padding and the fields before the data or the headers, and reports whether the frame has room for them.
func (f *frame) strip() bool {
	before, after := 0, 0
	if f.flags&padded != 0 {
		if len(f.payload) == 0 {
			return false
		}
		before, after = 1, int(f.payload[0])
	}
	if f.kind == headersFrame && f.flags&hasPriority != 0 {
		before += 5
	}
	if f.kind == pushPromiseFrame {
		before += 4
	}
	if before+after > len(f.payload) {
		return false
	}
	f.payload = f.payload[before : len(f.payload)-after]
	return true
}

// find returns the exchange of a stream, or nil.
func (h *http2) find(id uint32) *exchange {
	i, ok := slices.BinarySearchFunc(h.streams, id, func(r h2Request, id uint32) int { return cmp.Compare(r.id, id) })
	if !ok {
		return nil
	}
	return h.streams[i].exchange
}

// unfinished returns the message that a side has begun in a stream and not completed, or nil.
func (h *http2) unfinished(id uint32, from side) *message {
	x := h.find(id)
	if x == nil {
		return nil
	}
	m := x.request
	if from == fromServer {
		m = x.answer
	}
	if m == nil || m.Complete {
		return nil
	}
	return m
}

func (h *http2) takeData(s *stream, from side, f frame) {
	m := h.unfinished(f.stream, from)
	if m == nil {
		return
	}
	s.addToBody(m, from, f.payload)
	if f.flags&endStream != 0 {
		s.complete(m, from, s.inputs[from].offset())
	}
}

// takeFragment adds to the current header block, and decodes that if it ends. No block may be skipped: each changes the
// table that later ones refer to.
func (h *http2) takeFragment(s *stream, from side, f frame) bool {
	block := &h.blocks[from]
	block.payload = append(block.payload, f.payload...)
	if f.flags&endHeaders == 0 {
		return len(block.payload) <= maxHeaderBlock
	}
	var head fields
	if err := h.hpack[from](block.payload, head.add); err != nil {
		return false
	}
	if block.kind == headersFrame {
		h.takeHeaders(s, from, block.stream, head)
		m := h.unfinished(block.stream, from)
		if m != nil && block.flags&endStream != 0 {
			s.complete(m, from, s.inputs[from].offset())
		}
	}
	*block = frame{}
	return true
}

// takeHeaders handles the head or the trailers of a message.
func (h *http2) takeHeaders(s *stream, from side, id uint32, head fields) {
	if from == fromClient {
		if len(h.streams) == 0 || id > h.streams[len(h.streams)-1].id {
			h.open(s, id, head)
		}
		return
	}
	x := h.find(id)
	if x == nil { // the server pushes it
		return
	}
	if x.Answer == nil {
		status, _ := strconv.Atoi(head.get(":status"))
		if status < 200 { // the real answer follows
			return
		}
		s.beginAnswer(x, status, head)
	}
	if x.Protocol == grpc && !x.Answer.Complete {
		takeGRPCStatus(x, head)
	}
}

// open begins the exchange of a new stream.
func (h *http2) open(s *stream, id uint32, head fields) {
	target := cmp.Or(head.get(":path"), head.get(":authority")) // CONNECT has no path
	var x *exchange
	if isGRPC(head) {
		x = s.beginCall(target, head)
	} else {
		x = s.beginRequest("HTTP/2", head.get(":method"), target, head)
	}
	h.streams = append(h.streams, h2Request{id, x})
	if h.refused != 0 && id >= h.refused {
		s.interrupt(x, refusal(s))
	}
}

func (h *http2) takeReset(s *stream, from side, f frame) {
	x := h.find(f.stream)
	switch {
	case x == nil:
	case from == fromClient:
		s.giveUp(x)
	default:
		what := "resets the stream with " + errorName(binary.BigEndian.Uint32(f.payload))
		s.interrupt(x, traffic.Break{At: s.now(fromServer), ByServer: true, What: what})
	}
}

// takeGoAway handles the server's notice that it ignores the streams after the last one.
func (h *http2) takeGoAway(s *stream, last uint32) {
	h.refused = last + 1
	for _, r := range slices.Backward(h.streams) {
		if r.id <= last {
			break
		}
		s.interrupt(r.exchange, refusal(s))
	}
}

func refusal(s *stream) traffic.Break {
	return traffic.Break{At: s.now(fromServer), ByServer: true, What: "refuses it with GOAWAY"}
}

// errorName returns the name of an error code: RFC 9113, section 7.
func errorName(code uint32) string {
	names := [...]string{
		"NO_ERROR", "PROTOCOL_ERROR", "INTERNAL_ERROR", "FLOW_CONTROL_ERROR", "SETTINGS_TIMEOUT", "STREAM_CLOSED",
		"FRAME_SIZE_ERROR", "REFUSED_STREAM", "CANCEL", "COMPRESSION_ERROR", "CONNECT_ERROR", "ENHANCE_YOUR_CALM",
		"INADEQUATE_SECURITY", "HTTP_1_1_REQUIRED",
	}
	if code < uint32(len(names)) {
		return names[code]
	}
	return "error " + strconv.FormatUint(uint64(code), 10)
}
