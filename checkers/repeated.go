package checkers

import (
	"fmt"
	"strings"

	"seedbed.example/sim/history"
)

// repeated explains that an append of the counterexample took effect more than
// once: every way to compose the value from the writes and appends so far uses
// that append at least twice.
func repeated(value string, c *Counterexample, operations []history.Operation) string {
	for i := range c.Operations {
		op := &c.Operations[i]
		if function(op.Input) != history.Append || input(op).Value == "" || strings.Count(value, input(op).Value) < 2 {
			continue
		}
		if once, often := composable(value, op, c, operations); often && !once {
			return fmt.Sprintf(": %s took effect more than once", c.cite(op))
		}
	}
	return ""
}

// composable reports whether the value can be composed of writes and appends
// with repeated used at most once, and with repeated used more often.
func composable(value string, repeated *history.Operation, c *Counterexample, operations []history.Operation) (once, often bool) {
	// uses[n][i] reports whether value[:i] can be composed with n uses of
	// repeated; n = 2 stands for two or more.
	var uses [3][]bool
	for n := range uses {
		uses[n] = make([]bool, len(value)+1)
	}
	uses[0][0] = true
	for at := range len(value) {
		for i := range operations {
			piece := &operations[i]
			text := input(piece).Value
			fits := function(piece.Input) == history.Append || at == 0
			if !fits || text == "" || !strings.HasPrefix(value[at:], text) ||
				!mayWrite(piece, value) || piece.Outcome == history.Failed || piece.Invoked > c.Unexplained.Returned {
				continue
			}
			for n := range uses {
				if !uses[n][at] {
					continue
				}
				if piece.Invoked == repeated.Invoked {
					n = min(n+1, 2)
				}
				uses[n][at+len(text)] = true
			}
		}
	}
	end := len(value)
	return uses[0][end] || uses[1][end], uses[2][end]
}
