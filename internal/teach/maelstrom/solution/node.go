package main

import (
	"bufio"
	"encoding/json"
	"log"
	"maps"
	"os"
	"slices"
	"sync"
	"time"
)

type fields map[string]any

// A message has the fields of all requests and replies.
type message struct {
	Src  string
	Body struct {
		Type      string
		MsgID     int      `json:"msg_id"`
		InReplyTo int      `json:"in_reply_to"`
		NodeID    string   `json:"node_id"`
		NodeIDs   []string `json:"node_ids"`
		Code      int

		Echo, Key, Value, From, To   json.RawMessage
		Message, Element, Delta, Msg int
		Offset, TS                   int
		Values                       []int
		Keys                         []string
		Offsets                      map[string]int
		Txn                          [][3]any
	}
}

const (
	timeout                = 0
	temporarilyUnavailable = 11
	keyDoesNotExist        = 20
)

func failure(code int) fields { return fields{"type": "error", "code": code} }

// A node handles each request in a goroutine of its own.
type node struct {
	sync.Mutex // for the state of the solution
	id         string
	all        []string
	handlers   map[string]func(*message) fields

	io      sync.Mutex
	lastID  int
	waiting map[int]chan *message
}

func newNode() *node {
	return &node{handlers: map[string]func(*message) fields{}, waiting: map[int]chan *message{}}
}

// handle sets the handler for a type. What it returns is the reply.
func (n *node) handle(kind string, handler func(*message) fields) { n.handlers[kind] = handler }

func (n *node) others() []string {
	return slices.DeleteFunc(slices.Clone(n.all), func(id string) bool { return id == n.id })
}

func (n *node) run() {
	n.handle("init", func(*message) fields { return fields{} })
	for lines := json.NewDecoder(bufio.NewReader(os.Stdin)); ; {
		m := new(message)
		if err := lines.Decode(m); err != nil {
			log.Fatal(err)
		}
		if m.Body.Type == "init" {
			n.id, n.all = m.Body.NodeID, m.Body.NodeIDs
		}
		if m.Body.InReplyTo == 0 {
			go n.answer(m)
			continue
		}
		n.io.Lock()
		if caller := n.waiting[m.Body.InReplyTo]; caller != nil {
			caller <- m
		}
		n.io.Unlock()
	}
}

func (n *node) answer(m *message) {
	reply := fields{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.MsgID}
	maps.Copy(reply, n.handlers[m.Body.Type](m))
	if m.Body.MsgID != 0 {
		n.send(m.Src, reply)
	}
}

func (n *node) send(to string, body fields) { n.print(fields{"src": n.id, "dest": to, "body": body}) }

func (n *node) print(m fields) {
	n.io.Lock()
	defer n.io.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(m); err != nil {
		log.Fatal(err)
	}
}

// call sends a request and waits for its reply. Ok is false after an error, which a timeout is too.
func (n *node) call(to string, body fields) (reply *message, ok bool) {
	replies := make(chan *message, 1)
	n.io.Lock()
	n.lastID++
	id := n.lastID
	n.waiting[id] = replies
	n.io.Unlock()
	body["msg_id"] = id
	n.send(to, body)
	select {
	case reply = <-replies:
	case <-time.After(800 * time.Millisecond):
		reply = new(message)
		reply.Body.Type, reply.Body.Code = "error", timeout
	}
	n.io.Lock()
	defer n.io.Unlock()
	delete(n.waiting, id)
	return reply, reply.Body.Type != "error"
}

// read reads a key of a service into v, which stays as it is if there is none. It returns the value for a cas.
func (n *node) read(service, key string, v any) json.RawMessage {
	for {
		reply, ok := n.call(service, fields{"type": "read", "key": key})
		if ok {
			if err := json.Unmarshal(reply.Body.Value, v); err != nil {
				log.Fatal(err)
			}
			return reply.Body.Value
		}
		if reply.Body.Code == keyDoesNotExist {
			return json.RawMessage("null")
		}
	}
}

// update changes the value of a key of a service, which is never far enough away for a timeout.
func update[T any](n *node, service, key string, change func(*T)) {
	for {
		var v T
		old := n.read(service, key, &v)
		change(&v)
		request := fields{"type": "cas", "key": key, "from": old, "to": v, "create_if_not_exists": true}
		if bug == "no-cas" {
			request = fields{"type": "write", "key": key, "value": v}
		}
		if _, ok := n.call(service, request); ok {
			return
		}
	}
}
