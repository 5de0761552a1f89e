package traffic

import (
	"fmt"
	"math"
	"time"
)

// The kinds of the trace events in which a request or an answer begins.
const (
	RequestEvent = "request"
	AnswerEvent  = "answer"
)

// Never is the time of what has not happened.
const Never = time.Duration(math.MaxInt64)

// An Exchange is a request with its answer. Nodes are their numbers.
type Exchange struct {
	Protocol       string // "HTTP/1.1", "HTTP/2", "gRPC", "net/rpc" or "Redis"
	Client, Server int
	Request        *Message // nil if the server has sent a message by itself, as to a subscriber
	Answer         *Message // nil if the server has sent none

	Safe   bool // the request has changed nothing, as far as its method or its answer says
	Failed bool // the answer is an error: a status from 400 on, or one of gRPC, net/rpc or Redis

	Routine  bool // servers send it all the time to watch each other, whatever their clients do
	Greets   bool // a library sends it on each new connection
	Promotes bool // it asks for another server to become the primary

	// GaveUp is when the client has canceled the request or closed the connection, before it had the whole answer.
	GaveUp time.Duration
	Late   bool // the answer has arrived after that
	Break  Break

	// Obscure is set if the connection has gone on in a way that is not understood. Then there may be an answer, or more
	// of it, that the exchange lacks.
	Obscure bool
}

// A Break is how the server or the network has ended an exchange early.
type Break struct {
	At       time.Duration
	ByServer bool
	What     string // a sentence; with ByServer it lacks its subject
}

// A Message is a request or an answer. Its texts are single lines without control characters or credentials.
type Message struct {
	Exchange *Exchange
	Event    uint64 // of the trace

	Title   string // such as "POST /orders", "200 OK" or "GET counter"
	Headers string // those that tell it from others
	Body    string // its beginning

	// Whole has those three texts as far as they are kept, so that a report can choose what it shows of them.
	Whole Parts

	Sent     time.Duration // when the sender has written its head
	Arrived  time.Duration // when the receiver has read its head
	Finished time.Duration // when the receiver has read its end
	Complete bool          // the sender has written its end

	ReadAfter uint64 // the last event of the trace before it has arrived
}

// Parts are the texts of a message.
type Parts struct{ Title, Headers, Body string }

// Text returns the title, the headers and the body.
func (m *Message) Text() string {
	text := m.Title
	if m.Headers != "" {
		text += " (" + m.Headers + ")"
	}
	if m.Body != "" {
		text += " " + m.Body
	}
	return text
}

// Messages returns the request and the answer, as far as there are any.
func (x *Exchange) Messages() []*Message {
	switch {
	case x.Request == nil:
		return []*Message{x.Answer}
	case x.Answer == nil:
		return []*Message{x.Request}
	}
	return []*Message{x.Request, x.Answer}
}

// Sentence says what has happened and when.
func (b Break) Sentence(server string) string {
	text := fmt.Sprintf("%s at %v", b.What, b.At.Round(time.Microsecond))
	if b.ByServer {
		return server + " " + text
	}
	return text
}
