package choice

import (
	"strings"
	"testing"
)

func TestModeRejectsInvalidText(t *testing.T) {
	for _, text := range []string{"", "sead", "pct", "pct ", "pct 3", "pct 3/0", "pct 3/x", "pct -1/5", "pct 3/5 ", "pct  3/5", "pct 03/5", "pct 3/99999999999999999999"} {
		m := Mode{Benign: true}
		if err := m.UnmarshalText([]byte(text)); err == nil || !strings.Contains(err.Error(), "want seed, zero, calm SEED or pct CHANGES/STEPS") || !m.Benign {
			t.Errorf("%q: got error %v, mode %v", text, err, m)
		}
	}
}

func FuzzModeText(f *testing.F) {
	f.Add("seed")
	f.Add("zero")
	f.Add("pct 3/12000")
	f.Add("pct 18446744073709551615/1")
	f.Fuzz(func(t *testing.T, text string) {
		var m Mode
		if m.UnmarshalText([]byte(text)) != nil {
			return
		}
		if m.String() != text {
			t.Errorf("%q was read as %q", text, m)
		}
		topic := NewTopic("network delay", "1->2 Vote")
		m.Source(1).Choose(&topic, 10, 100)
	})
}
