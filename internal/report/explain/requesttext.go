package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/guest/requests"
	"seedbed.example/sim"
)

// A requestTeller adds the lines of requests while there is room.
type requestTeller struct {
	*explainer
	all   []*exchange
	told  []*exchange
	lines int
}

func newRequestTeller(x *explainer, all []*exchange) *requestTeller {
	return &requestTeller{explainer: x, all: all}
}

// tell adds requests. One line stands for all repetitions of a read, and for those of a write if there are many.
func (t *requestTeller) tell(exchanges []*exchange) {
	for _, e := range exchanges {
		same := where(t.all, e.repeats)
		merged := len(same) > maxAttempts || len(same) > 1 && !e.writes()
		if slices.Contains(t.told, e) || merged && slices.ContainsFunc(t.told, e.repeats) {
			continue
		}
		text := t.exchangeText(e)
		if merged {
			text += fmt.Sprintf(" (%d times from %v to %v)", len(same), moment(same[0].first.Sent), moment(same[len(same)-1].first.Sent))
		}
		lines := 1
		fate := t.exchangeFate(e)
		if fate != "" {
			text, lines = text+"\n"+fate, 2
		}
		if t.lines+lines > maxRequestLines || t.length()+lines > roomForAnchors {
			continue
		}
		t.told, t.lines = append(t.told, e), t.lines+lines
		t.add(e.first.Sent, e.first.Event, text)
	}
}

// repeats reports whether another exchange has the same request, with the same result.
func (e *exchange) repeats(other *exchange) bool {
	if e.Client != other.Client || e.demand != other.demand || e.received != other.received || e.arrived != other.arrived {
		return false
	}
	return !e.arrived || e.Answer.Title == other.Answer.Title && e.Answer.Body == other.Answer.Body
}

func moment(at time.Duration) time.Duration { return at.Round(time.Microsecond) }

// exchangeText returns who has asked what, and what the client has got.
func (x *explainer) exchangeText(e *exchange) string {
	if e.Request == nil {
		return fmt.Sprintf("%s pushes to %s: %s", x.name(e.server()), x.name(e.client()), e.Answer.Text())
	}
	server := x.name(e.server())
	if e.Client == e.Server {
		server = "itself"
	}
	text := fmt.Sprintf("%s to %s: %s -> ", x.name(e.client()), server, e.Request.Text())
	switch {
	case !e.arrived && e.Obscure:
		return text + "unknown, since the rest of the connection is not understood"
	case !e.arrived && (e.gaveUp || e.broken):
		return text + "no answer"
	case !e.arrived:
		return text + "no answer yet"
	}
	const slow = 50 * time.Millisecond
	text += e.Answer.Text()
	took := e.Answer.Arrived - e.Request.Sent
	if took > slow {
		text += fmt.Sprintf(", after %v", took.Round(time.Millisecond))
	}
	return text
}

// exchangeFate says how far an exchange has got, or returns "" if it has ended as it should.
func (x *explainer) exchangeFate(e *exchange) string {
	client, server := x.result.World.Name(e.client()), x.result.World.Name(e.server())
	switch {
	case e.Obscure, e.arrived && !e.broken, e.received && !e.troubled(): // the last one is still under way
		return ""
	case e.Request == nil:
		return client + " does not receive it"
	case e.arrived:
		return "the answer is cut off: " + e.Break.Sentence(server)
	}
	parts := []string{e.progress(server)}
	if e.broken {
		parts = append(parts, e.Break.Sentence(server))
	}
	if e.gaveUp {
		parts = append(parts, fmt.Sprintf("%s gives up at %v", client, moment(e.GaveUp)))
	}
	return strings.Join(parts, "; ")
}

// progress says what the server has done with a request whose answer the client lacks.
func (e *exchange) progress(server string) string {
	if !e.received {
		return server + " does not receive it"
	}
	what := "it"
	if e.Request.Finished > e.until {
		what = "its beginning"
	}
	text := fmt.Sprintf("%s receives %s at %v", server, what, moment(e.Request.Arrived))
	switch {
	case !e.answered:
		return text + ", and sends no answer"
	case e.Answer.Arrived <= e.until:
		return fmt.Sprintf("%s and answers %s, which arrives too late, at %v", text, e.Answer.Text(), moment(e.Answer.Arrived))
	}
	return fmt.Sprintf("%s and answers %s, which does not arrive", text, e.Answer.Text())
}

// cargo names the request or the answer of which a segment has a part, or returns "".
func (x *explainer) cargo(sent *sim.TraceEvent) string {
	m := x.recorder().CarriedBy(sent.ID)
	switch {
	case m == nil:
		return ""
	case m.Exchange.Request == nil, m.Exchange.Request == m:
		return m.Title
	}
	return "the answer to " + m.Exchange.Request.Title
}

// isRequest reports whether an event begins an exchange, or its answer.
func isRequest(e *sim.TraceEvent) bool {
	return e.Kind == requests.RequestEvent || e.Kind == requests.AnswerEvent
}
