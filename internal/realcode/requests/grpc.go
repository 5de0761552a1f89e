package requests

import (
	"encoding/binary"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// grpc is the name of the protocol.
const grpc = "gRPC"

func isGRPC(head fields) bool {
	kind := head.get("content-type")
	return kind == "application/grpc" || strings.HasPrefix(kind, "application/grpc+") || strings.HasPrefix(kind, "application/grpc;")
}

// beginCall is [stream.beginRequest] for gRPC. All its calls are POST, so only the name of a method says that it reads.
func (s *stream) beginCall(target string, head fields) *exchange {
	x := s.beginRequest(grpc, "POST", target, head)
	x.request.setTitle(redact.Payload(target), maxTarget)
	begins := func(verb string) bool { return strings.HasPrefix(path.Base(target), verb) }
	x.Safe = slices.ContainsFunc([]string{"Get", "List", "Read", "Range", "Scan", "Watch", "Status"}, begins)
	return x
}

// takeGRPCStatus gives an answer the title that its head or its trailers have. The status of HTTP is nearly always 200.
func takeGRPCStatus(x *exchange, head fields) {
	code := head.get("grpc-status")
	if code == "" {
		if !x.Failed {
			x.Answer.Title = "no status yet"
		}
		return
	}
	x.Failed = code != "0"
	x.Answer.Title = codeName(code)
	message := head.get("grpc-message")
	if plain, err := url.PathUnescape(message); err == nil {
		message = plain
	}
	if message != "" {
		status := x.Answer.Title + ": "
		x.answer.setTitle(status+redact.Payload(message), len(status)+maxBody)
	}
}

// codeName returns the name of a status code as Go spells it.
func codeName(code string) string {
	names := [...]string{
		"OK", "Canceled", "Unknown", "InvalidArgument", "DeadlineExceeded", "NotFound", "AlreadyExists", "PermissionDenied",
		"ResourceExhausted", "FailedPrecondition", "Aborted", "OutOfRange", "Unimplemented", "Internal", "Unavailable",
		"DataLoss", "Unauthenticated",
	}
	n, err := strconv.Atoi(code)
	if err != nil || n < 0 || n >= len(names) {
		return "status " + prose.SafeLine(code, maxValue)
	}
	return names[n]
}

// grpcPrefix is the size of what precedes each message in a body: a byte that says whether it is compressed, and its length.
const grpcPrefix = 5

// firstMessage returns what the beginning of a body has of its first message, and whether that is all of it.
func firstMessage(data []byte) (message []byte, compressed, whole bool) {
	if len(data) < grpcPrefix {
		return nil, false, false
	}
	size := uint64(binary.BigEndian.Uint32(data[1:]))
	in := input{data: data[grpcPrefix:]}
	message = in.takeUpTo(size)
	return message, data[0] != 0, uint64(len(message)) == size
}
