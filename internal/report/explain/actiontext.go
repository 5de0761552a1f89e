package explain

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/report/steps"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// How many bytes are shown of a target, a body or a result, and of a statement or a line of output.
const (
	valueWidth     = 160
	statementWidth = 300
)

// An actionTeller describes the actions of a service.
type actionTeller struct {
	*run
	diskTeller
}

// logTime matches what Redis and the packages log and slog print before a message.
var logTime = regexp.MustCompile(`(?m)^ *(time=\S+ |\d{4}[/-]\d\d[/-]\d\d[ T]\d\d:\d\d:\d\d\S* |\d+:[A-Z] \d\d \w+ \d{4} [\d:.]+ . )`)

func withoutTime(line string) string { return logTime.ReplaceAllString(line, "") }

func (t *actionTeller) text(a *steps.Action) string {
	node := t.name(a.Node)
	switch a.Kind {
	case steps.Asks:
		if a.Exchange.Received && a.Exchange.Abandoned && a.At > a.Exchange.GaveUp {
			return t.straggler(a.Exchange)
		}
		return t.exchange(a.Exchange)
	case steps.Answers:
		return node + " sends the answer"
	case steps.Receives:
		if a.Write != nil {
			return fmt.Sprintf("%s only now receives from %s: %s", node, t.name(a.Peer), t.written(a.Write))
		}
		return node + " only now receives the request"
	case steps.Invokes:
		return node + ": " + t.operation(a.Task)
	case steps.Returns:
		return "the operation returns"
	case steps.Queries:
		return t.statement(a)
	case steps.UsesDisk:
		return node + " " + cmp.Or(t.calls(a.Disk), "opens "+a.Disk[0].File)
	case steps.Prints:
		if a.Text == record.ProgramEnded {
			return node + " exits: exit status 0"
		}
		return node + " logs: " + t.focus.Cut(redact.Text(withoutTime(a.Text)), statementWidth)
	case steps.Sends:
		return fmt.Sprintf("%s to %s: %s", node, t.name(a.Peer), t.sent(a))
	case steps.Refuses:
		return fmt.Sprintf("%s refuses a connection from %s: nothing listens on port %d", node, t.name(a.Peer), a.Port)
	case steps.Misses:
		return fmt.Sprintf("%s from %s to %s is %s", t.cargoOf(a), node, t.name(a.Peer), mishapOf(a))
	case steps.IsSignaled:
		return node + " " + a.Text
	}
	return node + " " + t.lifecycle(a) + t.damage(a.Damage)
}

// lifecycle describes how a program starts or ends.
func (t *actionTeller) lifecycle(a *steps.Action) string {
	verb := "crashes"
	switch {
	case a.Kind == steps.Starts && a.Text != "":
		return "restarts as version " + a.Text
	case a.Kind == steps.Starts && a.At > 0:
		return "restarts"
	case a.Kind == steps.Starts:
		return "starts"
	case a.Kind == steps.Exits:
		return "exits: " + a.Text
	case t.event(a.Event).Name == string(faultkind.Kill):
		verb = "is killed"
	}
	if a.Syncing {
		verb += " while it waits for its disk"
	}
	return verb
}

// operation describes that of a task with its result.
func (t *actionTeller) operation(task *steps.Task) string {
	op := task.Operation
	cut := func(text string) string { return t.focus.Cut(redact.Text(text), statementWidth) }
	input := cut(fmt.Sprint(op.Input))
	switch {
	case task.Ending == nil:
		return input + " -> no answer yet"
	case op.Outcome == history.OK && t.counterexample() != nil:
		return cut(t.counterexample().Describe(op))
	case op.Outcome == history.OK:
		return cut(models.Describe(op.Input, op.Output))
	}
	outcome := "fails"
	if op.Outcome == history.Unknown {
		outcome = "may or may not take effect"
	}
	if task.Ending.Detail != "" && task.Ending.Detail != fmt.Sprint(nil) { // as it is without an error
		outcome += ": " + cut(task.Ending.Detail)
	}
	return input + " -> " + outcome
}

func (t *actionTeller) statement(a *steps.Action) string {
	who := t.name(a.Node)
	switch {
	case a.Transaction.Session == 0:
	case a.Transaction.Standby:
		who += fmt.Sprintf(" (session %d on the old primary)", a.Transaction.Session)
	default:
		who += fmt.Sprintf(" (session %d)", a.Transaction.Session)
	}
	sql, outcome := t.focus.Cut(a.Statement.SQL, statementWidth), t.focus.Cut(a.Statement.Outcome, statementWidth)
	return who + ": " + strings.TrimSpace(sql+" "+outcome)
}

func (t *actionTeller) written(w *traffic.Write) string {
	return dataText(t.focus, w.Data, w.Bytes, valueWidth)
}

// sent describes data or a message, and says if it does not arrive.
func (t *actionTeller) sent(a *steps.Action) string {
	text := ""
	switch {
	case a.Write != nil && a.Write.Arrived > t.to:
		return t.written(a.Write) + " [not received]"
	case a.Write != nil:
		return t.written(a.Write)
	case a.Port != 0:
		text = dataText(t.focus, []byte(a.Text), len(a.Text), valueWidth)
	default:
		text = t.focus.Cut(redact.Text(a.Text), valueWidth)
	}
	if a.Lost != "" || a.Delay > steps.Slow {
		text += " [" + mishapOf(a) + "]"
	}
	return text
}

// cargoOf names a segment by what it carries.
func (r *run) cargoOf(a *steps.Action) string {
	m := a.Carried
	switch {
	case a.Port != 0:
		return fmt.Sprintf("an attempt to connect to port %d", a.Port)
	case m == nil && a.Text != "":
		return "a packet with " + r.statementOrAnswer(a.Node, a.Text)
	case m == nil:
		return "a packet"
	case m.Exchange.Request == nil, m.Exchange.Request == m:
		return "a packet with " + m.Title
	}
	return "a packet with the answer to " + m.Exchange.Request.Title
}

// statementOrAnswer names a statement that a node sends, or the answer to it if the node is a database.
func (r *run) statementOrAnswer(sender sim.NodeID, sql string) string {
	text := "`" + focusOf(r).Cut(redact.Text(sql), valueWidth) + "`"
	if ability.Can(r.result.World, sender.Node(), ability.Commit) {
		return "the answer to " + text
	}
	return text
}

// lostIn names what a node does not receive in the event of a reset. It returns "" if only its size is known.
func (fr *frame) lostIn(reset *sim.TraceEvent) string {
	lost := record.Of(fr.result.World).Traffic.Packets[reset.Cause]
	switch {
	case lost == nil:
	case lost.Carried != nil:
		return fr.cargoOf(&steps.Action{Carried: lost.Carried})
	case lost.SQL != "":
		return fr.statementOrAnswer(fr.event(reset.Cause).Node, lost.SQL)
	}
	return ""
}

func mishapOf(a *steps.Action) string {
	switch a.Lost {
	case "":
		if a.Delay == 0 {
			return "delayed, and that connection is never used"
		}
		return fmt.Sprintf("delayed by %v", a.Delay.Round(time.Millisecond))
	case simnet.Lost.String():
		return a.Lost
	}
	return "lost: " + a.Lost
}
