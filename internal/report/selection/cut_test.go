package selection

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestCutKeepsWhatMatters(t *testing.T) {
	filler := strings.Repeat(`"größe":"mittel",`, 200)
	var names []string
	for i := range 40 {
		names = append(names, fmt.Sprint("column_", i))
	}
	wide := strings.Join(names, ", ")
	c := &Cutter{Focus: &Focus{Subject: "p7"}}
	c.Cut(filler+`"state":"open",`+filler, 100)
	for _, test := range []struct{ got, want string }{
		{c.Cut(filler+`"state":"paid",`+filler, 100), `"paid"`},
		{(&Cutter{Focus: c.Focus}).Cut("p77 "+filler+`"p7":12,`+filler, 100), `"p7":12`},
		{(&Cutter{Focus: c.Focus}).Cut(filler+"p7dxrrfxhbnk"+filler, 100), "p7dx"},
		{c.CutSQL("insert into t ("+wide+") values (1, NULL, NULL, NULL, NULL, true, 'a')", 100), "values (1, NULL, NULL, NULL, NULL, true, 'a')"},
		{c.CutSQL("select "+wide+" from t where id = 5 for update", 100), "from t where id = 5 for update"},
		{c.CutSQL("update t set a = '"+filler+"', b = 2, c = '"+filler+"'", 100), ", b = 2, "},
	} {
		if !strings.Contains(test.got, test.want) || len(test.got) > 130 || !utf8.ValidString(test.got) {
			t.Errorf("got %s, want about 100 bytes with %s", test.got, test.want)
		}
	}
}
