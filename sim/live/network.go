package live

import (
	"bufio"
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"reflect"
	"syscall"
	"time"

	"seedbed.example/sim"
)

const (
	maxSize   = 16 << 20        // of a message, in bytes
	maxQueued = 1000            // messages that wait to be sent to one node
	timeout   = 5 * time.Second // for a node to accept a batch
)

// A packet is a message on the network. Each packet has an encoding of its own, so
// that one can be lost without the others.
type packet struct {
	From    sim.NodeID // with a port if it is a call, which waits for an answer
	Message sim.Message
}

func encode(p packet) ([]byte, error) {
	register(p.Message)
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(p); err != nil {
		return nil, err
	}
	if b.Len() > maxSize {
		return nil, fmt.Errorf("the message has %d bytes: want at most %d", b.Len(), maxSize)
	}
	return b.Bytes(), nil
}

// register lets gob encode and decode the type of m.
func register(m sim.Message) {
	if m != nil {
		gob.Register(m)
	}
}

// Send implements [sim.Env]. It does not block.
func (n *node) Send(to sim.NodeID, m sim.Message) {
	switch {
	case n.halted != nil:
	case to == n.id:
		n.toSelf = append(n.toSelf, func() { n.server.Receive(n.id, m) })
	default:
		if err := n.send(to, m); err != nil {
			n.log.Error("message lost", "to", to, "type", fmt.Sprintf("%T", m), "error", err)
		}
	}
}

func (n *node) send(to sim.NodeID, m sim.Message) error {
	data, err := encode(packet{n.id, m})
	if err != nil {
		return err
	}
	queue := n.queues[to]
	if to.Port() != 0 {
		caller, ok := n.callers.Load(to)
		if !ok {
			return nil // the call has an answer, or the caller no longer waits
		}
		queue = caller.(chan []byte)
	}
	if queue == nil {
		return errors.New("the node is not in Options.Peers")
	}
	select {
	case queue <- data:
	default: // the other node is slow or down
	}
	return nil
}

// deliver sends the messages in a queue to the node at address.
func (n *node) deliver(queue <-chan []byte, address string) {
	var last error
	for {
		select {
		case <-n.ctx.Done():
			return
		case batch := <-queue:
			for len(queue) > 0 && len(batch) < maxSize {
				batch = append(batch, <-queue...)
			}
			ctx, cancel := context.WithTimeout(n.ctx, timeout)
			_, err := post(ctx, address, batch)
			cancel()
			if err != nil && n.ctx.Err() == nil && fmt.Sprint(err) != fmt.Sprint(last) {
				n.log.Warn("messages lost", "to", address, "error", err)
			}
			last = err
		}
	}
}

// ServeHTTP receives the messages of a batch, or a call, which it answers.
func (n *node) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body := bufio.NewReader(http.MaxBytesReader(w, r.Body, 2*maxSize))
	for {
		p, err := n.decode(body)
		switch {
		case errors.Is(err, io.EOF):
			return
		case errors.Is(err, errNotReceived) && p.From.Port() == 0:
			n.log.Warn("message lost", "from", p.From, "error", err)
			continue
		case err != nil:
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		case p.From.Port() != 0:
			w.Write(n.call(r.Context(), p))
			return
		}
		n.do(func() { n.server.Receive(p.From, p.Message) })
	}
}

var errNotReceived = errors.New("which is not in Options.Receives")

func (n *node) decode(r *bufio.Reader) (p packet, err error) {
	if err := gob.NewDecoder(r).Decode(&p); err != nil {
		return p, fmt.Errorf("cannot decode a message: %w", err)
	}
	if !n.accepts[reflect.TypeOf(p.Message)] {
		return p, fmt.Errorf("received a %T, %w", p.Message, errNotReceived)
	}
	return p, nil
}

// call returns the node's answer to a call, or nil if the caller gives up first.
func (n *node) call(ctx context.Context, p packet) []byte {
	answer := make(chan []byte, 1)
	n.callers.Store(p.From, answer)
	defer n.callers.Delete(p.From)
	n.do(func() { n.server.Receive(p.From, p.Message) })
	select {
	case data := <-answer:
		return data
	case <-ctx.Done():
		return nil
	}
}

// Call sends a message to the node at address, which is host:port, and returns the
// answer. It gives up when ctx is done. If nobody listens at the address, the error
// matches [sim.ErrRefused]. After any other error, the message may still take effect.
//
// The node sees from, with a port, as the address of the caller. Use an ID that no
// node has, and another one for each client that the node must distinguish.
func Call[Answer sim.Message](ctx context.Context, address string, from sim.NodeID, m sim.Message) (answer Answer, err error) {
	register(answer)
	request, err := encode(packet{from.WithPort(rand.Uint64() | 1), m})
	if err != nil {
		return answer, err
	}
	reply, err := post(ctx, address, request)
	if isRefusal(err) {
		return answer, fmt.Errorf("call to %s: %w", address, sim.ErrRefused)
	}
	if err != nil {
		return answer, err
	}
	var p packet
	if err := gob.NewDecoder(bytes.NewReader(reply)).Decode(&p); err != nil {
		return answer, fmt.Errorf("answer of %s: %w", address, err)
	}
	answer, ok := p.Message.(Answer)
	if !ok {
		return answer, fmt.Errorf("%s answered with a %T: want a %T", address, p.Message, answer)
	}
	return answer, nil
}

// isRefusal reports whether a connection was refused. Package http sends a POST again only if it has written none of it, so
// the node has not got the request.
func isRefusal(err error) bool {
	const onWindows = syscall.Errno(10061) // WSAECONNREFUSED
	return errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, onWindows)
}

// client keeps connections open for the next request. It uses no proxy.
var client = http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 100, IdleConnTimeout: time.Minute}}

// post sends encoded packets to the node at address, and returns what it answers.
func post(ctx context.Context, address string, packets []byte) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+address, bytes.NewReader(packets))
	if err != nil {
		return nil, err
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s refused the message: %s", address, answer)
	}
	return answer, err
}
