package checkers

import (
	"testing"

	"seedbed.example/sim/history"
)

func TestWrittenChecksAValueWithoutFound(t *testing.T) {
	h := new(history.History)
	h.Return(h.Invoke(1, 0, history.Input{F: history.Read}), 0, history.OK, history.Output{Value: "7"})
	if found := Written(h); len(found) != 1 {
		t.Errorf("found %v, want the value that nobody wrote", found)
	}
}

func TestWritten(t *testing.T) {
	for _, c := range []struct {
		name, script string
		want         []string
	}{
		{"old values", `
			1 write x 7
			1 ok
			1 write x 8
			1 ok
			2 read x
			2 ok 7
			2 read x
			2 ok nothing`, nil},
		{"appends to a value and to nothing", `
			1 write x 7
			1 unknown
			1 append x +1
			1 ok
			2 append x +2
			3 read x
			3 ok 7+2+1
			3 read x
			3 ok +1
			2 ok`, nil},
		{"a refused cas may be a retry", `
			1 cas x 7 8
			1 ok refused
			2 read x
			2 ok 8`, nil},
		{"written to another key", `
			1 write x 7
			1 ok
			1 write y 9
			1 ok
			2 read x
			2 ok 9`, []string{"unwritten value: key \"x\": client 2 read \"9\", which no sequence of writes and appends produces\n  client 2: read x -> \"9\"  [4ms, 5ms]"}},
		{"the write failed, or came later", `
			1 write x 7
			1 fail
			2 read x
			2 ok 7
			1 write x 7
			1 ok`, []string{"unwritten value: key \"x\": client 2 read \"7\", which no sequence of writes and appends produces\n  client 2: read x -> \"7\"  [2ms, 3ms]"}},
		{"an append took effect twice", `
			1 append x +1
			1 ok
			2 read x
			2 ok +1+1`, []string{"unwritten value: key \"x\": client 2 read \"+1+1\", which no sequence of writes and appends produces\n  client 2: read x -> \"+1+1\"  [2ms, 3ms]"}},
		{"two appends of the same text", `
			1 append x +1
			1 unknown
			1 append x +1
			1 ok
			2 read x
			2 ok +1+1`, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			checkViolations(t, "written", Written(script(t, c.script)), c.want)
		})
	}
}
