package checkers

import (
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
)

func TestMeterCountsWhatStatesDoNotShare(t *testing.T) {
	const size = 1 << 16
	type shared struct {
		config *[size]byte
		log    []byte
	}
	common := shared{new([size]byte), make([]byte, size)}
	for name, test := range map[string]struct {
		state func() any
		grows bool
	}{
		"array":    {func() any { return [size]byte{} }, true},
		"pointer":  {func() any { return new([size]byte) }, true},
		"slices":   {func() any { return [][]byte{make([]byte, size)} }, true},
		"map":      {func() any { return map[int]any{1: strings.Repeat("x", size)} }, true},
		"struct":   {func() any { return shared{log: make([]byte, size)} }, true},
		"the same": {func() any { return shared{common.config, common.log[1:]} }, false},
	} {
		var meter stateMeter
		states := []any{test.state(), test.state()}
		first, second := meter.add(states[0]), meter.add(states[1])
		if first < size || first > 3*size || (second >= size) != test.grows {
			t.Errorf("%s: two states take %d and %d bytes", name, first, second)
		}
	}
}

func TestSearchForgetsLargeStatesOfAnyType(t *testing.T) {
	const size, states = 1 << 20, 1000
	var state any = [size]byte{}
	s := newOrderSearch(unlimited(t.Context()), models.Model{Porcupine: porcupine.Model{}})
	s.deadEnds = make(map[uint64][]deadEnd)
	for range states {
		s.remember(deadEnd{state: state})
	}
	if kept := len(s.deadEnds[s.key(deadEnd{})]); kept == 0 || kept*size > searchMemory {
		t.Errorf("it keeps %d states of 1 MB", kept)
	}
}
