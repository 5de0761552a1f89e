package historycheck

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/histories/historyfile"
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

// TakesInitial reports whether the objects of the question can have initial values.
func (q *Question) TakesInitial() bool {
	_, ok := q.setter()
	return ok
}

func (q *Question) setter() (f history.Function, ok bool) {
	f, ok = setters[q.Name]
	if !ok {
		f, ok = setters[q.Checker()]
	}
	return f, ok
}

func parseInitial(flags []string, q *Question, r *historyfile.Recording) (v initialValues, err error) {
	if len(flags) == 0 {
		return v, nil
	}
	f, ok := q.setter()
	if !ok {
		return v, fmt.Errorf("--initial: the model %s has no initial values", q.Name)
	}
	objects := objectsOf(r.History, f)
	v.byName = make(map[string][]string)
	type target struct {
		name  string
		named bool
	}
	given := make(map[target]string)
	for _, flag := range flags {
		key, text, named := strings.Cut(flag, "=")
		if _, err := strconv.Unquote(flag); err == nil || !named {
			key, text, named = "", flag, false
		}
		name, found := objectNamed(key, objects, r)
		if named && !found {
			return v, fmt.Errorf("--initial %s: the history has no key %q: want one of its keys, such as %s",
				flag, key, examples(objects))
		}
		if earlier, ok := given[target{name, named}]; ok && !addsElement(f) {
			return v, fmt.Errorf("--initial %s: the initial value is already %s: want only one", flag, earlier)
		}
		given[target{name, named}] = text
		values, err := valuesOf(text, f, r)
		if err != nil {
			return v, fmt.Errorf("--initial %s: %w", flag, err)
		}
		if named {
			v.byName[name] = append(v.byName[name], values...)
		} else {
			v.others = append(v.others, values...)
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

func addsElement(f history.Function) bool {
	return f == history.Append || f == history.Enqueue || f == history.Insert
}

// valuesOf returns the values that the setter f gets for the text of a flag, as the history spells them.
func valuesOf(text string, f history.Function, r *historyfile.Recording) ([]string, error) {
	l, err := r.ParseLiteral(text)
	hasSeparator := func(element string) bool { return strings.ContainsAny(element, " []") }
	switch {
	case err != nil || l.Nil:
		return nil, err
	case l.Elements != nil && addsElement(f):
		return l.Elements, nil
	case ofJepsen(r) && f == history.Txn && slices.ContainsFunc(l.Elements, hasSeparator):
		return nil, errors.New("want elements without spaces and brackets")
	case l.Elements != nil && f == history.Txn:
		return []string{l.Text}, nil
	case ofJepsen(r) && !addsElement(f) && (l.Elements != nil || strings.HasPrefix(l.Text, "{")):
		return nil, errors.New("want a number, a string, a keyword or nil")
	case r.Format == historyfile.JSONLines && (l.Elements != nil || f == history.Txn):
		return []string{text}, nil // in the file, it is a string or a part of one
	default:
		return []string{l.Text}, nil
	}
}

// objectNamed returns the name that the history has for a key.
func objectNamed(key string, objects []object, r *historyfile.Recording) (name string, found bool) {
	names := []string{key}
	if l, err := r.ParseLiteral(key); err == nil && !l.Nil {
		names = append(names, l.Text)
	}
	for _, name := range append(names, withAndWithoutQuotes(key)...) {
		if slices.ContainsFunc(objects, func(o object) bool { return o.name == name }) {
			return name, true
		}
	}
	for _, o := range objects { // in a transaction, the spaces of a key are escaped
		if sameString(o.name, key) || sameString(o.name, strconv.Quote(key)) {
			return o.name, true
		}
	}
	return key, false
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
