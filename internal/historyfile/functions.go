package historyfile

import (
	"fmt"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// functions has the fields that the call of each function has in JSON, and the one that all its answers have. Answers
// with "found" also have "value" if found is true.
var functions = [...]struct {
	input  []string
	output string
}{
	history.Read:     {nil, "found"},
	history.Write:    {[]string{"value"}, ""},
	history.Append:   {[]string{"value"}, ""},
	history.CAS:      {[]string{"old", "value"}, "applied"},
	history.Delete:   {nil, ""},
	history.Propose:  {[]string{"value"}, "found"},
	history.Enqueue:  {[]string{"value"}, ""},
	history.Dequeue:  {nil, "found"},
	history.Add:      {[]string{"amount"}, ""},
	history.Deposit:  {[]string{"to", "amount"}, ""},
	history.Transfer: {[]string{"from", "to", "amount"}, "applied"},
	history.Acquire:  {[]string{"value"}, "found"},
	history.Release:  {[]string{"value"}, ""},
	history.Txn:      {[]string{"value"}, "value"},

	history.Insert:    {[]string{"value"}, ""},
	history.Drain:     {nil, "found"},
	history.Generate:  {nil, "found"},
	history.Send:      {[]string{"value"}, "value"},
	history.Poll:      {nil, "value"},
	history.SendPoll:  {[]string{"value"}, "value"},
	history.Assign:    {[]string{"value"}, ""},
	history.Subscribe: {[]string{"value"}, ""},
}

// unknownFunction returns the error for a name that no function has in JSON.
func unknownFunction(name string) error {
	var names []string
	for f := range functions {
		names = append(names, history.Function(f).String())
	}
	last := len(names) - 1
	return fmt.Errorf("f %s: want %s or %s", prose.Excerpt(name), strings.Join(names[:last], ", "), names[last])
}

// functionNames has the names of functions in a format, by their first bytes. That is faster than a map, since few
// names share one.
type functionNames [256][]namedFunction

type namedFunction struct {
	name string
	f    history.Function
}

func newFunctionNames(all map[string]history.Function) *functionNames {
	names := new(functionNames)
	for name, f := range all { //seedbed:allow the order decides nothing
		names[name[0]] = append(names[name[0]], namedFunction{name, f})
	}
	return names
}

func (n *functionNames) find(name []byte) (f history.Function, known bool) {
	if len(name) > 0 {
		for _, named := range n[name[0]] {
			if named.name == string(name) {
				return named.f, true
			}
		}
	}
	return 0, false
}
