package history

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
)

// jepsenLogger is the name of the logger for operations in Jepsen's logs.
const jepsenLogger = "jepsen.util"

// decodeJepsenLog reads the log of a Jepsen test of one register. A line is
//
//	INFO  jepsen.util - PROCESS TYPE FUNCTION VALUE
//
// separated by spaces or tabs. The nemesis, and lines of other loggers that
// are no operations, are ignored. If a cas fails and repeats its values, it found
// another value, which is an answer. Other operations that fail did not take
// effect.
func decodeJepsenLog(r io.Reader) (*Recording, error) {
	rec := newRecorder()
	lines, ended, err := eachLine(r, rec.jepsenLine)
	if err != nil {
		return nil, err
	}
	if !ended {
		return nil, &LineError{lines, errors.New("the last line has no newline: the log is truncated")}
	}
	return rec.recording(JepsenLog, "cas-register", lines)
}

func (r *recorder) jepsenLine(text string) error {
	fields := strings.Fields(text)
	if len(fields) < 3 || fields[2] != "-" {
		return fmt.Errorf("%s: want INFO  jepsen.util - PROCESS TYPE FUNCTION VALUE", excerpt(text))
	}
	logger := fields[1]
	fields = fields[3:]
	switch {
	case len(fields) > 2 && fields[0] == nemesis:
		return checkNemesis(fields[1], fields[2], registerFunction)
	case len(fields) > 0 && fields[0] == nemesis:
		return nil
	case logger == jepsenLogger:
	case len(fields) > 2 && slices.Contains([]string{":invoke", ":ok", ":fail", ":info"}, fields[1]):
		return fmt.Errorf("an operation of the logger %s: want all of them from %s", excerpt(logger), jepsenLogger)
	default:
		return nil
	}
	if len(fields) < 4 {
		return fmt.Errorf("%s: want PROCESS TYPE FUNCTION VALUE after the dash", excerpt(text))
	}
	client, err := strconv.Atoi(fields[0])
	if err != nil {
		return fmt.Errorf("process %s: want a number, or :nemesis", excerpt(fields[0]))
	}
	f, err := registerFunction(fields[2])
	if err != nil {
		return err
	}
	return r.jepsenLogged(client, fields[1], f, fields[3:])
}

// registerFunction returns the function of a register with that name.
func registerFunction(word string) (Function, error) {
	switch word {
	case ":read":
		return Read, nil
	case ":write":
		return Write, nil
	case ":cas":
		return CAS, nil
	default:
		return 0, fmt.Errorf("function %s: want :read, :write or :cas", excerpt(word))
	}
}

func (r *recorder) jepsenLogged(client int, kind string, f Function, value []string) error {
	if kind != ":invoke" {
		if err := r.returns(client, f); err != nil {
			return err
		}
	}
	switch {
	case kind == ":info":
		return r.end(client, 0, Unknown, Output{})
	case kind == ":fail" && f != CAS:
		return r.end(client, 0, Failed, Output{})
	case kind == ":ok" && f == Read:
		out, err := registerRead(value)
		if err != nil {
			return err
		}
		return r.end(client, 0, OK, out)
	}
	in, err := registerInput(f, value)
	switch {
	case err != nil:
		return err
	case kind == ":invoke":
		return r.invoke(client, 0, in)
	case kind != ":ok" && kind != ":fail":
		return fmt.Errorf("type %s: want :invoke, :ok, :fail or :info", excerpt(kind))
	}
	if err := r.repeats(client, in); err != nil {
		return err
	}
	return r.end(client, 0, OK, Output{Applied: f == CAS && kind == ":ok"})
}

func registerInput(f Function, value []string) (Input, error) {
	switch {
	case f == Read && len(value) == 1 && value[0] == "nil":
		return Input{F: Read}, nil
	case f == Write && len(value) == 1:
		if n, ok := number(value[0]); ok {
			return Input{F: Write, Value: n}, nil
		}
	case f == CAS && len(value) == 2:
		old, opened := strings.CutPrefix(value[0], "[")
		value, closed := strings.CutSuffix(value[1], "]")
		old, isNumber := number(old)
		value, areNumbers := number(value)
		if opened && closed && isNumber && areNumbers {
			return Input{F: CAS, Old: old, Value: value}, nil
		}
	}
	return Input{}, fmt.Errorf("value %s of a %v: want nil for a read, a number for a write, [OLD NEW] for a cas", excerpt(strings.Join(value, " ")), f)
}

func registerRead(value []string) (Output, error) {
	if len(value) == 1 && value[0] == "nil" {
		return Output{}, nil
	}
	if n, ok := number(value[0]); ok && len(value) == 1 {
		return Output{Value: n, Found: true}, nil
	}
	return Output{}, fmt.Errorf("value %s of an :ok :read: want nil or a number", excerpt(strings.Join(value, " ")))
}

// number returns an integer in its usual form, and whether word is one.
func number(word string) (string, bool) {
	n, err := strconv.ParseInt(word, 10, 64)
	return strconv.FormatInt(n, 10), err == nil
}
