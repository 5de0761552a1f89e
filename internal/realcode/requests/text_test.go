package requests

import "testing"

func TestProtobuf(t *testing.T) {
	for _, c := range [][2]string{
		{"\x08\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01\x15\x01\x00\x00\x00", "{1:-1 2:0x1}"},
		{"\x0a\x02\x00\xff\x12\x00", `{1:"\x00\xff" 2:""}`},
		{"\x0a\x7f\x08\x01\x12\x7fcut", `{1:{1:1 2:"cut"}}`},
		{"\x0a\x0apassword=x", `{1:"password=***"}`},
		{"\x00\x01", ""},
		{"\x0f", ""},
	} {
		got, ok := formatProtobuf([]byte(c[0]))
		if got != c[1] || ok != (got != "") {
			t.Errorf("formatProtobuf(%q) = %q, %v; want %q", c[0], got, ok, c[1])
		}
	}
}
