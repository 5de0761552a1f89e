package diagnosis

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/realcode/startup"
)

// This file has the problems that a program shows by itself.

// exitOf returns the problem of a server that does not keep running, or never listens.
func (x *examination) exitOf(n *startup.Node) []problem {
	l := &n.Lives
	p := problem{details: x.outputOf(n)}
	p.remedy = "give it what it has in production, in " + field(n, "Args, Env or Files") + ". If it is meant to exit, list it " +
		"in Setup.MayExit."
	switch {
	case n.Client || n.MayExit || x.hasServed(n):
		return nil
	case x.panicsAtStart(n):
		const stackLines = 7
		_, value, _ := strings.Cut(x.message, " panicked: ")
		value, _, _ = strings.Cut(value, "\nIts last output:")
		headline, stack, _ := strings.Cut(value, "\n")
		p.what = "panics while it starts: " + headline
		p.details = prose.FirstLines(stack, stackLines) + "\n" + p.details
		p.certain = l.Starts == 1
	case x.keepsExiting(n):
		p.what = "exits at every start: " + prose.FirstLines(l.Last.Reason.Error(), 1)
		p.certain = l.FailedFirst && !l.DiskFailed && l.NeverLasted() && !slices.ContainsFunc(n.Peers, cutOff)
	case l.Brief != nil || l.Ended && x.wanted(n):
		p.what = "ends without an error, before it has served anybody"
		p.remedy = "a server's main must not return. If it needs a subcommand or a flag to serve, add that to " +
			field(n, "Args") + ". If it is a job that is meant to end, list it in Setup.MayExit."
		p.certain = l.Starts == 1
	case x.hangs(n):
		p.what = fmt.Sprintf("runs, but has not begun to listen after %v", x.result.World.Now().Round(time.Millisecond))
		p.remedy = "see what it waits for, in its output and below. If it only takes that long to start, let the clients " +
			"wait for it with Setup.Ready, or retry."
	default:
		return nil
	}
	return []problem{p}
}

// cutOff reports whether a fault may have kept a program from its peer.
func cutOff(p *startup.Peer) bool { return p.Node != 0 && !works(p) }

// wanted reports whether another machine has tried to connect to a node.
func (x *examination) wanted(n *startup.Node) bool { return len(x.callers(n)) > 0 }

// hangs reports whether a server runs, and others wait in vain for it to listen.
func (x *examination) hangs(n *startup.Node) bool {
	return !n.Client && n.Up && !n.Lives.Ended && len(n.Listeners) == 0 && x.wanted(n) && !x.panics(n)
}

// down reports whether a server has a problem of exitOf, which explains why nobody can connect to it.
func (x *examination) down(n *startup.Node) bool { return n.Machine && len(x.exitOf(n)) > 0 }

// outputOf returns what a program has printed in the start that says most.
func (x *examination) outputOf(n *startup.Node) string {
	output := n.Output
	if x.keepsExiting(n) && !x.panics(n) {
		output = n.Lives.Last.Output
	}
	long, ok := output.(interface{ Beginning() []string })
	if !ok || len(long.Beginning()) == 0 {
		return output.String()
	}
	return "Its first output:\n  " + strings.Join(long.Beginning(), "\n  ") + "\n" + output.String()
}

// saidBy returns the output of a program, with the value of its panic.
func (x *examination) saidBy(n *startup.Node) string {
	if x.panics(n) {
		return prose.FirstLines(x.message, 1) + "\n" + x.outputOf(n)
	}
	return x.outputOf(n)
}

// namesLack reports whether a text of a program mentions something that it has lacked.
func (x *examination) namesLack(n *startup.Node, text string) bool {
	text = strings.ReplaceAll(text, `\"`, `"`) // the log may be JSON
	mentioned := func(s string) bool { return strings.Contains(text, s) }
	refused := func(p *startup.Peer) bool {
		return blocked(p) && (mentioned(fmt.Sprint(":", p.Port)) || p.Message != "" && mentioned(p.Message) || mentioned("tls: "))
	}
	return slices.ContainsFunc(x.unknownNames(n), mentioned) || slices.ContainsFunc(n.Peers, refused) ||
		len(namedFiles(n, text)) > 0 || missingProgram(text) != "" ||
		len(n.MissingCalls) > 0 && mentioned("function not implemented")
}

// field names fields of the command of a node, and says how to give it one if it has none.
func field(n *startup.Node, names string) string {
	if n.HasCommand {
		return "Command." + names
	}
	return "Command." + names + " (with World.MachineWith)"
}

// stateOf describes a server that shows no problem.
func stateOf(n *startup.Node) problem {
	var addresses []string
	for _, l := range n.Listeners {
		addresses = append(addresses, l.Address.String())
	}
	if len(addresses) == 0 {
		return problem{what: "does not listen on any TCP port", details: n.Output.String()}
	}
	return problem{what: "listens on " + strings.Join(addresses, " and "), details: n.Output.String()}
}

func (x *examination) missingCallsOf(n *startup.Node) []problem {
	calls := n.MissingCalls
	if x.keepsExiting(n) {
		calls = n.Lives.Last.MissingCalls
	}
	if len(calls) == 0 {
		return nil
	}
	return []problem{{
		what: "makes a system call that the simulated Linux lacks: " + strings.Join(calls, ", "),
		remedy: "if it can't do without, turn off the feature that needs the call, with " + field(n, "Args or Env") +
			". The calls that exist are listed in docs/reference/linux/README.md.",
	}}
}
