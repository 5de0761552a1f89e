package models

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim/history"
)

// databases specifies databases of several registers and lists, in which a transaction reads,
// writes and appends to any of them at one moment: see [history.Transaction]. The state is those
// that have a value, sorted by name. A list is held as it is read, such as [1 2].
func databases() specification {
	return specification{
		step:  database,
		equal: func(a, b any) bool { return slices.Equal(registersOf(a), registersOf(b)) },
		hash: func(state any) (hash uint64) {
			for _, r := range registersOf(state) {
				hash = hashText(hashText(hash, r.name)+1, r.value) + 1
			}
			return hash
		},
		describe: func(state any) string {
			var texts []string
			for _, r := range registersOf(state) {
				texts = append(texts, r.name+"="+r.value)
			}
			if texts == nil {
				return "nothing"
			}
			return strings.Join(texts, " ")
		},
		validate: validateTransaction,
	}
}

type register struct{ name, value string }

func registersOf(state any) []register {
	all, _ := state.([]register)
	return all
}

func database(state, input any, out history.Output, known bool) (bool, any) {
	in := input.(history.Input)
	if in.F != history.Txn {
		return false, state
	}
	all, copied := registersOf(state), false
	text := in.Value
	if known {
		text = out.Value
	}
	steps, err := history.ParseSteps(text)
	if err != nil {
		return false, state
	}
	for _, s := range steps {
		at, found := slices.BinarySearchFunc(all, s.Key, func(r register, name string) int { return strings.Compare(r.name, name) })
		if s.F == history.Read {
			value := ""
			if found {
				value = all[at].value
			}
			if known && (found != s.Found || value != s.Value) && (found || s.Value != history.List()) {
				return false, state
			}
			continue
		}
		if !copied {
			all, copied = slices.Clone(all), true
		}
		if !found {
			all = slices.Insert(all, at, register{name: s.Key})
		}
		if s.F == history.Append {
			s.Value = appended(all[at].value, s.Value)
		}
		all[at].value = s.Value
	}
	return true, all
}

// appended returns a list with one more element. What is no list is replaced.
func appended(list, element string) string {
	if before, ok := strings.CutSuffix(list, "]"); ok && before != "[" {
		return before + " " + element + "]"
	}
	return history.List(element)
}

// validateTransaction requires steps that have a meaning, and the same ones in an answer.
func validateTransaction(in history.Input, out history.Output, known bool) string {
	if !isPlainCall(in.Value) {
		called, err := history.ParseSteps(in.Value)
		if err != nil {
			return err.Error()
		}
		for _, s := range called {
			if s.Found {
				return fmt.Sprintf("it reads %s with the value %q: want only the answer to have one", s.Key, s.Value)
			}
		}
	}
	if known && !answers(out.Value, in.Value) {
		return fmt.Sprintf("the answer is [%s]: want the same micro-operations, with the values read", out.Value)
	}
	return ""
}

// isPlainCall reports whether a text is certain to be a valid call. It saves parsing the usual ones.
func isPlainCall(text string) bool {
	for {
		name, rest := cutWord(text)
		words := 2
		if name == "r" {
			words = 1
		} else if name != "w" && name != "append" {
			return false
		}
		for range words {
			var word string
			if !strings.HasPrefix(rest, " ") {
				return false
			} else if word, rest = cutWord(rest[1:]); word == "" {
				return false
			}
		}
		var more bool
		if text, more = strings.CutPrefix(rest, ", "); !more {
			return rest == ""
		}
	}
}

// cutWord cuts a text before its first space, comma or bracket.
func cutWord(text string) (word, rest string) {
	for i := range len(text) {
		if c := text[i]; c == ' ' || c == ',' || c == '[' || c == ']' {
			return text[:i], text[i:]
		}
	}
	return text, ""
}

// answers reports whether a text has the steps of a valid call, and at most a value more in each read. It parses
// neither, because answers can be long.
func answers(answer, call string) bool {
	for {
		step, calls, more := strings.Cut(call, ", ")
		answered, rest, moreAnswers := strings.Cut(answer, ", ")
		value, same := strings.CutPrefix(answered, step)
		if !same || more != moreAnswers || value != "" && (value[0] != ' ' || !strings.HasPrefix(step, "r ")) {
			return false
		}
		if !more {
			return true
		}
		call, answer = calls, rest
	}
}
