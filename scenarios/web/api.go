//seedbed:allow its HTTP code runs on a simulated machine

package web

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/sim"
)

// API adds a server that stands in for an outside API, such as that of a payment provider. Add it before any client. It
// serves HTTP on port 80 and HTTPS on port 443 of a host such as "api.payments.example", with a certificate that all
// machines trust. For another port, give a URL such as "http://collector:4318".
//
// The handler runs on a machine, as the function of [sim.World.Machine] does. It may keep its state in variables of the
// function that builds the world, and assert with [sim.World.Always].
//
// The handler is called when the whole request has arrived, and not at all if its body is cut off. Only a body of unknown
// length that may be a stream, because it is still open after half a second, is passed on as it arrives. If that is cut off,
// the goroutine that reads it ends as with [runtime.Goexit]. Requests of gRPC, Connect streams and tunnels are passed on at
// once, and their reads return errors.
//
// The server is reliable, as if it were in [scenarios.Setup.Reliable]. Besides faults of the network it gets the fault
// "api": it answers 503 or 429, is slow, or carries out a request and does not answer. It also answers 500, 502 or 504,
// with or without having carried out the request.
func API(w *sim.World, hostname string, handler http.Handler) sim.NodeID {
	name, listeners, err := parseHost(hostname)
	if err != nil {
		panic("web.API: " + err.Error())
	}
	if handler == nil {
		panic(fmt.Sprintf("web.API: the handler of %s is nil: want an http.Handler", name))
	}
	if slices.ContainsFunc(w.Servers(), func(id sim.NodeID) bool { return w.Name(id) == name }) {
		panic(fmt.Sprintf("web.API: the world has a server called %s already: want another host", name))
	}
	certificate, trust := newCertificate(name)
	a := &api{world: host.Of((*engine.World)(w)), handler: handler}
	a.id = w.Machine(name, func() {
		failed := make(chan error)
		for _, l := range listeners {
			go func() { failed <- l.serve(a, certificate) }()
		}
		panic(<-failed)
	})
	a.world.SetAPI(int(a.id), a, trust)
	return a.id
}

// A listener is a port of an API.
type listener struct {
	port   string
	secure bool
}

func parseHost(host string) (name string, listeners []listener, err error) {
	plain, secure := listener{"80", false}, listener{"443", true}
	text := host
	if !strings.Contains(host, "://") {
		text = "//" + host
	}
	u, err := url.Parse(text)
	if err == nil && u.Hostname() != "" && net.ParseIP(u.Hostname()) == nil && strings.Trim(u.Path, "/") == "" {
		port := u.Port()
		switch {
		case port == "" && (u.Scheme == "" || u.Scheme == "http" || u.Scheme == "https"):
			return u.Hostname(), []listener{plain, secure}, nil
		case u.Scheme == "http" || u.Scheme == "https":
			return u.Hostname(), []listener{{port, u.Scheme == "https"}}, nil
		}
	}
	return "", nil, fmt.Errorf(`the host is %q: want a name such as "api.example.com", `+
		`or a URL with a port and without a path, such as "https://api.example.com:8443"`, host)
}

// connKey is the key of a request's connection in its context.
type connKey struct{}

func (l listener) serve(handler http.Handler, certificate tls.Certificate) error {
	server := &http.Server{Addr: ":" + l.port, Handler: handler, Protocols: new(http.Protocols)}
	server.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
		return context.WithValue(ctx, connKey{}, conn)
	}
	server.Protocols.SetHTTP1(true)
	if !l.secure {
		server.Protocols.SetUnencryptedHTTP2(true) // for gRPC
		return server.ListenAndServe()
	}
	server.Protocols.SetHTTP2(true)
	server.TLSConfig = &tls.Config{Certificates: []tls.Certificate{certificate}}
	return server.ListenAndServeTLS("", "")
}

// An api is a handler with its faults.
type api struct {
	world    *host.Host
	id       sim.NodeID
	handler  http.Handler
	failures []*failure
}

// A failure is an active fault of an API.
type failure struct {
	how     string
	handled bool // whether the handler is called before the status in how is sent
	left    int  // how many requests it still waits for; 0 if it hits all, and negative when it has hit its one
	delay   time.Duration
	hit     func()
}

// Fail implements [ability.API].
func (a *api) Fail(how string, handled bool, times int, delay time.Duration, hit func()) (end func()) {
	f := &failure{how, handled, times, delay, hit}
	a.failures = append(a.failures, f)
	return func() { a.failures = slices.DeleteFunc(a.failures, func(other *failure) bool { return other == f }) }
}

// nextFailure counts a request, and returns the failure that it meets, or nil.
func (a *api) nextFailure() (met *failure) {
	for _, f := range a.failures {
		due := f.left == 0 || f.left == 1
		switch {
		case f.left == 1:
			f.left = -1
		case f.left > 1:
			f.left--
		}
		if due && met == nil {
			met = f
		}
	}
	return met
}

// ServeHTTP implements [http.Handler].
func (a *api) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f := a.nextFailure()
	if f == nil {
		a.handler.ServeHTTP(w, receive(r))
		return
	}
	f.hit()
	world := a.world
	request, delay := r.Method+" "+r.URL.EscapedPath(), world.LimitDelay(f.delay)
	status, _ := strconv.Atoi(f.how) // 0 if the failure is no status
	switch {
	case f.how == "slow":
		world.NoteEffect(int(a.id), faultkind.API, fmt.Sprintf("lets %s wait for %v", request, delay))
		a.serveLate(w, r, delay)
	case f.how == "unanswered":
		r = receive(r)
		world.NoteEffect(int(a.id), faultkind.API, fmt.Sprintf("carries out %s, but does not answer", request))
		lost := &lostResponse{client: w, request: r, delay: delay}
		lost.serve(a.handler)
	case f.handled:
		r = receive(r)
		world.NoteEffect(int(a.id), faultkind.API, fmt.Sprintf("carries out %s, but answers with %d", request, status))
		lost := &lostResponse{client: w, request: r, replacement: status}
		lost.serve(a.handler)
	default:
		world.NoteEffect(int(a.id), faultkind.API, fmt.Sprintf("answers %s with %d", request, status))
		refuse(w, r, status)
	}
}

// refuse answers a request that the handler does not get.
func refuse(w http.ResponseWriter, r *http.Request, status int) {
	if status == http.StatusTooManyRequests {
		w.Header().Set("Retry-After", "1")
	}
	if r.ProtoMajor == 1 && r.ContentLength < 0 {
		// To keep the connection the server would first read the whole body, but a stream may wait for the answer.
		w.Header().Set("Connection", "close")
	}
	http.Error(w, errorText(status), status)
}

func errorText(status int) string { return strings.ToLower(http.StatusText(status)) }

// gatewayTimeout is how long the context of a delayed request lasts if its client has gone.
const gatewayTimeout = 5 * time.Second

// serveLate handles a request after a delay. It waits in a queue behind a gateway, so it is handled even if its client has
// gone by then.
func (a *api) serveLate(w http.ResponseWriter, r *http.Request, delay time.Duration) {
	if r.ContentLength > 0 { // the queue takes it to its end, so the handler needs no connection
		content, err := io.ReadAll(r.Body)
		if err != nil {
			panic(http.ErrAbortHandler)
		}
		r = withBody(r, bodyOf(content))
	} else {
		r = receive(r)
	}
	time.Sleep(delay)

	ctx := r.Context()
	if ctx.Err() != nil {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), gatewayTimeout)
		defer cancel()
	}
	a.handler.ServeHTTP(w, r.WithContext(ctx))
}
