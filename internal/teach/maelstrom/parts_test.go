//go:build long || slow

package maelstrom

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// ask sends a request to a store, and returns the reply.
func ask(t *testing.T, s store, client, body string) string {
	t.Helper()
	m, problem := parseMessage(fmt.Appendf(nil, `{"src":%q,"dest":"kv","body":%s}`, client, body))
	if problem != "" {
		t.Fatal(problem)
	}
	kind, reply := keyValue(s)(m)
	delete(reply, "text")
	return kind + " " + string(encode(reply))
}

func TestLinearizableStore(t *testing.T) {
	s := linearizable{}
	for _, step := range [][2]string{
		{`{"type":"read","key":1}`, `error {"code":20}`},
		{`{"type":"cas","key":1,"from":0,"to":1}`, `error {"code":20}`},
		{`{"type":"cas","key":1,"from":0,"to":{"b":[1, 2],"a":"\u0041"},"create_if_not_exists":true}`, `cas_ok {}`},
		{`{"type":"read","key":"1"}`, `error {"code":20}`},
		{`{"type":"cas","key":1,"from":0,"to":2,"create_if_not_exists":true}`, `error {"code":22}`},
		{`{"type":"cas","key":1,"from":{"a":"A","b":[1,2]},"to":9007199254740993}`, `cas_ok {}`},
		{`{"type":"read","key":1}`, `read_ok {"value":9007199254740993}`},
		{`{"type":"write","key":1}`, `write_ok {}`},
		{`{"type":"read","key":1}`, `read_ok {"value":null}`},
		{`{"type":"delete","key":1}`, `error {"code":10}`},
	} {
		if got := ask(t, s, "n0", step[0]); got != step[1] {
			t.Errorf("%s: got %s, want %s", step[0], got, step[1])
		}
	}
}

func TestSequentialStore(t *testing.T) {
	const read = `{"type":"read","key":"x"}`
	seen := map[string]bool{}
	for seed := range choice.Seed(200) {
		s := newSequential(seed)
		ask(t, s, "n0", `{"type":"write","key":"x","value":1}`)
		ask(t, s, "n0", `{"type":"write","key":"x","value":2}`)
		if got := ask(t, s, "n0", read); got != `read_ok {"value":2}` {
			t.Fatalf("a client has lost its own write: %s", got)
		}
		first, second := ask(t, s, "n1", read), ask(t, s, "n1", read)
		if seen[first] = true; second < first {
			t.Fatalf("a client has read %s and then %s", first, second)
		}
		seen[ask(t, s, "n2", `{"type":"cas","key":"x","from":1,"to":1}`)] = true
		if got := ask(t, s, "n3", `{"type":"cas","key":"x","from":1,"to":3}`); got == "cas_ok {}" {
			t.Fatal("a cas has changed a past state")
		}
		ask(t, s, "n4", `{"type":"write","key":"y","value":1}`)
		if got := ask(t, s, "n4", read); got != `read_ok {"value":2}` {
			t.Fatalf("a client is behind after its write: %s", got)
		}
	}
	want := []string{`cas_ok {}`, `error {"code":20}`, `error {"code":22}`, `read_ok {"value":1}`, `read_ok {"value":2}`}
	if got := slices.Sorted(maps.Keys(seen)); !slices.Equal(got, want) {
		t.Errorf("the answers were %q, want %q", got, want)
	}
}

func TestEventualStoreDivergesAndConverges(t *testing.T) {
	early, late := map[string]bool{}, map[string]bool{}
	s := newEventual(choice.NewStream(choice.Seed(1), "test", "store"))
	for i := range 5 {
		ask(t, s, "n0", fmt.Sprintf(`{"type":"write","key":"x","value":%d}`, i))
	}
	for i := range 400 {
		if got := ask(t, s, "n0", `{"type":"read","key":"x"}`); i < 300 {
			early[got] = true
		} else {
			late[got] = true
		}
	}
	if len(early) < 2 || len(late) != 1 {
		t.Errorf("reads found %v, and later %v", early, late)
	}
}

func TestTopologies(t *testing.T) {
	for name, want := range map[string]string{
		"grid":  "map[a:[d b] b:[e c a] c:[b] d:[a e] e:[b d]]",
		"line":  "map[a:[b] b:[a c] c:[b d] d:[c e] e:[d]]",
		"tree":  "map[a:[b c] b:[a d e] c:[a] d:[b] e:[b]]",
		"tree3": "map[a:[b c d] b:[a e] c:[a] d:[a] e:[b]]",
		"total": "map[a:[b c d e] b:[a c d e] c:[a b d e] d:[a b c e] e:[a b c d]]",
	} {
		if got := fmt.Sprint(topology(name, strings.Fields("a b c d e"))); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestPartitionsAreValid(t *testing.T) {
	kinds := map[string]bool{}
	for n := 2; n < 12; n++ {
		for seed := range choice.Seed(20) {
			f := partition(choice.NewStream(seed, "test", "partition"), n)
			if err := (faults.Plan{{Fault: f}}).Check(faults.Shape{Nodes: n}); err != nil {
				t.Fatal(err)
			}
			kinds[string(faults.KindOf(f))] = true
		}
	}
	if len(kinds) != 2 {
		t.Errorf("got %v, want partitions and rings", kinds)
	}
}

func TestMalformedLines(t *testing.T) {
	for line, want := range map[string]string{
		``: "one JSON object", `null`: "one JSON object", `[1]`: "one JSON object",
		`{"src":"n0","dest":"c1","body":{}}{"src":"n0"}`: "one JSON object",
		`{"Src":"n0","Dest":"c1","Body":{}}`:             `want the strings "src"`,
		`{"src":"n0","dest":null,"body":{}}`:             `want the strings "src"`,
		`{"src":"n0","dest":"c1","body":"e30="}`:         `the object "body"`,
		`{"src":"n0","dest":"c1","body":{},"type":"x"}`:  `the field "type"`,
	} {
		if _, problem := parseMessage([]byte(line)); !strings.Contains(problem, want) {
			t.Errorf("%s: got %q, want %q", line, problem, want)
		}
	}
}

// Go writes null for a nil slice and for a nil map. Maelstrom takes only the first.
func TestReplies(t *testing.T) {
	for _, c := range []struct {
		body string
		of   field
		want string
	}{
		{`{"type":"x_ok","messages":null,"msg_id":1}`, arrayField("messages"), ""},
		{`{"type":"x_ok","msgs":{"a":null,"b":[[0,"v"]]}}`, polledRecords, ""},
		{`{"type":"x_ok","id":1,"msg_id":12428818261903214551}`, anyField("id"), ""},
		{`{"type":"x_ok","id":1,"msg_id":1.5}`, anyField("id"), `has a wrong "msg_id"`},
		{`{"type":"x_ok","msgs":null}`, polledRecords, `has a wrong "msgs"`},
		{`{"type":"x_ok","msgs":{"a":[[0]]}}`, polledRecords, `has a wrong "msgs"`},
		{`{"type":"x_ok","value":1.5}`, integerField("value"), `has a wrong "value": want an integer`},
		{`{"type":"x_ok"}`, integerField("value"), `lacks the field "value"`},
		{`{"type":"x","id":1}`, anyField("id"), `has the type "x": want "x_ok"`},
	} {
		m, _ := parseMessage([]byte(`{"src":"n0","dest":"c1","body":` + c.body + "}"))
		if got := malformed(m, "x_ok", []field{c.of}); !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", c.body, got, c.want)
		}
	}
}
