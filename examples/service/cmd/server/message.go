//go:build !old

package main

// This file has the planted bug that TestUpgrade finds.
const release = "1.5"

// A message is a record as replicas send it to each other.
type message struct {
	Revision int64  `json:"revision"`
	Version  int64  `json:"version,omitempty"` // the name of Revision in release 1.4
	Value    []byte `json:"value"`
}

func encode(r record) message { return message{Revision: r.Revision, Value: r.Value} }

// decode also understands replicas that have not been upgraded yet.
func decode(m message) record { return record{max(m.Revision, m.Version), m.Value} }
