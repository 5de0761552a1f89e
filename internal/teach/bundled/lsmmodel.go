package bundled

import (
	"strings"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// An lsmScan is an operation that reads all rows at one moment.
type lsmScan struct{}

func (lsmScan) String() string { return "scan" }

// An lsmRows is what an [lsmScan] has returned.
type lsmRows string

func (r lsmRows) String() string {
	if r == "" {
		return "nothing"
	}
	return string(r)
}

// rowsModel specifies a store with all its rows. The state is the rows in the order of their keys,
// each followed by a space, such as "k1=1.2 k3=4.1 ". A scan returns it without the last space.
func rowsModel() models.Model {
	return models.New("rows", porcupine.Model{
		Partition: func(all []porcupine.Operation) [][]porcupine.Operation { return [][]porcupine.Operation{observed(all)} },
		Init:      func() any { return "" },
		Step: func(state, input, output any) (bool, any) {
			rows := state.(string)
			in, ok := input.(history.Input)
			if !ok {
				return output == any(history.Unknown) || output == lsmRows(strings.TrimSuffix(rows, " ")), state
			}
			from, to, value := findRow(rows, in.Key)
			switch in.F {
			case history.Read:
				out, known := output.(history.Output)
				return !known || out.Found == (from < to) && out.Value == value, state
			case history.Write:
				return true, rows[:from] + in.Key + "=" + in.Value + " " + rows[to:]
			default:
				return true, rows[:from] + rows[to:]
			}
		},
		Equal: func(a, b any) bool { return a == b },
		DescribeState: func(state any) string {
			return lsmRows(strings.TrimSuffix(state.(string), " ")).String()
		},
	})
}

// findRow returns where the row with a key is, or where it would be, and its value.
func findRow(rows, key string) (from, to int, value string) {
	for from < len(rows) {
		end := from + strings.Index(rows[from:], " ") + 1
		if name, value, _ := strings.Cut(rows[from:end-1], "="); name == key {
			return from, end, value
		} else if name > key {
			break
		}
		from = end
	}
	return from, from, ""
}

// observed leaves out the operations of unknown outcome that nobody can have noticed: reads, and writes of a
// value that was never read. If it was, the write took effect before that read returned. So the rest is
// linearizable if and only if all operations are, and that is much easier to decide.
func observed(all []porcupine.Operation) (rest []porcupine.Operation) {
	read := make(map[string]int64) // when the first operation returned that has read a value
	see := func(value string, at int64) {
		if first, seen := read[value]; !seen || at < first {
			read[value] = at
		}
	}
	for _, op := range all {
		switch out := op.Output.(type) {
		case history.Output:
			see(out.Value, op.Return)
		case lsmRows:
			for row := range strings.FieldsSeq(string(out)) {
				_, value, _ := strings.Cut(row, "=")
				see(value, op.Return)
			}
		}
	}
	for _, op := range all {
		if in, _ := op.Input.(history.Input); op.Output == any(history.Unknown) && in.F != history.Delete {
			at, seen := read[in.Value]
			if in.F != history.Write || !seen {
				continue
			}
			op.Output, op.Return = history.Output{}, at
		}
		rest = append(rest, op)
	}
	return rest
}
