package startup

import (
	"net/netip"
	"testing"
	"time"

	"seedbed.example/internal/realcode/tcp"
)

var client, server = netip.MustParseAddrPort("10.0.0.2:40000"), netip.MustParseAddrPort("10.0.0.1:1")

// talk returns the peer after an exchange, which the program begins.
func talk(segments ...string) *Peer {
	r := Record{Now: func() time.Duration { return 0 }}
	r.Dials(server, 1)
	r.Receives(&tcp.Segment{From: server, To: client, SYN: true})
	for i, data := range segments {
		if i%2 == 0 {
			r.Sends(&tcp.Segment{From: client, To: server, Data: []byte(data)})
		} else {
			r.Receives(&tcp.Segment{From: server, To: client, Data: []byte(data)})
		}
	}
	return r.Peers[0]
}

func TestLoginsThatAreRefused(t *testing.T) {
	const (
		startup = "\x00\x00\x00\x10\x00\x03\x00\x00user\x00a\x00\x00"
		welcome = "R\x00\x00\x00\x08\x00\x00\x00\x00"
	)
	for name, test := range map[string]struct {
		segments []string
		refusal  string // "" if the peer has served
	}{
		"PostgreSQL": {[]string{startup, welcome + "Z\x00\x00\x00\x05I"}, ""},
		"database":   {[]string{startup, welcome + "E\x00\x00\x00\x30SFATAL\x00C3D000\x00Mno such database\x00\x00"}, "no such database"},
		"Redis":      {[]string{"PING\r\n", "+PONG\r\n"}, ""},
		"password":   {[]string{"PING\r\n", "-NOAUTH Authentication required.\r\n"}, "NOAUTH Authentication required."},
	} {
		p := talk(test.segments...)
		if p.Message != test.refusal || p.Served != (test.refusal == "") {
			t.Errorf("%s: got %+v", name, p)
		}
	}
}

func TestHealthCheckIsKeptApartFromOtherRequests(t *testing.T) {
	p := talk("GET /api/health HTTP/1.1\r\n\r\n", "HTTP/1.1 200 OK\r\n\r\n",
		"GET /api/orders?n=1 HTTP/1.1\r\n\r\n", "HTTP/1.1 403 Forbidden\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nno\r\n")
	want := Request{Method: "GET", Path: "/api/orders", Code: 403, Status: "403 Forbidden", Body: "no"}
	if p.Served || len(p.Requests) != 2 || !p.Requests[0].ChecksHealth() || *p.Requests[1] != want {
		t.Errorf("got %+v with %+v", p, p.Requests[len(p.Requests)-1])
	}
}

// Programs send what they like, and faults corrupt it.
func FuzzTalk(f *testing.F) {
	f.Add("GET / HTTP/1.1\r\n", "HTTP/1.1 4", "\x14\x03", "x")
	f.Add("\x16\x03\x01\x00\x00\x00\x00\x00", "\x16", "\x14\x03\x03\x00\x01\x01\x17", "\x17")
	f.Fuzz(func(t *testing.T, a, b, c, d string) {
		p := talk(a, b, c, d)
		if p.Served && !p.Answered {
			t.Errorf("%+v has served without an answer", p)
		}
	})
}
