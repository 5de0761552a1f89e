package choice

import (
	"fmt"
)

// A Key identifies a choice in a repro file.
type Key struct {
	Domain  string `json:"domain"`
	Subject string `json:"subject"`
	Index   uint64 `json:"index"`
}

// String returns the key as text: "network loss, 1->3, #17".
func (k Key) String() string { return fmt.Sprintf("%s, %s, #%d", k.Domain, k.Subject, k.Index) }

// An Override is a recorded answer to one choice.
type Override struct {
	Key
	Value uint64 `json:"value"`
}
