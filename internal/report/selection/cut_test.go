package selection

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestCutKeepsWhatMatters(t *testing.T) {
	filler := strings.Repeat(`"größe":"mittel",`, 200)
	focus := &Focus{Subject: "p7"}
	for _, test := range []struct{ got, want string }{
		{focus.Cut("p77 "+filler+`"p7":12,`+filler, 100), `"p7":12`},
		{focus.Cut("select "+filler+" from t where id = 5 for update", 100), "from t where id = 5 for update"},
	} {
		if !strings.Contains(test.got, test.want) || len(test.got) > 130 || !utf8.ValidString(test.got) {
			t.Errorf("got %s, want about 100 bytes with %s", test.got, test.want)
		}
	}
}

func TestCutOnlyCountsPadding(t *testing.T) {
	got := new(Focus).Cut("note="+strings.Repeat("x", 6000)+"&order=c1n9item", 200)
	if got != "note=xxxx…(5,996 more)&order=c1n9item" {
		t.Errorf("got %s", got)
	}
}
