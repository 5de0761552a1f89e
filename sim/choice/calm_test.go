package choice_test

import (
	"reflect"
	"testing"

	"seedbed.example/sim/choice"
)

func TestCalmModeAsText(t *testing.T) {
	var mode choice.Mode
	err := mode.UnmarshalText([]byte("calm 18446744073709551615"))
	if err != nil || !reflect.DeepEqual(mode.Source(3), choice.Calm(1<<64-1)) {
		t.Errorf("got %v, %v", mode, err)
	}
	for _, text := range []string{"calm", "calm -1", "calm 1 2", "calm 01", "calm 18446744073709551616"} {
		if mode.UnmarshalText([]byte(text)) == nil {
			t.Errorf("%q is read as %v", text, mode)
		}
	}
}
