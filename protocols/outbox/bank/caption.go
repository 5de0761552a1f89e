package bank

import (
	"fmt"
	"strconv"
	"strings"

	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/protocols/outbox"
)

// caption describes the messages that name a bank or carry a credit.
func caption(v any, name sketch.Names) string {
	switch m := v.(type) {
	case *Transfer:
		return fmt.Sprintf("transfer %s: $%d to %s", m.ID, m.Amount, name(uint64(m.To)))
	case *outbox.Publish:
		return describeCredit(m.Message, name)
	case *outbox.Deliver:
		return describeCredit(m.Message, name)
	}
	return ""
}

func describeCredit(m outbox.Message, name sketch.Names) string {
	_, e, err := parseChange(m.Body)
	if err != nil {
		return ""
	}
	to, err := strconv.ParseUint(strings.TrimPrefix(m.Topic, "node "), 10, 64) // the inverse of Topic
	if err != nil {
		return ""
	}
	return fmt.Sprintf("credit $%d to %s for transfer %s", e.Amount, name(to), e.ID)
}
