package requests

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"strings"
	"testing"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/realcode/tcp"
)

const (
	get   = "GET /a HTTP/1.1\r\nHost: x\r\n\r\n"
	empty = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
)

func withBody(head, body string) string {
	return fmt.Sprintf("%s\r\nContent-Length: %d\r\n\r\n%s", head, len(body), body)
}

func gzipped(text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	w.Write([]byte(text))
	w.Close()
	return b.String()
}

var bomb = gzipped(strings.Repeat("a", 1<<20))

var http1Dialogues = []dialogue{
	{"keep-alive", []act{
		client(withBody("POST /a HTTP/1.1\r\nX-Ref: 7\r\nUser-Agent: go\r\nIdempotency-Key: k", "{\n  \"a\": 1\n}\n")),
		server(withBody("HTTP/1.1 201 Made\r\nLocation: /a/1\r\nDate: today", "made")), client(get), server(empty),
	}, []string{
		`POST /a (idempotency-key: k, x-ref: 7) { "a": 1 }`, `201 Created (location: /a/1) "made", to POST /a`, "GET /a", "200 OK, to GET /a",
	}},
	{"pipelined answers without bodies", []act{
		client("HEAD /1 HTTP/1.1\r\n\r\nGET /2 HTTP/1.1\r\n\r\nPUT /3 HTTP/1.1\r\n\r\n", get),
		server("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nHTTP/1.1 304 X\r\nContent-Length: 9\r\n\r\nHTTP/1.1 204 X\r\n\r\n", empty),
	}, []string{
		"HEAD /1", "GET /2", "PUT /3", "GET /a",
		"200 OK, to HEAD /1", "304 Not Modified, to GET /2", "204 No Content, to PUT /3", "200 OK, to GET /a",
	}},
	{"the server reads one of two", []act{writes(fromClient, get, get), reads(fromServer, 2*len(get)-1)},
		[]string{"GET /a | arrived, never answered", "GET /a | never arrived, never answered"}},
	{"chunks and trailers", []act{
		client(get, get), server("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;x=y\r\nab\r\n3\r\nc\nd\r\n0\r\nSum: 1\r\n\r\n", empty),
	}, []string{"GET /a", "GET /a", `200 OK "abc\nd", to GET /a`, "200 OK, to GET /a"}},
	{"gzip", []act{client(get), server(withBody("HTTP/1.1 200 OK\r\nContent-Encoding: gzip", gzipped("plain")))},
		[]string{"GET /a", `200 OK "plain", to GET /a`}},
	{"a long gzip body", []act{client(get), server(withBody("HTTP/1.1 200 OK\r\nContent-Encoding: gzip", bomb))},
		[]string{"GET /a", fmt.Sprintf(`200 OK "%s... [%s bytes, gzip], to GET /a`, strings.Repeat("a", maxBody-1), prose.Large(uint64(len(bomb))))}},
	{"another compression", []act{client(withBody("PUT /a HTTP/1.1\r\nContent-Encoding: zstd", "abc"))},
		[]string{"PUT /a [3 bytes, zstd] | arrived, never answered"}},
	{"100 Continue", []act{
		client("PUT /a HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n"), server("HTTP/1.1 100 Continue\r\n\r\n"),
		client("hi"), server(empty),
	}, []string{`PUT /a "hi"`, "200 OK, to PUT /a"}},
	{"a body that ends with the connection", []act{client(get), server("HTTP/1.0 200 OK\r\n\r\nall"), closes(fromServer), closes(fromClient)},
		[]string{"GET /a", `200 OK "all", to GET /a`}},
	{"a stream is cut off", []act{client(get), server("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nab"), closes(fromServer), closes(fromClient)},
		[]string{"GET /a | arrived: the server closes the connection", `200 OK "ab", to GET /a | arrived, without its end`}},
	{"the client crashes in its request", []act{client("PUT /a HTTP/1.1\r\nContent-Length: 9\r\n\r\nab")},
		[]string{`PUT /a "ab" | arrived, incomplete, never answered`}},
	{"a timeout", []act{client(get), closes(fromClient), writes(fromServer, empty)},
		[]string{"GET /a | arrived, given up", "200 OK, to GET /a | never arrived"}},
	{"a reset", []act{client(get), writes(fromServer, empty), func(w *wire) { w.taps[fromClient].Failed(false) }, closes(fromClient)},
		[]string{"GET /a | arrived: the connection is reset", "200 OK, to GET /a | never arrived"}},
	{"an idle connection was closed", []act{client(get), server(empty), closes(fromServer), writes(fromClient, get)},
		[]string{"GET /a", "200 OK, to GET /a", "GET /a | never arrived, never answered: the server closes the connection"}},
	{"WebSocket", []act{
		client("GET /ws HTTP/1.1\r\nUpgrade: websocket\r\nSec-WebSocket-Key: x\r\n\r\n", get),
		server("HTTP/1.1 101 X\r\nUpgrade: websocket\r\n\r\n", empty),
	}, []string{"GET /ws (upgrade: websocket)", "101 Switching Protocols (upgrade: websocket), to GET /ws"}},
	{"a refused upgrade", []act{client("GET /ws HTTP/1.1\r\nUpgrade: x\r\n\r\n", get), server(empty, empty)},
		[]string{"GET /ws (upgrade: x)", "200 OK, to GET /ws", "GET /a", "200 OK, to GET /a"}},
	{"TLS in a tunnel", []act{
		client("CONNECT x:443 HTTP/1.1\r\nProxy-Authorization: Basic abc\r\n\r\n"), server("HTTP/1.1 200 OK\r\n\r\n"),
		client(hello), server(hello), encrypts(fromServer, ""), encrypts(fromClient, get[:9]), encrypts(fromClient, get[9:]),
		encrypts(fromServer, empty),
	}, []string{"CONNECT x:443", "200 OK, to CONNECT x:443", "GET /a", "200 OK, to GET /a"}},
	{"a server with another TLS", []act{client(hello), encrypts(fromClient, get), server("\x17\x03\x03\x00\x01x")},
		[]string{"GET /a | arrived, and the rest of the connection is not understood"}},
	{"nonsense for an answer", []act{client(get), server("HTTP/1.1 ok\r\n\r\n")},
		[]string{"GET /a | arrived, and the rest of the connection is not understood"}},
	{"hostile text", []act{client(withBody("PUT /\x1b[2J HTTP/1.1\r\nX-A: \u202e\xff", "\x00\x1b\xff")), client(withBody("PUT /b HTTP/1.1", "a\r\nb\u2028"+"c"))},
		[]string{`PUT /\x1b[2J (x-a: \u202e\xff) "\x00\x1b\xff" | arrived, never answered`, `PUT /b "a\r\nb\u2028c" | arrived, never answered`}},
	{"credentials", []act{
		client(withBody("POST /a?key=k&api_key=SECRET HTTP/1.1\r\nAuthorization: Basic\r\n SECRET:\r\nCookie: a=SECRET\r\nX-Api-Key: SECRET\r\n"+
			"X-Vault-Token: SECRET\r\nX-Other: Bearer SECRET", `{"password":"SECRET"}`)),
		server(withBody("HTTP/1.1 200 OK\r\nSet-Cookie: SECRET\r\nContent-Type: multipart/mixed", "SECRET")),
	}, []string{`POST /a?key=k&api_key=*** (x-other: Bearer ***) {"password":"***"}`, "200 OK [6 bytes], to POST /a?key=k&api_key=***"}},
	{"NATS", []act{server("INFO {}\r\n"), client("CONNECT {}\r\nPING\r\n", get)}, nil},
	{"PostgreSQL", []act{client("\x00\x00\x00\x08\x04\xd2\x16\x2f", get)}, nil},
}

func TestHTTP1(t *testing.T) { check(t, http1Dialogues) }

func grpcMessage(compressed byte, message string) string {
	return string(binary.BigEndian.AppendUint32([]byte{compressed}, uint32(len(message)))) + message
}

func call(stream uint32, method, message string) string {
	return headers(0, stream, ":path="+method, "content-type=application/grpc", "grpc-timeout=1S") +
		h2(dataFrame, endStream, stream, grpcMessage(0, message))
}

var (
	getA     = preface + headers(endStream, 1, ":method=GET", ":path=/a")
	grpcHead = headers(0, 1, ":status=200", "content-type=application/grpc", "grpc-encoding=gzip")
	cancel   = h2(resetFrame, 0, 1, "\x00\x00\x00\x08")
)

var http2Dialogues = []dialogue{
	{"interleaved streams", []act{
		server(h2(4, 0, 0, "")), // its settings come first
		client(getA, h2(headersFrame, padded|hasPriority, 3, "\x02prior:method=PUT\n:pa.."), h2(continuationFrame, endHeaders, 3, "th=/b")),
		client(h2(dataFrame, padded|endStream, 3, "\x01body.")),
		server(headers(0, 3, ":status=103"), headers(0, 3, ":status=500"), h2(pushPromiseFrame, endHeaders, 1, "0002:path=/c")),
		server(headers(endStream, 2, ":status=200"), headers(0, 1, ":status=200"), h2(dataFrame, endStream, 3, "bad"), h2(dataFrame, 0, 1, "ok")),
		server(headers(endStream, 1, "sum=1")),
	}, []string{"GET /a", `PUT /b "body"`, `500 Internal Server Error "bad", to PUT /b`, `200 OK "ok", to GET /a`}},
	{"an answer crosses the cancellation", []act{client(getA), writes(fromClient, cancel), server(headers(endStream, 1, ":status=200"))},
		[]string{"GET /a | arrived, given up", "200 OK, to GET /a | arrived, after the client had given up"}},
	{"the server resets a stream", []act{client(getA), server(h2(resetFrame, 0, 1, "\x00\x00\x00\x07"))},
		[]string{"GET /a | arrived, never answered: the server resets the stream with REFUSED_STREAM"}},
	{"a reset after the answer", []act{client(getA), writes(fromServer, headers(endStream, 1, ":status=200"), cancel), reads(fromClient, 99)},
		[]string{"GET /a", "200 OK, to GET /a"}},
	{"GOAWAY", []act{
		client(getA, headers(endStream, 3, ":method=GET", ":path=/b")), server(h2(goAwayFrame, 0, 0, "\x00\x00\x00\x01\x00\x00\x00\x00")),
	}, []string{"GET /a | arrived, never answered", "GET /b | arrived, never answered: the server refuses it with GOAWAY"}},
	{"too much padding", []act{client(getA), server(h2(dataFrame, padded, 1, "\x09"))},
		[]string{"GET /a | arrived, and the rest of the connection is not understood"}},
	{"gRPC", []act{
		client(preface, call(1, "/kv.KV/Put", "\x0a\x03key\x12\x04\x08\x07\x10\x01")),
		server(grpcHead, h2(dataFrame, 0, 1, grpcMessage(1, gzipped("\x08\x01"))), headers(endStream, 1, "grpc-status=0")),
	}, []string{`/kv.KV/Put {1:"key" 2:{1:7 2:1}}`, "OK {1:1}, to /kv.KV/Put"}},
	{"only trailers", []act{
		client(preface, call(1, "/kv.KV/Put", "")), server(headers(endStream, 1, ":status=200", "grpc-status=14", "grpc-message=no%20leader%0A")),
	}, []string{"/kv.KV/Put {}", `Unavailable: no leader\n, to /kv.KV/Put`}},
	{"a stream of messages", []act{
		client(preface, call(1, "/kv.KV/Watch", "")), server(grpcHead, h2(dataFrame, 0, 1, strings.Repeat(grpcMessage(0, "\x08\x01"), 3))),
	}, []string{"/kv.KV/Watch {}", "no status yet {1:1} [21 bytes, gzip], to /kv.KV/Watch | arrived, without its end"}},
	{"a password in protobuf", []act{client(preface, call(1, "/etcdserverpb.Auth/Authenticate", "\x12\x06SECRET"))},
		[]string{"/etcdserverpb.Auth/Authenticate [13 bytes] | arrived, never answered"}},
}

func TestHTTP2(t *testing.T) { check(t, http2Dialogues) }

func TestSegmentsNameTheirMessages(t *testing.T) {
	w := newWire(1 << 16)
	client(hello)(w)
	encrypts(fromClient, get)(w)
	encrypts(fromClient, "")(w)
	encrypts(fromClient, "GET /b HTTP/1.1\r\n\r\n")(w)
	const record = 37
	for i, want := range []string{"GET /a", "", "GET /b"} {
		w.taps[fromClient].Sending(uint64(len(hello)+i*record), record)
		carried := w.Sent()
		got := ""
		if carried != nil {
			got = carried.Title
		}
		if got != want {
			t.Errorf("record %d carries %q, want %q", i, got, want)
		}
	}
}

func TestLogHasWholeTextsAndOnlyUndecodedWrites(t *testing.T) {
	body := strings.Repeat("a", 2*maxKept)
	w := newWire(7) // so that some writes come before the protocol is known
	client("PUT /a HTTP/1.1\r\nContent-Length: 9999\r\n\r\n", body)(w)
	w.Observe(1, 3, tcp.End{}).Wrote([]byte("\x00\x00\x00"))

	var log traffic.Log
	w.Finish(&log)
	if len(log.Exchanges) != 1 || len(log.Writes) != 1 {
		t.Fatalf("got %d exchanges and %d writes, want one of each", len(log.Exchanges), len(log.Writes))
	}
	want := traffic.Parts{Title: "PUT /a", Body: `"` + body + `"`}
	if got := log.Exchanges[0].Request.Whole; got != want {
		t.Errorf("the incomplete request is %+v, want %+v", got, want)
	}
	if got := log.Writes[0]; got.To != 3 || !got.Binary || got.Routine {
		t.Errorf("the write is %+v, want a binary one to node 3", got)
	}
}
