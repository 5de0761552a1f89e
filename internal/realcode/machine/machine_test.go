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

func TestTargetsOfInstructions(t *testing.T) {
	for architecture, test := range map[string]struct {
		code []byte
		want []uintptr
	}{
		"amd64": {[]byte{
			0x48, 0x8d, 0x05, 0x00, 0x10, 0x00, 0x00, // LEAQ 0x1000(IP), AX
			0xc6, 0x05, 0x00, 0x20, 0x00, 0x00, 0x01, // MOVB $1, 0x2000(IP)
			0xe8, 0xf0, 0xff, 0xff, 0xff, // CALL -16(IP)
		}, []uintptr{0x11007, 0x1200e, 0x10003}},
		"arm64": {[]byte{
			0x00, 0x00, 0x00, 0xb0, 0x00, 0x40, 0x00, 0x91, // ADRP 4096(PC), R0; ADD $16, R0
			0x1b, 0x00, 0x00, 0xd0, 0x60, 0x0b, 0x40, 0xf9, // ADRP 8192(PC), R27; MOVD 16(R27), R0
			0xfe, 0xff, 0xff, 0x97, 0xc0, 0x03, 0x5f, 0xd6, // BL -8(PC); RET
		}, []uintptr{0x11010, 0x12010, 0x10008}},
	} {
		if got := targets(0x10000, test.code, architecture); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %#x, want %#x", architecture, got, test.want)
		}
	}
}
