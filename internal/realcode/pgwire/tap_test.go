package pgwire

import (
	"slices"
	"testing"
)

func TestTapNamesTheStatementOfEachPiece(t *testing.T) {
	var tap Tap
	untyped := func(fields ...any) []byte { return New(0, fields...)[1:] }
	const int4 = 23
	execute := slices.Concat(
		New('B', "", "s1", int16(1), int16(1), int16(1), int32(4), int32(42), int16(0)), New('E', "", int32(0)), New('S'))
	for i, step := range []struct {
		take func([]byte) string
		data []byte
		want string
	}{
		{tap.Sent, untyped(int32(TLSRequest)), ""},
		{tap.Answered, []byte("N"), ""},
		{tap.Sent, untyped(int32(Version3), "user", "app", ""), ""},
		{tap.Answered, slices.Concat(New('R', int32(0)), New('Z', byte('I'))), ""},
		{tap.Sent, slices.Concat(New('P', "s1", "delete from jobs where id = $1", int16(0)), New('D', byte('S'), "s1"), New('S')),
			"delete from jobs where id = $1"},
		{tap.Answered, slices.Concat(New('1'), New('t', int16(1), int32(int4)), New('n'), New('Z', byte('I'))),
			"delete from jobs where id = $1"},
		{tap.Sent, execute[:7], ""},
		{tap.Sent, execute[7:], "delete from jobs where id = 42"},
		{tap.Answered, slices.Concat(New('2'), New('C', "DELETE 1"), New('Z', byte('I'))), "delete from jobs where id = 42"},
		{tap.Sent, New('Q', "commit"), "commit"},
	} {
		got := step.take(step.data)
		if got != step.want {
			t.Errorf("step %d: got %q, want %q", i, got, step.want)
		}
	}
}
