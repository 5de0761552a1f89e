package bank

import (
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch describes the bank for the picture of the cluster.
func (b *Bank) sketch(s *sketch.Sketch) {
	s.Field("balance", "$%d", b.Books.Amount)
	s.Field("debited", "%s", transfers(len(b.Books.Debited)))
	s.Field("credited", "%s", transfers(len(b.Books.Credits)))
	next, ok := b.Next()
	switch {
	case !ok:
		s.Field("outbox", "empty")
	case b.Unsent() == 1:
		_, e, _ := parseChange(next.Body)
		s.Short("outbox", "$%d of transfer %s", e.Amount, e.ID)
	default:
		s.Field("outbox", "%s", transfers(b.Unsent()))
	}
}

func transfers(n int) string {
	if n == 0 {
		return sketch.None
	}
	return prose.Count(n, "transfer")
}
