package requests

import (
	"encoding/gob"
	"net/rpc"
	"strings"
	"testing"
)

type ballot struct {
	Term     int
	Granted  bool
	Entries  []entry
	Peers    map[string]uint
	Pair     [2]float64
	Password string
}

type entry struct{ Command any }

type put struct{ Key, Value any }

type chain struct{ Next *chain }

// gobs returns a stream of values.
func gobs(values ...any) string {
	gob.RegisterName("put", put{})
	gob.RegisterName("entry", entry{})
	var b strings.Builder
	encoder := gob.NewEncoder(&b)
	for _, v := range values {
		if err := encoder.Encode(v); err != nil {
			panic(err)
		}
	}
	return b.String()
}

func rpcCall(method string, sequence uint64) rpc.Request {
	return rpc.Request{ServiceMethod: method, Seq: sequence}
}

func chainOf(length int) (c *chain) {
	for range length {
		c = &chain{c}
	}
	return c
}

var rpcDialogues = []dialogue{
	{"answers in another order", []act{
		client(gobs(rpcCall("Raft.Vote", 0), ballot{Term: -4712, Password: "SECRET"}, rpcCall("KV.Get", 1), "größe\n")),
		server(gobs(rpc.Response{Seq: 1, Error: "no leader"}, struct{}{}, rpc.Response{}, struct{ Term, Granted int }{Term: 300})),
	}, []string{
		`Raft.Vote {Term:-4712 Granted:false Pair:[0 0] Password:"***"}`, `KV.Get "größe\n"`,
		"error: no leader, to KV.Get", "{Term:300 Granted:0}, to Raft.Vote",
	}},
	{"types that interfaces define", []act{
		client(gobs(rpcCall("Raft.Append", 0), []entry{{put{"k", entry{7}}}, {}, {[]byte{255}}}, rpcCall("A.B", 1), []any{nil, 1.5, 2i})),
		server(gobs(rpc.Response{}, map[string]uint{"a": 1}, rpc.Response{Seq: 1}, true)),
	}, []string{
		`Raft.Append [{Command:{Key:"k" Value:{Command:7}}} {} {Command:"\xff"}]`, "A.B [nil 1.5 complex(0, 2)]",
		`["a":1], to Raft.Append`, "true, to A.B",
	}},
	{"behind CONNECT", []act{
		client("CONNECT /_goRPC_ HTTP/1.0\n\n"), server("HTTP/1.0 200 Connected to Go RPC\n\n"),
		client(gobs(rpcCall("Users.Login", 0), "SECRET")),
	}, []string{"CONNECT /_goRPC_", "200 OK, to CONNECT /_goRPC_", "Users.Login *** | arrived, never answered"}},
	{"endless nesting", []act{client(gobs(rpcCall("A.B", 0), 1)), server(gobs(rpc.Response{}, chainOf(2*maxGobDepth)))},
		[]string{"A.B 1 | arrived, and the rest of the connection is not understood"}},
	{"a huge length", []act{client(gobs(rpcCall("A.B", 0), 1)), server("\xf8" + strings.Repeat("\xff", 8))},
		[]string{"A.B 1 | arrived, and the rest of the connection is not understood"}},
	{"gob without calls", []act{client(gobs(struct{ SomethingElse, Seq int }{}, ballot{}))}, nil},
}

func TestRPC(t *testing.T) { check(t, rpcDialogues) }

func TestDamagedRPCIsSurvived(t *testing.T) {
	whole := gobs(rpcCall("A.B", 1), ballot{Entries: []entry{{put{"k", entry{7}}}}, Peers: map[string]uint{"a": 1}})
	for i := range whole {
		for _, b := range []byte{0, 1, 2, 0x7f, 0x80, 0xf8, 0xff} {
			w := newWire(1 << 16)
			client(whole[:i], string([]byte{b}), whole[i+1:])(w)
			if len(w.events) > 1 {
				t.Errorf("with %#x at %d, one call has become %q", b, i, w.events)
			}
		}
	}
}
