package requests

import (
	"bytes"
	"encoding/binary"
)

// The types of TLS records, and the size of their header: RFC 8446, section 5.1.
const (
	handshakeRecord = 22
	dataRecord      = 23
	recordHeader    = 5
)

// tlsRecords decodes TLS. It decrypts nothing: the sender has told the recorder what is in each record.
type tlsRecords struct{ inner stream }

// maxLayers allows TLS in a tunnel through a proxy that has TLS itself.
const maxLayers = 2

func newTLS(outer *stream) *tlsRecords {
	sealed := [2]input{{sealed: true}, {sealed: true}}
	return &tlsRecords{stream{connection: outer.connection, inputs: sealed, decoder: sniffer{}, layers: outer.layers + 1}}
}

func (t *tlsRecords) step(s *stream, from side) bool {
	in := &s.inputs[from]
	if len(in.data) < recordHeader {
		return false
	}
	size := recordHeader + int(binary.BigEndian.Uint16(in.data[3:]))
	if len(in.data) < size {
		return false
	}
	record := in.take(size)
	if record[0] != dataRecord {
		return true
	}
	plaintext, known := s.plaintexts.find(record)
	if !known { // another implementation than crypto/tls has made it
		return s.stop()
	}
	if len(plaintext) > 0 {
		t.inner.feed(from, plaintext, in.offset())
	}
	return true
}

// A tag is the end of an encrypted record, which authenticates it. No two different records have the same.
type tag [16]byte

func tagOf(record []byte) (t tag) {
	copy(t[:], record[max(len(record)-len(t), 0):])
	return t
}

// plaintexts are those of the latest records. One is not forgotten when it is found, since a proxy may pass its record on.
type plaintexts struct {
	recent, older map[tag][]byte
	size          int // of recent, in bytes
}

// generation is the size at which the recent plaintexts replace the older ones.
const generation = 16 << 20

// Encrypted is called before a program writes a TLS record that ends with these bytes. Plaintext is empty unless the record
// has data of the application.
func (r *Recorder) Encrypted(end, plaintext []byte) {
	const overhead = 64 // of an entry of the map
	p := &r.plaintexts
	if p.recent == nil || p.size > generation {
		*p = plaintexts{recent: make(map[tag][]byte), older: p.recent}
	}
	p.recent[tagOf(end)] = bytes.Clone(plaintext)
	p.size += overhead + len(plaintext)
}

func (p *plaintexts) find(record []byte) (plaintext []byte, ok bool) {
	plaintext, ok = p.recent[tagOf(record)]
	if !ok {
		plaintext, ok = p.older[tagOf(record)]
	}
	return plaintext, ok
}
