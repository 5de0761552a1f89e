//go:build old

package main

// The build tag "old" gives the release that is in production.
const release = "1.4"

// A message is a record as replicas send it to each other.
type message struct {
	Version int64  `json:"version"`
	Value   []byte `json:"value"`
}

func encode(r record) message { return message{Version: r.Revision, Value: r.Value} }

func decode(m message) record { return record{m.Version, m.Value} }
