package prose

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestTerminalGetsNoControlCharacter(t *testing.T) {
	for text, want := range map[string]string{
		"größe\t日本\n":       "größe\t日本\n",
		"\x1b]0;title\a":    `\x1b]0;title\a`,
		"violated\rholds":   `violated\rholds`,
		"\u009b2J\x7f":      `\u009b2J\x7f`,
		"a\u202eb\u2028":    `a\u202eb\u2028`,
		"no UTF-8: \x9b2J.": `no UTF-8: \x9b2J.`,
	} {
		if got := ForTerminal(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestLongValuesAreCutAndStayDifferent(t *testing.T) {
	filler := strings.Repeat("ü", 5000)
	report := func(middle string) string {
		return Shorten(fmt.Sprintf("read %q, but %q had replaced it", "first"+filler+middle+filler+"last", "short"))
	}
	got := report("a")
	if len(got) > 200 || !strings.HasPrefix(got, `read "firstü`) || strings.Contains(got, `\x`) ||
		!strings.HasSuffix(got, `ülast", but "short" had replaced it`) {
		t.Errorf("got %s", got)
	}
	if got == report("b") {
		t.Errorf("two values are both shown as %s", got)
	}
	if again := Shorten(got); again != got {
		t.Errorf("%s is cut again, to %s", got, again)
	}
}

func TestOnlyLongLinesAreCut(t *testing.T) {
	fits := strings.Repeat("x", longLine) + "\n" + `an "open quote, and "\q"`
	if got := Shorten(fits); got != fits {
		t.Errorf("got %s", got)
	}
	for _, unit := range []string{"日", "\x80"} {
		lines := strings.Split(Shorten("before\n"+strings.Repeat(unit, 5000)+"\nafter"), "\n")
		if len(lines) != 3 || lines[0] != "before" || lines[2] != "after" || len(lines[1]) > longLine ||
			utf8.ValidString(lines[1]) != utf8.ValidString(unit) {
			t.Errorf("%q: got %q", unit, lines)
		}
	}
}
