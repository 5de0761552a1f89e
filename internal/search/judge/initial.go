package judge

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/sim/history"
)

// initialValues are the values of --initial.
type initialValues struct {
	byName     map[string][]string
	others     []string        // for the names that byName does not have
	operations []history.Input // that set them
}

func (v initialValues) of(name string) []string {
	if values, ok := v.byName[name]; ok {
		return values
	}
	return v.others
}

// single returns the value of a register or a list of transactions.
func (v initialValues) single(name string) (value string, ok bool) {
	if values := v.of(name); len(values) > 0 {
		return values[0], true
	}
	return "", false
}

// setters has the operation that gives an object an initial value, by the name of the model or the checker.
var setters = map[string]history.Function{
	"register": history.Write, "cas-register": history.Write, "kv": history.Write, "consensus": history.Propose,
	"append-list": history.Append, "transactions": history.Txn, "mutex": history.Acquire,
	"counter": history.Add, "counter-bounds": history.Add, "bank": history.Deposit, "bank-total": history.Deposit,
	"queue": history.Enqueue, "unordered-queue": history.Enqueue, "total-queue": history.Enqueue,
	"set": history.Insert, "set-full": history.Insert, "comments": history.Insert,
}

func parseInitial(flags []string, q *Question, h *history.History) (v initialValues, err error) {
	if len(flags) == 0 {
		return v, nil
	}
	f, ok := setters[q.Name]
	if !ok {
		f, ok = setters[q.Checker()]
	}
	if !ok {
		return v, fmt.Errorf("--initial: the model %s has no initial values", q.Name)
	}
	objects := objectsOf(h, f)
	v.byName = make(map[string][]string)
	for _, flag := range flags {
		name, value, named := strings.Cut(flag, "=")
		var values []string
		switch {
		case !named:
			values = append(v.others, flag)
			v.others = values
		case slices.ContainsFunc(objects, func(o object) bool { return o.name == name }):
			values = append(v.byName[name], value)
			v.byName[name] = values
		default:
			return v, fmt.Errorf("--initial %s: the history has no key %q: want one of its keys, such as %s",
				flag, name, examples(objects))
		}
		if len(values) > 1 && f != history.Append && f != history.Enqueue && f != history.Insert {
			return v, fmt.Errorf("--initial %s: the initial value is already %s: want only one", flag, values[0])
		}
	}
	for _, o := range objects {
		for _, value := range v.of(o.name) {
			in, err := o.setter(f, value)
			if err != nil {
				return v, fmt.Errorf("--initial %s: %w", value, err)
			}
			v.operations = append(v.operations, in)
		}
	}
	if q.Property == nil {
		if err := q.Model.Accepts(new(history.History).After(v.operations...)); err != nil {
			return v, fmt.Errorf("--initial: %w", err)
		}
	}
	return v, nil
}

// An object is something that can have an initial value. Its name is its key, except for an account of a bank
// and for a register or list of a database.
type object struct{ key, name string }

// objectsOf returns the objects of a history in the order of their first use.
func objectsOf(h *history.History, setter history.Function) (all []object) {
	seen := make(map[object]bool)
	for _, op := range h.Operations() {
		in := inputOf(op)
		add := func(name string) {
			if o := (object{in.Key, name}); !seen[o] {
				seen[o], all = true, append(all, o)
			}
		}
		switch {
		case setter == history.Txn:
			for _, s := range in.Steps() {
				add(s.Key)
			}
		case setter != history.Deposit:
			add(in.Key)
		case in.F == history.Transfer:
			add(in.From)
			add(in.To)
		case in.F == history.Deposit:
			add(in.To)
		default:
			out, _ := op.Output.(history.Output)
			accounts, _ := history.ParseAccounts(out.Value) // the check reports an error
			for _, a := range accounts {
				add(a.Name)
			}
		}
	}
	return all
}

func examples(objects []object) string {
	var names []string
	for _, o := range objects[:min(len(objects), 3)] {
		names = append(names, strconv.Quote(o.name))
	}
	return strings.Join(names, ", ")
}

func (o object) setter(f history.Function, value string) (in history.Input, err error) {
	in = history.Input{F: f, Key: o.key}
	switch f {
	case history.Add, history.Deposit:
		if f == history.Deposit {
			in.To = o.name
		}
		if in.Amount, err = strconv.ParseInt(value, 10, 64); err != nil {
			return in, errors.New("want an integer of 64 bits")
		}
	case history.Txn:
		if strings.Contains(value, ", ") {
			return in, errors.New("want a value without a comma before a space, or a list such as [1 2]")
		}
		in.Value = history.Transaction(history.Step{F: history.Write, Key: o.name, Value: value}).Value
	default:
		in.Value = value
	}
	return in, nil
}
