package models

import (
	"fmt"
	"reflect"

	"seedbed.example/sim/history"
)

// Describe formats an operation with its answer: read x -> "1". An unknown
// answer is a question mark. Operations of other types are formatted by their String
// method, or with the names of their type and fields.
func Describe(input, output any) string {
	in, ok := input.(history.Input)
	switch {
	case ok:
	case output == nil:
		return text(input)
	case output == any(history.Unknown):
		return text(input) + " -> ?"
	default:
		return text(input) + " -> " + text(output)
	}
	out, known := output.(history.Output)
	if !known {
		return in.String() + " -> ?"
	}
	switch in.F {
	case history.Read, history.Propose, history.Dequeue, history.Drain, history.Generate:
		if out.Found {
			return fmt.Sprintf("%v -> %q", in, out.Value)
		}
		return in.String() + " -> nothing"
	case history.Acquire:
		if out.Found {
			return fmt.Sprintf("%v -> token %s", in, out.Value)
		}
		return in.String()
	case history.Poll, history.SendPoll:
		return fmt.Sprintf("%v -> [%s]", in, out.Value)
	case history.Txn, history.Send:
		in.Value = out.Value
		return in.String()
	case history.CAS, history.Transfer:
		if out.Applied {
			return in.String() + " -> done"
		}
		return in.String() + " -> refused"
	default:
		return in.String()
	}
}

func text(v any) string {
	if _, named := v.(fmt.Stringer); named || reflect.ValueOf(v).Kind() != reflect.Struct {
		return fmt.Sprint(v)
	}
	return reflect.TypeOf(v).Name() + fmt.Sprintf("%+v", v)
}
