package requests

import (
	"strings"
	"testing"
)

var redisDialogues = []dialogue{
	{"a pipeline", []act{
		client(command("set", "k", "a b\r\n"), command("GET", "none"), command("INCR", "k"), command("MGET", "k", "")),
		server("+OK\r\n$-1\r\n-ERR not an integer\r\n*2\r\n$1\r\n\xff\r\n*0\r\n"),
	}, []string{
		`SET k "a b\r\n"`, "GET none", "INCR k", `MGET k ""`,
		"OK, to SET k", "nil, to GET none", "ERR not an integer, to INCR k", `["\xff" []], to MGET k`,
	}},
	{"RESP3", []act{
		client(command("HGETALL", "h"), command("GET", "k")),
		server(">2\r\n$10\r\ninvalidate\r\n_\r\n", "|1\r\n+ttl\r\n:3\r\n%2\r\n+a\r\n,1.5\r\n+b\r\n~1\r\n#t\r\n", "_\r\n"),
	}, []string{"HGETALL h", "GET k", "[invalidate nil]", "[a 1.5 b [t]], to HGETALL h", "nil, to GET k"}},
	{"a subscriber", []act{
		client(command("SUBSCRIBE", "a", "b"), command("SUBSCRIBE", "c"), command("PING")),
		server(command("subscribe", "a"), command("subscribe", "b"), command("subscribe", "c"), command("message", "a", "hi"), command("pong")),
	}, []string{
		"SUBSCRIBE a b", "SUBSCRIBE c", "PING",
		"[subscribe a], to SUBSCRIBE a", "[subscribe b]", "[subscribe c], to SUBSCRIBE c", "[message a hi]", "[pong], to PING",
	}},
	{"a list that looks like a message", []act{client(command("LRANGE", "l")), server(command("message", "a"))},
		[]string{"LRANGE l", "[message a], to LRANGE l"}},
	{"a skipped reply", []act{client(command("CLIENT", "REPLY", "SKIP"), command("DEL", "k"), command("PING")), server("+PONG\r\n")},
		[]string{"CLIENT REPLY SKIP | arrived, and the rest of the connection is not understood"}},
	{"long values", []act{client(command("SET", "k", strings.Repeat("v", 5000))), server(command(strings.Split(strings.Repeat("x", 600), "")...))},
		[]string{"SET k " + strings.Repeat("v", maxBody) + "...", "[" + strings.Repeat("x ", maxBody/2-1) + "x..., to SET k"}},
	{"passwords", []act{
		client(command("AUTH", "SECRET"), command("hello", "3", "auth", "user", "SECRET"), command("CONFIG", "SET", "requirepass", "SECRET")),
		client(command("ACL", "SETUSER", "u", ">SECRET"), command("SET", "token", "7")),
		server("+OK\r\n-ERR unknown command hello 3 auth user SECRET\r\n", command("requirepass", "SECRET"), "+OK\r\n+OK\r\n"),
	}, []string{
		"AUTH ***", "HELLO 3 auth ***", "CONFIG SET requirepass ***", "ACL SETUSER u ***", "SET token 7",
		"OK, to AUTH ***", "ERR, to HELLO 3", "[requirepass ***], to CONFIG SET", "OK, to ACL SETUSER", "OK, to SET token",
	}},
	{"endless nesting", []act{client(command("PING")), server(strings.Repeat("*1\r\n", 100))},
		[]string{"PING | arrived, and the rest of the connection is not understood"}},
}

func TestRedis(t *testing.T) { check(t, redisDialogues) }

func TestKindsOfRedisCommands(t *testing.T) {
	type kind struct{ safe, routine, promotes bool }
	for _, test := range []struct {
		command, reply string
		want           kind
	}{
		{"SET k v NX", "+OK", kind{}},
		{"SET k v NX", "$-1", kind{safe: true}},
		{"SET k v GET", "$-1", kind{}},
		{"SETNX k v", ":0", kind{safe: true}},
		{"DEL k", ":0", kind{}},
		{"slaveof no one", "+OK", kind{promotes: true}},
		{"REPLICAOF host 6379", "+OK", kind{}},
		{"SENTINEL failover main", "+OK", kind{promotes: true}},
		{"SENTINEL master main", "*0", kind{safe: true}},
		{"PUBLISH __sentinel__:hello x", ":1", kind{routine: true}},
		{"PUBLISH news x", ":1", kind{}},
	} {
		w := newWire(1 << 16)
		client(command(strings.Fields(test.command)...))(w)
		server(test.reply + "\r\n")(w)
		x := w.exchanges[0]
		if got := (kind{x.Safe, x.Routine, x.Promotes}); got != test.want {
			t.Errorf("%s -> %s: got %+v, want %+v", test.command, test.reply, got, test.want)
		}
	}
}
