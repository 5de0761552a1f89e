package diagnosis

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/realcode/crashloop"
	"seedbed.example/internal/realcode/startup"
)

// listenersOf returns what keeps others from the addresses on which a server listens.
func (x *examination) listenersOf(n *startup.Node) (problems []problem) {
	if n.Client {
		return nil
	}
	// A client with a wrong name or port would meet the same problem next.
	sought := !x.hasServed(n) && !slices.ContainsFunc(n.Listeners, public) && (x.wanted(n) || x.unreachable())
	for _, l := range n.Listeners {
		port := l.Address.Port()
		refused := slices.ContainsFunc(x.callers(n), func(p *startup.Peer) bool { return p.Port == port && p.Refused })
		switch {
		case !listensOn(n, port) && (refused || sought):
			problems = append(problems, problem{
				what: fmt.Sprintf("listens on %v, which no other machine can reach", l.Address),
				remedy: fmt.Sprintf(`make it listen on ":%d" or "0.0.0.0:%[1]d", as in a container, with %s.`,
					port, field(n, "Args, Env or Files")),
				certain: true,
			})
		case public(l) && refused && x.tooLate(n, l) && !x.down(n):
			problems = append(problems, problem{
				what: fmt.Sprintf("begins to listen on port %d at %v, and refuses the connections that come earlier",
					port, l.Since.Round(time.Millisecond)),
				remedy: "let the clients wait for it with Setup.Ready, or retry.",
			})
		}
	}
	return problems
}

// tooLate reports whether the clients had done their work, or had given up, when a server began to listen.
func (x *examination) tooLate(n *startup.Node, l startup.Listener) bool {
	switch {
	case x.ending == neverReady || x.served() || x.traffic().triedWrite:
		return false
	case x.ending == wrong || x.ending == panicked:
		return !x.wasAsked(n)
	}
	return l.Since >= crashloop.StartTime/10
}

func public(l startup.Listener) bool { return !l.Address.Addr().IsLoopback() }

// listensOn reports whether other machines can connect to a port of a node.
func listensOn(n *startup.Node, port uint16) bool {
	return slices.ContainsFunc(n.Listeners, func(l startup.Listener) bool { return l.Address.Port() == port && public(l) })
}

// address returns how a user would write the address of a peer.
func (x *examination) address(p *startup.Peer) string {
	if p.Node == 0 {
		return netip.AddrPortFrom(p.Addresses[0], p.Port).String()
	}
	if p.Addresses[0].IsLoopback() {
		return fmt.Sprint("localhost:", p.Port)
	}
	return fmt.Sprint(x.Nodes[p.Node].Name, ":", p.Port)
}

// connectionsOf returns why the connections of a program have been of no use.
func (x *examination) connectionsOf(n *startup.Node) (problems []problem) {
	for _, p := range n.Peers {
		switch {
		case !blocked(p):
		case p.Connected:
			problems = append(problems, x.obstacle(n, p))
		default:
			problems = append(problems, x.refusal(n, p)...)
		}
	}
	return problems
}

// refusal explains why a program has never got a connection, unless that is a problem of the other side.
func (x *examination) refusal(n *startup.Node, p *startup.Peer) []problem {
	target, address := &x.Nodes[p.Node], x.address(p)
	var ports []string
	for _, l := range target.Listeners {
		if l.Address.Port() == p.Port {
			return nil // see listenersOf
		}
		ports = append(ports, fmt.Sprint(l.Address.Port()))
	}
	found := problem{certain: n.Client}
	switch {
	case p.Node == 0:
		found.what = "connects to " + address + ", an address that no machine has"
		found.remedy = "use the name of a machine in place of the address. The servers are " + x.serverNames() + "."
	case target == n:
		found.what = "connects to " + address + ", which is its own machine, and nothing listens there"
		found.remedy = "each server and client has a machine of its own, so use the name of the other one. The servers are " +
			x.serverNames() + "."
	case len(ports) > 0:
		sorted.Strings(ports)
		found.what = fmt.Sprintf("connections to %s are refused, because %s listens on port %s",
			address, target.Name, strings.Join(slices.Compact(ports), " and "))
		found.remedy = fmt.Sprintf("connect to that port, or make %s listen on %d with %s.",
			target.Name, p.Port, field(target, "Args, Env or Files"))
		found.certain = n.Client && !x.down(target)
	case target.Machine:
		return nil // see exitOf
	default:
		found.what, found.certain = "connections to "+address+" are refused", false
		found.remedy = "use the port with which " + target.Name + " was added, as in the URL of postgres.Add."
	}
	return []problem{found}
}

// obstacle explains why a program has got connections, but no further.
func (x *examination) obstacle(n *startup.Node, p *startup.Peer) problem {
	address := x.address(p)
	found := problem{certain: n.Client}
	switch p.Obstacle {
	case startup.PeerLacksTLS:
		found.what = "speaks TLS to " + address + ", which answers in plain HTTP"
		found.remedy = "use http:// in the URL, or let the server use TLS."
	case startup.PeerWantsTLS:
		found.what = "speaks plain HTTP to " + address + ", which expects TLS"
		found.remedy = "use https:// in the URL."
	case startup.RejectsCertificate:
		found.what, found.certain = "rejects the certificate of "+address, n.Client && (n.LacksRoots || !x.Disturbed)
		found.remedy = fmt.Sprintf("the certificate must have the name %s, and be valid on 1 January 2020, when the clock "+
			"of a run starts: one that was made today is not yet valid. ", x.Nodes[p.Node].Name) + trustRemedy(n)
	case startup.HandshakeRefused:
		found.what, found.certain = address+" refuses its TLS handshake", false
		found.details = x.peerOutput(p)
		found.remedy = "the server may want a client certificate that it trusts and that is valid on 1 January 2020, or " +
			"may have no certificate for this name."
	default:
		found.what, found.certain = address+" refuses its login: "+p.Message, false
		found.remedy = "use the user, password and database with which " + x.Nodes[p.Node].Name +
			" was added, as in the URL of postgres.Add."
	}
	return found
}

func trustRemedy(n *startup.Node) string {
	switch {
	case !n.LacksRoots:
		return "Its CA must be among those that the program trusts."
	case n.Client && !n.HasCommand:
		return "A machine has no CA certificates, so put its CA into tls.Config.RootCAs."
	}
	return `A machine has no CA certificates, so add its CA to ` + field(n, "Files") + ` as "etc/ssl/certs/ca-certificates.crt".`
}

// peerOutput returns the last output of a peer, or "" if it is no machine or has printed nothing.
func (x *examination) peerOutput(p *startup.Peer) string {
	target := &x.Nodes[p.Node]
	if !target.Machine {
		return ""
	}
	_, lines, _ := strings.Cut(target.Output.String(), "\n")
	if lines == "" {
		return ""
	}
	return "The last output of " + target.Name + ":\n" + lines
}

// answersOf returns the problems of a program whose requests arrive, and never succeed.
func (x *examination) answersOf(n *startup.Node) (problems []problem) {
	for _, p := range n.Peers {
		if blocked(p) || x.down(&x.Nodes[p.Node]) {
			continue
		}
		if unanswered(p) {
			problems = append(problems, problem{
				what: x.address(p) + " accepts its connections, but has never answered", details: x.peerOutput(p),
				remedy: "see whether the server waits for something before it serves, whether this is its port for that " +
					"protocol, and whether the timeout of the request is long enough.",
			})
		}
		var codes []int
		for _, r := range failedRequests(p) {
			emptyStore := r.Code == 404 && !r.Writes() && works(p)
			if !slices.Contains(codes, r.Code) && !emptyStore { // one example is enough, since paths may be keys
				codes = append(codes, r.Code)
				problems = append(problems, x.failedRequest(p, r))
			}
		}
	}
	return problems
}

func (x *examination) failedRequest(p *startup.Peer, r *startup.Request) problem {
	found := problem{
		what:    fmt.Sprintf("%s answers requests with %s", x.address(p), r.Status),
		details: fmt.Sprintf("%s %s never succeeds. The answer is %q.", r.Method, r.Path, r.Body),
		remedy:  "correct the address, the credentials or the body of the request.",
	}
	if r.Code >= 500 {
		found.details = strings.TrimSpace(found.details + "\n" + x.peerOutput(p))
		found.remedy = "see whether the server lacks something, such as a dependency in this list or the tables of its database."
	}
	return found
}
