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
