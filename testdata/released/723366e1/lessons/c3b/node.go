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
	ID    string   // such as "n1"; it is set before the first handler runs
	Nodes []string // all of them, this one too

	handlers map[string]func(Message)
	mu       sync.Mutex
	lastID   float64
	calls    map[float64]chan Body
}

// NewNode returns a node without handlers.
func NewNode() *Node {
	return &Node{handlers: make(map[string]func(Message)), calls: make(map[float64]chan Body)}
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
	for in := json.NewDecoder(os.Stdin); ; {
		var m Message
		if err := in.Decode(&m); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		messageType, _ := m.Body["type"].(string)
		switch id, isReply := m.Body["in_reply_to"].(float64); {
		case isReply:
			if answer := n.forget(id); answer != nil {
				answer <- m.Body
			}
		case messageType == "init":
			n.mu.Lock()
			n.ID = m.Body["node_id"].(string)
			for _, id := range m.Body["node_ids"].([]any) {
				n.Nodes = append(n.Nodes, id.(string))
			}
			n.mu.Unlock()
			n.Reply(m, Body{"type": "init_ok"})
		case n.handlers[messageType] == nil:
			log.Fatalf("there is no handler for messages of type %q: add one with n.Handle", messageType)
		default:
			go n.handlers[messageType](m)
		}
	}
}
