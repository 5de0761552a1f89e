package history

import (
	"fmt"
	"strings"

	"seedbed.example/internal/base/prose"
)

// A Step is a micro-operation of a transaction: one read, write or append. It is unrelated to the steps of a report.
type Step struct {
	F     Function // Read, Write or Append
	Key   string   // the name of a register or a list
	Value string   // value written, appended or read; a list is read as [List] formats it
	Found bool     // for a Read that was answered: whether there was a value
}

// stepNames are the functions of steps, as they begin in the text of a transaction.
var stepNames = [...]string{Read: "r", Write: "w", Append: "append"}

// Transaction returns the request for a transaction. It panics if a key has a space, a value a
// comma before a space, or an element of a list a space or a bracket.
func Transaction(steps ...Step) Input { return Input{F: Txn, Value: mustFormat(steps)} }

// Answer returns the answer to a transaction: its micro-operations, with the values read.
func Answer(steps ...Step) Output { return Output{Value: mustFormat(steps)} }

// Steps returns the micro-operations of a transaction, nil for other operations.
func (in Input) Steps() []Step {
	if in.F != Txn {
		return nil
	}
	return mustParse(in.Value)
}

// Steps returns the micro-operations of a transaction that was answered.
func (out Output) Steps() []Step { return mustParse(out.Value) }

func mustParse(text string) []Step {
	steps, err := ParseSteps(text)
	if err != nil {
		panic("history: " + err.Error())
	}
	return steps
}

// List formats a list as transactions read it, such as [1 2].
func List(elements ...string) string {
	var b strings.Builder
	size := 2
	for _, element := range elements {
		size += len(element) + 1
	}
	b.Grow(size)
	b.WriteByte('[')
	for i, element := range elements {
		if i > 0 {
			b.WriteByte(' ')
		}
		b.WriteString(element)
	}
	b.WriteByte(']')
	return b.String()
}

func mustFormat(steps []Step) string {
	text, err := formatSteps(steps)
	if err != nil {
		panic("history: " + err.Error())
	}
	return text
}

// formatSteps returns the text that [ParseSteps] reads.
func formatSteps(steps []Step) (string, error) {
	var b strings.Builder
	size := 0
	for i := range steps {
		size += len(", append  ") + len(steps[i].Key) + len(steps[i].Value)
	}
	b.Grow(size)
	for i := range steps {
		s := &steps[i]
		if err := s.check(); err != nil {
			return "", err
		}
		if i > 0 {
			b.WriteString(", ")
		}
		b.WriteString(stepNames[s.F])
		b.WriteByte(' ')
		b.WriteString(s.Key)
		if s.F != Read || s.Found {
			b.WriteByte(' ')
			b.WriteString(s.Value)
		}
	}
	return b.String(), nil
}

// check returns an error if the step has no text that can be parsed again.
func (s Step) check() error {
	switch {
	case int(s.F) >= len(stepNames):
		return fmt.Errorf("%v in a transaction: want read, write or append", s.F)
	case s.Key == "" || strings.Contains(s.Key, " "):
		return fmt.Errorf("key %s: want one without spaces", prose.Excerpt(s.Key))
	case strings.Contains(s.Value, ", "):
		return fmt.Errorf("value %s: want one without a comma before a space", prose.Excerpt(s.Value))
	case s.F == Append && !isElement(s.Value):
		return fmt.Errorf("element %s of a list: want one without spaces and brackets", prose.Excerpt(s.Value))
	}
	return nil
}

func isElement(value string) bool {
	for i := range len(value) { // elements are so short that strings.ContainsAny is slower
		if b := value[i]; b == ' ' || b == '[' || b == ']' {
			return false
		}
	}
	return value != ""
}

// ParseSteps returns the micro-operations of a transaction from the value of its [Input] or [Output]:
// "r x, w y 1, append z 2" reads x, writes 1 to y and appends 2 to z. In an answer, "r x 7" has
// read 7, "r x [1 2]" a list, and "r x" nothing.
func ParseSteps(text string) ([]Step, error) {
	if text == "" {
		return nil, nil
	}
	steps := make([]Step, 0, 1+strings.Count(text, ","))
	for part := range strings.SplitSeq(text, ", ") {
		s, ok := parseStep(part)
		if !ok {
			return nil, fmt.Errorf(`%s: want micro-operations such as "r x", "w y 1" and "append z 2", separated by a comma and a space`, prose.Excerpt(part))
		}
		steps = append(steps, s)
	}
	return steps, nil
}

// parseStep reads one step, and reports whether it is well formed.
func parseStep(text string) (s Step, ok bool) {
	name, rest, _ := strings.Cut(text, " ")
	s.Key, s.Value, s.Found = strings.Cut(rest, " ")
	switch name {
	case "r":
		s.F = Read
	case "w":
		s.F = Write
	case "append":
		s.F = Append
	default:
		return s, false
	}
	if s.Key == "" || s.F != Read && !s.Found || s.F == Append && !isElement(s.Value) {
		return s, false
	}
	s.Found = s.Found && s.F == Read
	return s, true
}
