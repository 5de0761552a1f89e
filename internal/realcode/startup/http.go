package startup

import (
	"bytes"
	"strconv"
	"strings"
)

// A Request stands for the requests of HTTP/1 that have the same method, and whose paths begin with the same name.
type Request struct {
	Method, Path string // of the first one
	Succeeded    bool   // one of them has

	// These are about the last answer that was no success. Code is 0 if there was none.
	Code         int
	Status, Body string
}

// Writes reports whether the request may change something.
func (r *Request) Writes() bool {
	return r.Method != "GET" && r.Method != "HEAD" && r.Method != "OPTIONS"
}

// healthChecks are the usual paths at which a service says how it is.
var healthChecks = strings.Fields("health healthz healthy healthcheck ready readyz readiness live livez liveness ping " +
	"status metrics version")

// ChecksHealth reports whether the request only asks how the service is. Its success does not show that the service works.
func (r *Request) ChecksHealth() bool {
	for _, name := range healthChecks {
		if strings.HasSuffix(r.Path, "/"+name) {
			return !r.Writes()
		}
	}
	return false
}

// requestLine returns the method of a request, and its path without the query.
func requestLine(data []byte) (method, path []byte, ok bool) {
	const longest = 2048
	line, _, _ := bytes.Cut(data[:min(len(data), longest)], []byte("\r\n"))
	method, rest, _ := bytes.Cut(line, []byte(" "))
	target, version, _ := bytes.Cut(rest, []byte(" "))
	path, _, _ = bytes.Cut(target, []byte("?"))
	return method, path, len(path) > 0 && bytes.HasPrefix(version, []byte("HTTP/1."))
}

func (p *Peer) askHTTP(port uint16, data []byte) {
	method, path, ok := requestLine(data)
	if !ok {
		return // it is part of a body
	}
	if p.waiting == nil {
		p.waiting = make(map[uint16]*Request)
	}
	p.waiting[port] = p.request(Request{Method: string(method), Path: string(path)})
}

// request returns the entry of Requests for a request.
func (p *Peer) request(asked Request) *Request {
	for _, r := range p.Requests {
		if r.Method == asked.Method && firstName(r.Path) == firstName(asked.Path) && r.ChecksHealth() == asked.ChecksHealth() {
			return r
		}
	}
	if len(p.Requests) == most { // the paths are probably keys
		p.Requests = p.Requests[1:]
	}
	p.Requests = append(p.Requests, new(asked))
	return p.Requests[len(p.Requests)-1]
}

func firstName(path string) string {
	name, _, _ := strings.Cut(path[1:], "/")
	return name
}

func (p *Peer) answerHTTP(port uint16, data []byte) {
	r := p.waiting[port]
	if r == nil {
		return // it is part of a body
	}
	if beginsWithAlert(data) || bytes.Contains(data, []byte("HTTP request to an HTTPS server")) {
		p.Obstacle = PeerWantsTLS
		return
	}
	_, status, _ := strings.Cut(excerpt(data), " ")
	code, err := strconv.Atoi(status[:min(len(status), 3)])
	if err != nil || code == 100 { // Continue
		return
	}
	delete(p.waiting, port)
	if code < 400 {
		r.Succeeded, p.Served = true, r.Writes()
		return
	}
	header, body, _ := bytes.Cut(data, []byte("\r\n\r\n"))
	if bytes.Contains(header, []byte("chunked")) {
		_, body, _ = bytes.Cut(body, []byte("\r\n"))
	}
	r.Code, r.Status, r.Body = code, status, excerpt(body)
}
