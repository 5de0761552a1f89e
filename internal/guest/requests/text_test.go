package requests

import "testing"

func TestRedact(t *testing.T) {
	for _, c := range [][2]string{
		{`{"user":"a","Password" : "x\"y","n":1}`, `{"user":"a","Password" : "***","n":1}`},
		{`{"client_secret":"cut of`, `{"client_secret":"***`},
		{`{"credentials":{"a":["}"]},"n":1}`, `{"credentials":***,"n":1}`},
		{`{"json":"{\"apiKey\":\"x\",\"n\":1}"}`, `{"json":"{\"apiKey\":\"***\",\"n\":1}"}`},
		{`{"password":1234,"token":33,"key":"k"}`, `{"password":***,"token":33,"key":"k"}`},
		{"/a?access_token=x&user[password]=y&b=c", "/a?access_token=***&user[password]=***&b=c"},
		{"name: a\npassword: x y\nport: 1", "name: a\npassword: ***\nport: 1"},
		{"<password>x</password><a>b</a>", "<password>***</password><a>b</a>"},
		{"postgres://shop:x@db:5432/shop http://a:80/b@c", "postgres://shop:***@db:5432/shop http://a:80/b@c"},
		{"id eyJhbGciOiJIUzI1NiJ9.e30.abc!", "id ***!"},
		{"-----BEGIN EC PRIVATE KEY-----\nx", "-----BEGIN EC PRIVATE KEY***"},
		{"/authors/7?passed=1 é\xff", "/authors/7?passed=1 é\xff"},
	} {
		got := redact(c[0])
		if got != c[1] {
			t.Errorf("redact(%q) = %q, want %q", c[0], got, c[1])
		}
	}
}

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
