package pgwire

import (
	"encoding/binary"
	"errors"

	"seedbed.example/internal/base/sorted"
)

// The codes that the first message of a connection can have in place of a version of the protocol.
const (
	CancelRequest = 80877102
	TLSRequest    = 80877103
	GSSRequest    = 80877104
)

// Version3 is version 3.0 of the protocol.
const Version3 = 3 << 16

// A Startup is the first message of a connection.
type Startup struct {
	Code       int32
	Parameters map[string]string
	Key        []byte // of a cancel request: the process ID and its secret
}

// CutStartup is like [Cut] for the first message, which has no type.
func CutStartup(data []byte) (s *Startup, rest []byte, err error) {
	const longest = 10000 // as in PostgreSQL
	if len(data) < 4 {
		return nil, data, nil
	}
	size := binary.BigEndian.Uint32(data)
	if size < 8 || size > longest {
		return nil, data, errors.New("invalid length of startup packet")
	}
	if len(data) < int(size) {
		return nil, data, nil
	}
	f := Fields{data[4:size]}
	s = &Startup{Code: f.Int32(), Parameters: make(map[string]string)}
	if s.Code == CancelRequest {
		s.Key = f.Rest
	}
	for s.Key == nil && len(f.Rest) > 1 {
		name := f.Text()
		s.Parameters[name] = f.Text()
	}
	return s, data[size:], nil
}

// Bytes returns the message. Equal parameters give equal bytes.
func (s *Startup) Bytes() []byte {
	fields := []any{s.Code}
	for _, name := range sorted.Keys(s.Parameters) {
		fields = append(fields, name, s.Parameters[name])
	}
	return New(0, append(fields, byte(0))...)[1:]
}
