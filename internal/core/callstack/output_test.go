package callstack

import "testing"

func TestOutputIsShownWithoutClutter(t *testing.T) {
	for line, want := range map[string]string{
		"plain": "plain",
		"\x1b[90m12:00\x1b[0m \x1b[1;32mINF\x1b[m done": "12:00 INF done",
		"\x1b[0m":              "",
		"\x1b[2Jcleared \x1b[": "\x1b[2Jcleared \x1b[",
		"info\t/home/a/go/pkg/mod/example.com/m@v1.0.0/main.go:7\tup": "info\texample.com/m@v1.0.0/main.go:7\tup",
		`/go/pkg/mod/a@v1/a.go caller="/go/pkg/mod/b@v2/b.go"`:        `a@v1/a.go caller="b@v2/b.go"`,
		`m.(*T).F\n\t/go/pkg/mod/m@v1/m.go:7`:                         `m.(*T).F\n\tm@v1/m.go:7`,
		"2000/01/01 /home/a/shop/main.go:7: up":                       "2000/01/01 main.go:7: up",
		`f\n\t/home/a/f.go:1\ng\n\t/home/a/g.go:2`:                    `f\n\tf.go:1\ng\n\tg.go:2`,
		`{"file":"/home/a/main.go","line":7}`:                         `{"file":"main.go","line":7}`,
		"GET /files/main.go":                                          "GET /files/main.go",
		"open /data/pkg/mod/file: for bob@vendor":                     "open /data/pkg/mod/file: for bob@vendor",
	} {
		if got := string(WithoutClutter([]byte(line))); got != want {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
}
