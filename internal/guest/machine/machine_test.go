package machine

import (
	"debug/elf"
	"slices"
	"testing"
)

// Programs themselves are tested in sim/machinetest, with the changed Go runtime.

func TestVariablesOfPrograms(t *testing.T) {
	shared := map[string]bool{
		"runtime.allgs":                                true,
		"internal/poll.errNetClosing":                  true,
		"testing.timeout":                              true,
		"testings.own":                                 false,
		"encoding/json.fieldCache":                     true,
		"encoding/gob.typeLock":                        false,
		"net/http.DefaultTransport":                    false,
		"main.x":                                       false,
		"go:buildid":                                   true,
		"type:.eqfunc8":                                true,
		"example.com/a..typeAssert.0":                  true,
		"seedbed.example/sim.machines":                 true,
		"seedbed.example/sim/machinetest.requests":     false,
		"seedbed.example/sim/machinetest_test.request": false,
		"seedbed.example/examples/logstore.x":          false,
		"seedbed.exampleother.x":                       false,
	}
	for symbol, want := range shared {
		if got := isShared(symbol); got != want {
			t.Errorf("isShared(%q) is %t, want %t", symbol, got, want)
		}
	}
}

func TestGapsAreWhatNoSymbolHas(t *testing.T) {
	symbols := []elf.Symbol{{Value: 100, Size: 20}, {Value: 120, Size: 4}, {Value: 160, Size: 8}, {Value: 168, Size: 8}}
	got := gaps(symbols, 64)
	want := []piece{{address: 64, size: 32}, {address: 128, size: 32}}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
