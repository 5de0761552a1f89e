package envelope_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"seedbed.example/internal/core/envelope"
	"seedbed.example/sim/simhttp"
)

type messageType int32

func (t messageType) String() string { return []string{"MsgHup", "MsgVote"}[t] }

type (
	Vote    struct{ Term int }
	Commit  struct{ Index int }
	Message struct {
		Type messageType
		Term int
	}
	// The next two are what protoc generates for a oneof.
	Request struct {
		Value any `protobuf_oneof:"value"`
	}
	RequestPrepare struct {
		Prepare *Vote `protobuf:"bytes,1,opt,name=prepare,proto3,oneof"`
	}
	carrier struct {
		From int
		Body any
	}
	union struct {
		From   int
		Vote   *Vote
		Commit *Commit
	}
	Paxos   struct{ Kind string }
	layered struct {
		Type    string
		Payload any
	}
	headed struct {
		Header, Vote *Vote
		Commit       *Commit
	}
	selfish struct{ Body *selfish }
)

func TestEnvelopesSayWhatTheyCarry(t *testing.T) {
	loop := new(selfish)
	loop.Body = loop
	for _, c := range []struct {
		message any
		want    string
	}{
		{Message{Type: 1}, "MsgVote"},
		{&Message{}, "MsgHup"},
		{struct{ kind string }{"ping"}, "ping"},
		{struct{ MsgType uint8 }{7}, "7"},
		{struct{ Type *messageType }{new(messageType(1))}, "MsgVote"},
		{struct{ Message }{Message{Type: 1}}, "MsgVote"},
		{&Request{&RequestPrepare{}}, "Prepare"},
		{carrier{Body: &Vote{}}, "Vote"},
		{carrier{Body: Message{Type: 1}}, "MsgVote"},
		{carrier{Body: Paxos{"Accept"}}, "Paxos.Accept"},
		{layered{"paxos", Paxos{"Accept"}}, "paxos.Accept"},
		{layered{"vote", Vote{}}, "vote"},
		{headed{Header: new(Vote), Commit: new(Commit)}, "Commit"},
		{carrier{Body: []byte(`{"type":"vote"}`)}, "vote"},
		{union{Commit: new(Commit)}, "Commit"},
		{map[string]any{"type": "gossip"}, "gossip"},
		{`{"a":{"type":"inner"},"s":"}\",","Kind":"outer"}`, "outer"},
		{[]byte(` { "src" : "n1", "body" : { "n": [1, 2], "type" : "read_ok" } }`), "read_ok"},
		{json.RawMessage(`{"msg_type":3}`), "3"},
		{[]byte(`{"Vote":{"term":1}}`), "Vote"},

		{Vote{}, ""},
		{(*Message)(nil), ""},
		{carrier{}, ""},
		{carrier{Body: 3}, ""},
		{union{Vote: new(Vote), Commit: new(Commit)}, ""},
		{loop, ""},
		{[]byte(`{"a":{"b":1},"c":2}`), ""},
		{[]byte(`{"type":`), ""},
		{[]byte{8, 1}, ""},
		{struct{ Type string }{strings.Repeat("x", 100)}, ""},
		{struct{ Type string }{"a\nb"}, ""},
		{simhttp.Request{Method: "GET"}, ""},
	} {
		got := envelope.Open(c.message).Name()
		if got != c.want {
			t.Errorf("%T %.60v: got %q, want %q", c.message, reflect.ValueOf(c.message).Kind(), got, c.want)
		}
		if c.want != "" && !envelope.MayBe(reflect.TypeOf(c.message)) {
			t.Errorf("%T is said to be no envelope", c.message)
		}
	}
}

func TestOpeningAllocatesNothing(t *testing.T) {
	for _, message := range []any{Message{Type: 1}, &Request{&RequestPrepare{}}, carrier{Body: []byte(`{"a":1,"type":"vote"}`)}} {
		allocations := testing.AllocsPerRun(10, func() { envelope.Open(message) })
		if allocations > 0 {
			t.Errorf("%T: %v allocations", message, allocations)
		}
	}
}

func FuzzJSONHasTheKindThatADecoderFinds(f *testing.F) {
	f.Add(`a"}`, "vote")
	f.Fuzz(func(t *testing.T, other, kind string) {
		text, _ := json.Marshal(map[string]any{"a": []any{other, map[string]string{"type": other}}, "type": kind})
		quoted, _ := json.Marshal(kind)
		got := envelope.Open(text).Name()
		isPlain := string(quoted) == `"`+kind+`"` && len(text) < 1000
		if isPlain && got != "" && got != kind {
			t.Errorf("%s has the kind %q", text, got)
		}
		envelope.Open(other) // which is any text
	})
}
