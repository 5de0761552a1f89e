package cli

import (
	"strconv"

	"seedbed.example/sim/choice"
)

// exact returns a number for a JSON field whose name ends in Text. JavaScript rounds numbers above 2^53, but no strings.
func exact(n uint64) string { return strconv.FormatUint(n, 10) }

func allExact(numbers []uint64) []string { return emptyNotNull(each(numbers, exact)) }

// choiceOverrideObject is an override as JSON.
type choiceOverrideObject struct {
	choice.Override
	IndexText string `json:"indexText"` // `index` as a string
	ValueText string `json:"valueText"` // `value` as a string
}

func newChoiceOverrideObject(o choice.Override) choiceOverrideObject {
	return choiceOverrideObject{o, exact(o.Index), exact(o.Value)}
}
