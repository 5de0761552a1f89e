package sim_test

import (
	"errors"
	"fmt"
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

func privatePut() sim.Message {
	type Put struct{ Inner []struct{ key string } }
	return Put{}
}

func loosePut() sim.Message {
	type Put struct{ Key any }
	return Put{}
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
		"unexported":       {sent: privatePut(), violation: "JSON would lose the unexported field .key"},
		"with an any":      {sent: loosePut(), violation: "JSON would lose the type of the value"},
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
