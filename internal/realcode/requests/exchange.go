package requests

import (
	"cmp"
	"fmt"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/traffic"
)

// An exchange is a request with its answer, while they are being decoded.
type exchange struct {
	traffic.Exchange
	request, answer *message // those of which Request and Answer are a part
	changed         bool     // its events are out of date
}

// A message is a request or an answer that is being decoded.
type message struct {
	traffic.Message
	exchange *exchange
	body     *body // from which Body is made; nil if the protocol sets that at once
}

// messages returns the request and the answer, as far as there are any.
func (x *exchange) messages() []*message {
	return slices.DeleteFunc([]*message{x.request, x.answer}, func(m *message) bool { return m == nil })
}

// finish completes the long texts. It is called only at the end, since a body may grow in many small pieces.
func (m *message) finish() {
	m.Whole.Title = cmp.Or(m.Whole.Title, m.Title)
	if m.body != nil {
		m.Whole.Body = m.body.withSize(m.body.show(maxWhole, maxWhole))
	}
}

// setTitle sets the title, which the trace shows up to a length.
func (m *message) setTitle(title string, shown int) {
	m.Title, m.Whole.Title = prose.SafeLine(title, shown), prose.SafeLine(title, maxWhole)
}

func (m *message) setHeaders(head fields) {
	m.Headers, m.Whole.Headers = head.show(maxShownFields, maxValue), head.show(maxFields, maxKept)
}

// over reports whether the client has the whole answer.
func (x *exchange) over() bool { return x.Answer != nil && x.Answer.Finished != traffic.Never }

// detail returns what the event of a message says.
func (m *message) detail() string {
	request := m.exchange.request
	if request == nil || request == m {
		return m.Text()
	}
	return m.Text() + ", to " + request.Title
}

// effect says what has become of a message so far. The events always have the latest state, so a trace is right
// wherever its run ends.
func (m *message) effect() string {
	x := m.exchange
	text := "never arrived"
	if m.Arrived != traffic.Never {
		text = fmt.Sprintf("arrived at %v", m.Arrived)
	}
	switch {
	case x.Obscure:
		return text + ", and the rest of the connection is not understood"
	case m == x.answer && x.Late:
		return text + ", after the client had given up"
	case m == x.answer && m.Arrived != traffic.Never && m.Finished == traffic.Never:
		return text + ", without its end"
	case m == x.answer:
		return text
	}
	if !m.Complete {
		text += ", incomplete"
	}
	if x.Answer == nil {
		text += ", never answered"
	}
	if x.GaveUp != traffic.Never {
		text += fmt.Sprintf(", given up at %v", x.GaveUp)
	}
	if x.Break.At != traffic.Never && !x.over() {
		text += ": " + x.Break.Sentence("the server")
	}
	return text
}
