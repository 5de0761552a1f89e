package sim_test

import (
	"errors"
	"fmt"
	"math"
	"math/big"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"seedbed.example/sim"
)

// A recipient notes what it receives, and answers if it has an answer.
type recipient struct {
	env    sim.Env
	got    *[]sim.Message
	answer sim.Message
}

func (r *recipient) Start(env sim.Env) { r.env = env }

func (r *recipient) Receive(from sim.NodeID, m sim.Message) {
	*r.got = append(*r.got, m)
	if r.answer != nil {
		r.env.Send(from, r.answer)
	}
}

// Each of these returns a type named Put.
func oldPut(key string) sim.Message {
	type Put struct{ Key string }
	return Put{key}
}

func newPut(key string, ttl int) sim.Message {
	type Put struct {
		Key string
		TTL int
	}
	return Put{key, ttl}
}

func numberedPut() sim.Message {
	type Put struct{ Key int }
	return Put{1}
}

func TestMessagesBetweenVersions(t *testing.T) {
	type Ping struct{ n int }
	codec := func(decoded sim.Message, err error) func(old, next *sim.Version) {
		return func(old, next *sim.Version) {
			next.Encode = func(m sim.Message) ([]byte, error) { return fmt.Append(nil, m), nil }
			old.Decode = func(data []byte) (sim.Message, error) {
				if string(data) != "{k 5}" {
					t.Errorf("decodes %q", data)
				}
				return decoded, err
			}
			old.Encode, next.Decode = next.Encode, old.Decode
		}
	}
	for name, c := range map[string]struct {
		sent, want sim.Message
		violation  string
		change     func(old, next *sim.Version)
	}{
		"by name":          {sent: newPut("k", 5), want: oldPut("k")},
		"of a listed type": {sent: Ping{1}, want: Ping{1}},
		"unknown":          {sent: "text", violation: "a (version 0) can't read string from client (version 1): its Version.Messages has no type named string"},
		"of another shape": {sent: numberedPut(), violation: "cannot unmarshal number"},
		"codec":            {sent: newPut("k", 5), want: "decoded", change: codec("decoded", nil)},
		"codec ignores":    {sent: newPut("k", 5), change: codec(nil, nil)},
		"codec fails":      {sent: newPut("k", 5), violation: "bad tag", change: codec(nil, errors.New("bad tag"))},
	} {
		t.Run(name, func(t *testing.T) {
			w := sim.NewWorld(sim.Options{})
			defer w.Close()
			var got []sim.Message
			start := func() sim.Node { return &recipient{got: &got} }
			old := sim.Version{New: start, Messages: []sim.Message{oldPut(""), Ping{}}}
			next := sim.Version{New: start, Messages: []sim.Message{newPut("", 0), Ping{}}}
			if c.change != nil {
				c.change(&old, &next)
			}
			a := w.AddVersions("a", old, next)
			w.Go("client", func(p *sim.Process) { p.Send(a, c.sent) })
			w.RunFor(time.Second)

			if c.want == nil && len(got) > 0 || c.want != nil && (len(got) != 1 || got[0] != c.want) {
				t.Errorf("got %#v, want %#v", got, c.want)
			}
			found := w.Violations()
			if (len(found) > 0) != (c.violation != "") || !strings.Contains(fmt.Sprint(found), c.violation) {
				t.Errorf("got %v, want %q", found, c.violation)
			}
		})
	}
}

// sendAcrossVersions sends a value in a message whose type is another one in the version of the receiver. It returns the value
// that arrives, and the violations.
func sendAcrossVersions[T any](value T) (arrived any, found []sim.Violation) {
	type Put struct{ Value T }
	sent := Put{value}
	var sample sim.Message
	{
		type Put struct{ Value T }
		sample = Put{}
	}
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	var got []sim.Message
	start := func() sim.Node { return &recipient{got: &got} }
	a := w.AddVersions("a", sim.Version{New: start, Messages: []sim.Message{sample}}, sim.Version{New: start, Messages: []sim.Message{sent}})
	w.Go("client", func(p *sim.Process) { p.Send(a, sent) })
	w.RunFor(time.Second)
	if len(got) > 0 {
		arrived = reflect.ValueOf(got[0]).Field(0).Interface()
	}
	return arrived, w.Violations()
}

func arrivesUnchanged[T any](t *testing.T, value T) {
	t.Helper()
	arrived, found := sendAcrossVersions(value)
	if !reflect.DeepEqual(arrived, any(value)) || len(found) > 0 {
		t.Errorf("%#v arrives as %#v: %v", value, arrived, found)
	}
}

func needsCodec[T any](t *testing.T, value T, why string) {
	t.Helper()
	arrived, found := sendAcrossVersions(value)
	asks := regexp.MustCompile(why + `.*: set Version\.Encode`)
	if arrived != nil || len(found) != 1 || found[0].Checker != "unsupported" || !asks.MatchString(found[0].Message) {
		t.Errorf("%#v arrives as %#v: %v", value, arrived, found)
	}
}

func TestJSONKeepsAMessageOrAsksForACodec(t *testing.T) {
	arrivesUnchanged(t, "<ü>\x00")
	arrivesUnchanged(t, []byte{0xff})
	arrivesUnchanged(t, uint64(math.MaxUint64))
	arrivesUnchanged(t, map[int][]*string{1: {new("a"), nil}})
	arrivesUnchanged(t, time.Unix(5, 0).UTC())
	arrivesUnchanged(t, *big.NewInt(7))
	arrivesUnchanged[error](t, nil)
	arrivesUnchanged[any](t, "text")

	needsCodec(t, "\xff", "Value that are not UTF-8")
	needsCodec(t, map[int][]*string{1: {new("\xc3")}}, "Value that are not UTF-8")
	needsCodec(t, map[string]int{"\xff": 1}, "a key of")
	needsCodec(t, []struct{ key string }{{"k"}}, `the unexported field .*\.Value\.key`)
	needsCodec[any](t, 7, "the type of the value in")
	needsCodec(t, errors.New("no"), "can't carry")
	needsCodec(t, math.NaN(), "can't carry")
	needsCodec(t, map[struct{ N int }]int{{1}: 1}, "can't carry")
	needsCodec(t, new((*int)(nil)), "the value of")
}

func TestClientGetsAnswersInItsOwnVersion(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	var got, answers []sim.Message
	version := func(put sim.Message) sim.Version {
		return sim.Version{New: func() sim.Node { return &recipient{got: &got, answer: put} }, Messages: []sim.Message{put}}
	}
	a := w.AddVersions("a", version(oldPut("old")), version(newPut("new", 1)))
	w.Go("client", func(p *sim.Process) {
		for _, request := range []sim.Message{oldPut("1"), newPut("2", 1), oldPut("3"), newPut("4", 1)} {
			answer, _ := p.Call(a, request, time.Second)
			answers = append(answers, answer)
			if len(answers) == 2 {
				w.SetVersion(a, 1)
				w.Stop(a, time.Second)
				w.Restart(a)
				p.Sleep(time.Second)
			}
		}
	})
	w.RunFor(time.Minute)
	if want := "[{1} {2} {3 0} {4 1}] [{old} {old 0} {new} {new 1}]"; fmt.Sprint(got, answers) != want {
		t.Errorf("the requests and the answers are %v %v, want %s", got, answers, want)
	}
}

func TestIncompleteVersionsAreRefused(t *testing.T) {
	start := func() sim.Node { return new(recipient) }
	decode := func([]byte) (sim.Message, error) { return nil, nil }
	for _, versions := range [][]sim.Version{nil, {{}}, {{New: start}, {New: start, Decode: decode}}} {
		func() {
			defer func() {
				if text := fmt.Sprint(recover()); !strings.Contains(text, `AddVersions("a")`) {
					t.Errorf("got %s", text)
				}
			}()
			sim.NewWorld(sim.Options{}).AddVersions("a", versions...)
		}()
	}
}
