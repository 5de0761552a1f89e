package shrinker

import (
	"slices"

	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim/choice"
)

func isOperation(key choice.Key) bool {
	_, ok := runspec.ClientOf(key)
	return ok
}

// removeOperations removes operations of clients.
func (sh *shrinker) removeOperations(choices []choice.Override) bool {
	return sh.makeBenign(choices, func(o choice.Override) choice.Key {
		if isOperation(o.Key) {
			return o.Key
		}
		return choice.Key{}
	})
}

// cutHistory removes, in one run, the operations that begin after the violation. There are some if a check has found it
// in the history, when the run was over.
func (sh *shrinker) cutHistory(choices []choice.Override) bool {
	m := sh.measurement()
	needed := m.invoked + m.clients // a client may draw its next operation long before it begins
	later := make(map[choice.Key]bool)
	for _, d := range m.decisions {
		if !isOperation(d.Key) || d.Value == 0 {
			continue
		}
		if needed > 0 {
			needed--
		} else {
			later[d.Key] = true
		}
	}
	if len(later) == 0 {
		return false
	}
	config := sh.best
	config.Choices = sh.calm()
	config.Overrides = slices.DeleteFunc(slices.Clone(choices), func(o choice.Override) bool { return later[o.Key] })
	return sh.tryOne(config)
}
