package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"os"
	"sync"
	"time"
)

// A Body is the content of a message. Its "type" says what it is. Numbers that arrive are float64, and arrays []any.
type Body map[string]any

// A Message is one line of the standard input or output.
type Message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body Body   `json:"body"`
}

// A Node sends and receives the messages of Maelstrom's protocol.
type Node struct {
	// These two never change, so they need no mutex.
	ID    string   // such as "n1"
	Nodes []string // all of them, this one too

	input    *json.Decoder
	early    []Message // that have arrived before init
	handlers map[string]func(Message)
	mu       sync.Mutex
	lastID   float64
	calls    map[float64]chan Body
}

// NewNode returns a node without handlers. It waits for the message "init", which has the names of the nodes.
func NewNode() *Node {
	n := &Node{
		input:    json.NewDecoder(os.Stdin),
		handlers: make(map[string]func(Message)),
		calls:    make(map[float64]chan Body),
	}
	for {
		m, ok := n.read()
		if !ok {
			return n
		}
		if m.Body["type"] != "init" {
			n.early = append(n.early, m)
			continue
		}
		n.ID = m.Body["node_id"].(string)
		for _, id := range m.Body["node_ids"].([]any) {
			n.Nodes = append(n.Nodes, id.(string))
		}
		n.Reply(m, Body{"type": "init_ok"})
		return n
	}
}

// Handle sets the handler for a type of message. Each message gets a goroutine, so state needs a mutex.
func (n *Node) Handle(messageType string, handler func(Message)) { n.handlers[messageType] = handler }

// Send sends a message. It may be lost.
func (n *Node) Send(to string, body Body) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(Message{n.ID, to, body}); err != nil {
		log.Fatal(err)
	}
}

// Reply answers a request. It adds a field to the body.
func (n *Node) Reply(request Message, body Body) {
	body["in_reply_to"] = request.Body["msg_id"]
	n.Send(request.Src, body)
}

// ErrTimeout means that there was no answer in time. The request may have been carried out.
var ErrTimeout = errors.New("no answer in time")

// Call sends a request and returns its answer, which may have the type "error". It adds a field to the body.
func (n *Node) Call(to string, body Body, timeout time.Duration) (Body, error) {
	answer := make(chan Body, 1)
	n.mu.Lock()
	n.lastID++
	id := n.lastID
	n.calls[id], body["msg_id"] = answer, id
	n.mu.Unlock()
	n.Send(to, body)
	select {
	case body := <-answer:
		return body, nil
	case <-time.After(timeout):
		n.forget(id)
		return nil, ErrTimeout
	}
}

// forget returns where the answer to a request goes, or nil if nobody waits for it any more.
func (n *Node) forget(id float64) chan Body {
	n.mu.Lock()
	defer n.mu.Unlock()
	answer := n.calls[id]
	delete(n.calls, id)
	return answer
}

// Run handles messages until the standard input ends.
func (n *Node) Run() {
	for _, m := range n.early {
		n.dispatch(m)
	}
	for {
		m, ok := n.read()
		if !ok {
			return
		}
		n.dispatch(m)
	}
}

// read returns the next message, or false at the end of the standard input.
func (n *Node) read() (m Message, ok bool) {
	err := n.input.Decode(&m)
	if err != nil && err != io.EOF {
		log.Fatal(err)
	}
	return m, err == nil
}

// dispatch passes an answer to the call that waits for it, and any other message to its handler.
func (n *Node) dispatch(m Message) {
	if id, ok := m.Body["in_reply_to"].(float64); ok {
		answer := n.forget(id)
		if answer != nil {
			answer <- m.Body
		}
		return
	}
	messageType, _ := m.Body["type"].(string)
	handler := n.handlers[messageType]
	if handler == nil {
		log.Fatalf("there is no handler for messages of type %q: add one with n.Handle", messageType)
	}
	go handler(m)
}
