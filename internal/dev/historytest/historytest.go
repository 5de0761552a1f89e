// Package historytest writes histories for the tests of their readers.
package historytest

import (
	"encoding/json"
	"strings"

	"seedbed.example/sim/history"
)

// JSONLines returns a history as JSON lines. Events also have the fields that their function does not use.
func JSONLines(h *history.History, model string) string {
	type line map[string]any
	lines := map[uint64]line{}
	for _, op := range h.Operations() {
		in := op.Input.(history.Input)
		lines[op.Invoked] = line{
			"client": op.Client, "at": op.Call, "event": "invoke", "f": in.F.String(), "final": in.Final,
			"key": in.Key, "value": in.Value, "old": in.Old, "from": in.From, "to": in.To, "amount": in.Amount,
		}
		if op.Returned == 0 {
			continue
		}
		end := line{"client": op.Client, "at": op.Return, "event": op.Outcome.String()}
		if out, ok := op.Output.(history.Output); ok {
			end["value"], end["found"], end["applied"] = out.Value, out.Found, out.Applied
		}
		lines[op.Returned] = end
	}
	lines[0] = line{"seedbed-history": 1, "model": model, "events": len(lines)}
	var text strings.Builder
	for i := range uint64(len(lines)) {
		_ = json.NewEncoder(&text).Encode(lines[i]) // these values can all be encoded
	}
	return text.String()
}
