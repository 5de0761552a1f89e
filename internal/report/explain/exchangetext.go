package explain

import (
	"fmt"
	"time"

	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// exchange returns who has asked what, and what the client has got. If that is no answer, it says how far it has got.
func (t *actionTeller) exchange(e *steps.Exchange) string {
	client, server := t.name(sim.NodeID(e.Client)), t.name(sim.NodeID(e.Server))
	if e.Request == nil {
		text := fmt.Sprintf("%s pushes to %s: %s", server, client, t.message(e.Said))
		if !e.Arrived {
			text += " [not received]"
		}
		return text
	}
	receiver := server
	if e.Client == e.Server {
		receiver = "itself"
	}
	text := fmt.Sprintf("%s to %s: %s -> %s", client, receiver, t.message(e.Asked), t.reply(e))
	switch {
	case e.Obscure, e.Arrived && !e.Broken, !e.Troubled(): // the last one is still under way
		return text
	case e.Arrived:
		return text + "\nthe answer is cut off: " + e.Break.Sentence(server)
	}
	separator := ": "
	if e.Answered { // which makes it long
		separator = "\n"
	}
	text += separator + server + " " + t.progress(e)
	if e.Broken {
		text += "; " + e.Break.Sentence(server)
	}
	if e.Abandoned {
		text += fmt.Sprintf("; %s gives up at %v", client, moment(e.GaveUp))
	}
	return text
}

// straggler describes the arrival of a request whose sender has given up.
func (t *actionTeller) straggler(e *steps.Exchange) string {
	client, server := t.name(sim.NodeID(e.Client)), t.name(sim.NodeID(e.Server))
	text := fmt.Sprintf("%s only now receives from %s: %s", server, client, t.message(e.Asked))
	if e.Answered {
		text += " -> " + t.message(e.Said)
	}
	return fmt.Sprintf("%s\n%s sent it at %v, and gave up at %v", text, client, moment(e.Request.Sent), moment(e.GaveUp))
}

func (t *actionTeller) message(m traffic.Parts) string {
	text := t.focus.Cut(m.Title, valueWidth)
	if m.Headers != "" {
		text += " (" + t.focus.Cut(m.Headers, valueWidth) + ")"
	}
	if m.Body != "" {
		text += " " + t.focus.Cut(m.Body, valueWidth)
	}
	return text
}

// reply returns what the client has got.
func (t *actionTeller) reply(e *steps.Exchange) string {
	switch {
	case !e.Arrived && e.Obscure:
		return "unknown, since the rest of the connection is not understood"
	case !e.Arrived && (e.Abandoned || e.Broken):
		return "no answer"
	case !e.Arrived && e.Answered && !e.Troubled():
		return t.message(e.Said) + ", which is on its way"
	case !e.Arrived:
		return "no answer yet"
	}
	took := e.Answer.Arrived - e.Request.Sent
	if took > steps.Slow {
		return fmt.Sprintf("%s, after %v", t.message(e.Said), took.Round(time.Millisecond))
	}
	return t.message(e.Said)
}

// progress says what the server has done with a request whose answer the client lacks.
func (t *actionTeller) progress(e *steps.Exchange) string {
	if !e.Received {
		return "does not receive it"
	}
	what := "it"
	if e.Request.Finished > t.to {
		what = "its beginning"
	}
	text := fmt.Sprintf("receives %s at %v", what, moment(e.Request.Arrived))
	switch {
	case !e.Answered:
		return text
	case e.Answer.Arrived <= t.to:
		return fmt.Sprintf("%s and answers %s, which arrives too late, at %v", text, t.message(e.Said), moment(e.Answer.Arrived))
	}
	return fmt.Sprintf("%s and answers %s, which does not arrive", text, t.message(e.Said))
}
