package requests

import (
	"bytes"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// netRPC decodes the calls of net/rpc. Each message is a header and a value in gob, and answers come in any order.
type netRPC struct {
	types   [2]map[int64]*gobType
	needed  [2]uint64            // how long an input must be before it is worth reading again
	waiting map[uint64]*exchange // by their sequence numbers
}

// rpcPath is what rpc.DialHTTP connects to.
const rpcPath = "/_goRPC_"

// mayBeginRPC reports whether a byte can be the length of the definition of rpc.Request, with which a client begins.
func mayBeginRPC(length byte) bool { return 46 <= length && length <= 52 }

// sniffRPC is the step of a sniffer for such a stream.
func (s *stream) sniffRPC() bool {
	data := s.inputs[fromClient].data
	switch {
	case len(data) <= int(data[0]):
		return false
	case !bytes.Contains(data[:data[0]], []byte("\x0dServiceMethod")):
		return s.stop()
	}
	s.decoder = &netRPC{types: [2]map[int64]*gobType{{}, {}}, waiting: make(map[uint64]*exchange)}
	return true
}

// An rpcHeader is an rpc.Request or an rpc.Response.
type rpcHeader struct {
	method, err string
	sequence    uint64
}

func readRPCHeader(r *gobReader) (h rpcHeader) {
	r.typeID()
	r.eachField(func(field uint64) {
		switch field {
		case 0:
			h.method = r.string()
		case 1:
			h.sequence = r.uint()
		default:
			h.err = r.string()
		}
	})
	return h
}

func (n *netRPC) step(s *stream, from side) bool {
	in := &s.inputs[from]
	if uint64(len(in.data)) < n.needed[from] {
		return false
	}
	r := &gobReader{types: n.types[from], rest: in.data}
	header := readRPCHeader(r)
	r.showWhole(r.typeID(), 0)
	x := n.waiting[header.sequence]
	switch {
	case 0 < r.missing && r.missing <= maxPending:
		n.needed[from] = uint64(len(in.data)) + r.missing
		return false
	case r.failed, len(r.message) > 0, from == fromServer && x == nil:
		return s.stop()
	}
	n.needed[from] = 0
	in.take(len(in.data) - len(r.rest))
	value := redact.Payload(r.text.String())
	if redact.IsAboutSecrets(header.method) && value[0] != '{' { // no name says what it is
		value = redact.Mask
	}
	if from == fromClient {
		x = s.newExchange("net/rpc")
		n.waiting[header.sequence] = x
		m := s.whole(x, fromClient)
		m.setTitle(header.method, maxTarget)
		m.Body, m.Whole.Body = prose.SafeLine(value, maxBody), prose.SafeLine(value, maxWhole)
		return true
	}
	delete(n.waiting, header.sequence)
	if header.err != "" {
		x.Failed, value = true, "error: "+redact.Payload(header.err)
	}
	s.whole(x, fromServer).setTitle(value, maxBody)
	return true
}
