package isolation

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/sim/history"
)

// asJepsenFiles returns a history of lists as Jepsen writes it, and the same events in JSON.
func asJepsenFiles(h *history.History) (edn, inJSON []byte) {
	events := make([]string, 2*h.Len()+1)
	event := func(position uint64, kind string, client int, steps []history.Step) {
		var texts []string
		for _, s := range steps {
			name := map[history.Function]string{history.Read: "r", history.Append: "append"}[s.F]
			texts = append(texts, fmt.Sprintf("[:%s %s %s]", name, s.Key, cmp.Or(s.Value, "nil")))
		}
		events[position] = fmt.Sprintf("{:index %d, :time %d, :type :%s, :process %d, :f :txn, :value [%s]}\n",
			position, 50_000*position, kind, client, strings.Join(texts, " "))
	}
	for _, op := range h.Operations() {
		event(op.Invoked, "invoke", op.Client, op.Input.(history.Input).Steps())
		if op.Outcome == history.OK {
			event(op.Returned, "ok", op.Client, stepsOf(&op))
		}
	}
	text := strings.Join(events, "")
	toJSON := strings.NewReplacer(":index ", `"index":`, ", :time ", `,"time":`, ", :type ", `,"type":`,
		", :process ", `,"process":`, ", :f ", `,"f":`, ", :value ", `,"value":`,
		":invoke", `"invoke"`, ":ok", `"ok"`, ":txn", `"txn"`, ":append", `"append"`, ":r", `"r"`, "nil", "null", " ", ",")
	return []byte(text), []byte(toJSON.Replace(text))
}

// BenchmarkFile reads and checks 100,000 transactions on lists. The baseline only decodes the same events with
// encoding/json, and keeps none.
func BenchmarkFile(b *testing.B) {
	edn, inJSON := asJepsenFiles(simulate(store{lists: true}, 100_000, 10))
	b.Run("read and check", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			r, err := historyfile.Decode(bytes.NewReader(edn), historyfile.JepsenEDN)
			if err != nil {
				b.Fatal(err)
			}
			verdict, found := Check(r.History, StrictSerializable)()
			if verdict != checkers.Holds {
				b.Fatal(verdict, found)
			}
		}
	})
	b.Run("baseline", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			decoder := json.NewDecoder(bytes.NewReader(inJSON))
			var err error
			for err == nil {
				var event any
				err = decoder.Decode(&event)
			}
			if err != io.EOF {
				b.Fatal(err)
			}
		}
	})
}
