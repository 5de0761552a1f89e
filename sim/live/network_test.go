package live

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"seedbed.example/sim"
)

// A node must survive everything that reaches its port.
func TestInvalidInputIsRefused(t *testing.T) {
	l := listen(t)
	run(t, &server{receive: echo}, Options{Listener: l, Receives: []sim.Message{ping{}}})
	address := l.Addr().String()
	for name, body := range map[string]string{
		"text":            "hello",
		"a length of gob": "\xf8\x7f\xff\xff\xff\xff\xff\xff\xff",
	} {
		response, err := http.Post("http://"+address, "", strings.NewReader(body))
		if err == nil && response.StatusCode != http.StatusBadRequest {
			t.Errorf("%s: got status %s, want 400", name, response.Status)
		}
		if err == nil {
			response.Body.Close()
		}
		call(t, address, 1)
	}
	if _, err := Call[string](t.Context(), address, 100, "hello"); err == nil || !strings.Contains(err.Error(), "received a string") {
		t.Errorf("a string was answered with error %v, want that it is not accepted", err)
	}
	if _, err := Call[ping](t.Context(), address, 100, ping{}); err != nil {
		t.Error(err)
	}
	conn, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	conn.Write([]byte("\x16\x03\x01 this is not HTTP\r\n\r\n"))
	call(t, address, 2)
}

// zeros is an endless file that counts how much of it was read.
type zeros struct{ read atomic.Int64 }

func (z *zeros) Read(p []byte) (int, error) {
	clear(p)
	z.read.Add(int64(len(p)))
	return len(p), nil
}

func TestLargeInputIsNotReadToItsEnd(t *testing.T) {
	l := listen(t)
	run(t, &server{receive: echo}, Options{Listener: l, Receives: []sim.Message{ping{}}})
	body, length := new(zeros), "\xfc\x40\x00\x00\x00" // a gob of 1 GB
	response, err := http.Post("http://"+l.Addr().String(), "", io.MultiReader(strings.NewReader(length), io.LimitReader(body, 1<<30)))
	if err == nil {
		response.Body.Close()
	}
	if read := body.read.Load(); read > 100<<20 {
		t.Errorf("the node has read %d MB", read>>20)
	}
	call(t, l.Addr().String(), 1)
}

type (
	empty  struct{}
	nested struct {
		Names []string
		Inner *ping
	}
	hidden struct{ number int }
)

func TestMessageTypes(t *testing.T) {
	types := []sim.Message{empty{}, uint64(0), &nested{}, ping{}}
	l := listen(t)
	run(t, &server{receive: echo}, Options{Listener: l, Receives: types})
	for _, m := range []sim.Message{empty{}, uint64(7), &nested{}, &nested{[]string{"a", ""}, &ping{1}}, ping{-1}} {
		if answer, err := Call[sim.Message](t.Context(), l.Addr().String(), 100, m); err != nil || !reflect.DeepEqual(answer, m) {
			t.Errorf("%#v was answered with %#v, %v", m, answer, err)
		}
	}
	if _, err := Call[string](t.Context(), l.Addr().String(), 100, ping{}); err == nil || !strings.HasSuffix(err.Error(), "answered with a live.ping: want a string") {
		t.Errorf("got error %v, want one that names both types", err)
	}
	if _, err := Call[hidden](t.Context(), l.Addr().String(), 100, hidden{1}); err == nil || !strings.Contains(err.Error(), "no exported fields") {
		t.Errorf("got error %v, want that the message has no exported fields", err)
	}
}

func TestCallWithoutListenerIsRefused(t *testing.T) {
	l := listen(t)
	l.Close()
	_, err := Call[ping](t.Context(), l.Addr().String(), 100, ping{})
	if !errors.Is(err, sim.ErrRefused) {
		t.Errorf("got error %v, want sim.ErrRefused", err)
	}
}

func TestEachCallGetsItsOwnAnswer(t *testing.T) {
	l := listen(t)
	run(t, &server{receive: echo}, Options{Listener: l, Receives: []sim.Message{ping{}}})
	var group sync.WaitGroup
	for client := range 10 {
		group.Go(func() {
			for i := range 20 {
				if answer, err := Call[ping](t.Context(), l.Addr().String(), 100, ping{100*client + i}); answer.Number != 100*client+i {
					t.Errorf("client %d, call %d: got %v, %v", client, i, answer, err)
				}
			}
		})
	}
	group.Wait()
}

func TestMessageLimit(t *testing.T) {
	type blob struct{ Data []byte }
	l := listen(t)
	run(t, &server{receive: echo}, Options{Listener: l, Receives: []sim.Message{blob{}}})
	for size, want := range map[int]string{15 << 20: "", 17 << 20: "want at most 16777216"} {
		answer, err := Call[blob](t.Context(), l.Addr().String(), 100, blob{bytes.Repeat([]byte{7}, size)})
		if want == "" && (err != nil || len(answer.Data) != size) || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%d bytes: got %d bytes, %v; want error %q", size, len(answer.Data), err, want)
		}
	}
}

// Node 1 passes calls on to node 2, which answers node 1.
func TestPeerThatIsDownComesBack(t *testing.T) {
	near, far := listen(t), listen(t)
	var caller sim.NodeID
	run(t, &server{receive: func(env sim.Env, from sim.NodeID, m sim.Message) {
		if from == 2 {
			env.Send(caller, m)
			return
		}
		caller = from
		env.Send(2, m)
	}}, Options{ID: 1, Listener: near, Receives: []sim.Message{ping{}}, Peers: map[sim.NodeID]string{2: far.Addr().String()}})
	answers := func(number int, timeout time.Duration) bool {
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		answer, err := Call[ping](ctx, near.Addr().String(), 100, ping{number})
		return err == nil && answer.Number == number
	}
	for number := range 3 {
		stop := run(t, &server{receive: echo}, Options{
			ID: 2, Listener: far, Receives: []sim.Message{ping{}}, Peers: map[sim.NodeID]string{1: near.Addr().String()},
		})
		for timeout := 10 * time.Millisecond; !answers(number, timeout); timeout *= 2 {
		}
		if err := stop(); err != nil {
			t.Fatal(err)
		}
		if answers(-1, 10*time.Millisecond) {
			t.Error("a node that is down has answered")
		}
		address := far.Addr().String()
		for far = nil; far == nil; { // another process may have the port for a moment
			far, _ = net.Listen("tcp", address)
		}
	}
	far.Close()
}

func TestMessagesToItselfArriveInOrder(t *testing.T) {
	var got []int
	l := listen(t)
	run(t, &server{receive: func(env sim.Env, from sim.NodeID, m sim.Message) {
		if from != env.ID() {
			for i := range 10 {
				env.Send(env.ID(), ping{i})
			}
			env.After(0, func() { env.Send(from, ping{len(got)}) })
			return
		}
		got = append(got, m.(ping).Number)
	}}, Options{Listener: l, Receives: []sim.Message{ping{}}})
	answer, err := Call[ping](t.Context(), l.Addr().String(), 100, ping{})
	if err != nil || answer.Number != 10 || !slices.IsSorted(got) {
		t.Errorf("got %v before the answer %v, %v; want ten messages in order", got, answer, err)
	}
}

// Nothing takes packets from this queue, as if the peer accepted connections and never answered.
func TestSendDoesNotBlockIfTheQueueIsFull(t *testing.T) {
	n := newNode(t.Context(), nil, nil, Options{Peers: map[sim.NodeID]string{2: ""}})
	for i := range maxQueued + 10 {
		n.Send(2, i)
	}
	if waiting := len(n.queues[2]); waiting != maxQueued {
		t.Errorf("%d packets wait, want %d", waiting, maxQueued)
	}
}

func TestNothingIsSentAfterHalt(t *testing.T) {
	n := newNode(t.Context(), nil, nil, Options{Peers: map[sim.NodeID]string{2: ""}})
	n.halted = io.EOF
	n.Send(2, "done")
	if len(n.queues[2]) > 0 {
		t.Error("a node that has halted sent a message")
	}
}

func TestCallersThatGiveUpAreForgotten(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	n := newNode(ctx, nil, nil, Options{})
	n.call(ctx, packet{From: sim.NodeID(100).WithPort(1)})
	for caller := range n.callers.Range {
		t.Errorf("caller %v is still known", caller)
	}
}

// A transport replaces the network.
type transport func(r *http.Request) (*http.Response, error)

func (f transport) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// The first batch gets no answer. What was sent in the meantime arrives as one batch.
func TestPeerThatHangs(t *testing.T) {
	defer func(old http.RoundTripper) { client.Transport = old }(client.Transport)
	synctest.Test(t, func(t *testing.T) {
		var got []string
		start := time.Now()
		client.Transport = transport(func(r *http.Request) (*http.Response, error) {
			batch, _ := io.ReadAll(r.Body)
			if got = append(got, string(batch)+" "+time.Since(start).String()); len(got) == 1 {
				<-r.Context().Done()
				return nil, r.Context().Err()
			}
			return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(""))}, nil
		})
		n := newNode(t.Context(), nil, nil, Options{})
		queue := make(chan []byte, 3)
		go n.deliver(queue, "peer")
		for _, packet := range []string{"a", "b", "c"} {
			queue <- []byte(packet)
			synctest.Wait()
		}
		time.Sleep(time.Minute)
		synctest.Wait()
		if want := []string{"a 0s", "bc 5s"}; !slices.Equal(got, want) {
			t.Errorf("got batches %v, want %v", got, want)
		}
	})
}
