package limits

import (
	"slices"
	"strings"
)

// Evidence is what the servers of one run have done. It names the cause of a failure, and causes none: its methods
// have no scheduling points. A nil Evidence collects nothing.
type Evidence struct {
	defragmented []string // the servers that were asked to defragment
	restarted    []string // those of them that have started since
	puts         []put
}

type put struct {
	server   string
	revision int64
	change   string // which no other request makes
	suspect  bool   // the server has restarted after it was asked to defragment
}

func (e *Evidence) defragments(server string) {
	if e != nil {
		e.defragmented = append(e.defragmented, server)
	}
}

func (e *Evidence) starts(server string) {
	if e != nil && slices.Contains(e.defragmented, server) {
		e.restarted = append(e.restarted, server)
	}
}

func (e *Evidence) applies(server string, revision int64, change string) {
	if e != nil && strings.HasPrefix(change, "put ") {
		e.puts = append(e.puts, put{server, revision, change, slices.Contains(e.restarted, server)})
	}
}

// RepeatsAfterDefragment returns the servers that were asked to defragment, have restarted, and have then had a write
// at a second revision. That is the bug etcd#14685.
func (e *Evidence) RepeatsAfterDefragment() (servers []string) {
	for _, p := range e.puts {
		earlier := func(other put) bool { return other.change == p.change && other.revision < p.revision }
		if p.suspect && slices.ContainsFunc(e.puts, earlier) {
			servers = append(servers, p.server)
		}
	}
	return servers
}
