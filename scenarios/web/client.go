//seedbed:allow its goroutines run on a simulated machine

package web

import (
	"cmp"
	"context"
	"fmt"
	"hash/fnv"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
)

// Client returns an HTTP client whose requests come from the machine of a process, and end after a timeout of virtual
// time. It keeps connections and cookies, speaks HTTP/2 under TLS, and accepts any certificate.
//
// The timeout includes reading the body, as [http.Client.Timeout] does, but not the use of a connection that was upgraded
// with status 101. The client's own Timeout can shorten it. After a request has timed out or was canceled, later ones use
// another connection, also with HTTP/2.
//
// It works inside and outside of [sim.Process.Run]. Inside, several goroutines may use it at once. Outside, the body of a
// request is read before it is sent, and the request returns when the whole response has arrived, unless that is an
// upgrade or has server-sent events. The deadline of its context is ignored there, since that is on the real clock.
//
// The cookies in its Jar expire on virtual time. So do those of a [cookiejar.Jar] that replaces it, which the client
// wraps when it gets such a cookie outside of Run.
//
// Each request is an operation of the history. It has succeeded with a status below 400, and has failed with one below
// 500 or if no connection was made; otherwise its outcome is unknown. Requests are not recorded within another operation
// of the process, such as a concurrent request, or if a check such as [scenarios.Linearizable] judges the history.
//
// After the faults, a request that succeeds lets [scenarios.Setup.Bound] begin again, unless it is a GET or HEAD of a URL
// that has succeeded before, as in polling. If that is real work, call [scenarios.Client.Progressed].
func Client(p *sim.Process, timeout time.Duration) *http.Client {
	if timeout <= 0 {
		panic(fmt.Sprintf("web.Client: the timeout is %v: want more than 0s, since a crashed server never answers", timeout))
	}
	cookies, _ := cookiejar.New(nil) // it fails for no options
	firstJar := &jar{process: p, store: cookies}
	client := &http.Client{Jar: firstJar}
	client.Transport = &transport{process: p, client: client, firstJar: firstJar, timeout: timeout}
	return client
}

// A transport carries requests to the machine of a process.
type transport struct {
	process  *sim.Process
	client   *http.Client // the user may change its fields
	firstJar *jar
	timeout  time.Duration
	pool     pool
	began    time.Duration // when the last request from outside of Run began, not counting redirects
}

// RoundTrip implements [http.RoundTripper].
func (t *transport) RoundTrip(request *http.Request) (response *http.Response, err error) {
	end := t.invoke(request)

	// A client that has only borrowed the transport has no jar, and keeps its cookies all the same.
	keepsCookies, sent := t.client.Jar == t.firstJar, request
	if keepsCookies {
		sent = t.firstJar.addMissing(request)
	}
	if insideRun(t.process) {
		response, err = t.pool.send(sent, t.timeout)
	} else {
		response, err = t.sendFromOutside(sent)
	}
	end(response, err)
	if err != nil {
		return nil, err
	}
	if keepsCookies {
		t.firstJar.SetCookies(request.URL, response.Cookies())
	}
	response.Request = request
	return response, nil
}

// CloseIdleConnections is called by [http.Client.CloseIdleConnections].
func (t *transport) CloseIdleConnections() { onMachine(t.process, t.pool.closeIdle) }

// sendFromOutside returns a response that can be used outside of the machine.
func (t *transport) sendFromOutside(request *http.Request) (response *http.Response, err error) {
	sent, err := readAndClose(request.Body)
	if err != nil {
		return nil, err
	}
	ctx := request.Context()
	if ctx.Err() == context.Canceled {
		return nil, context.Cause(ctx)
	}
	timeout := t.timeoutFromOutside(request)

	t.process.Run(func() {
		// Sabotage may call this twice, so each call has its own request.
		if response != nil {
			response.Body.Close()
		}
		ownContext, release := contextOnMachine(ctx)
		own := request.WithContext(ownContext)
		own.Cancel = nil //lint:ignore SA1019 net/http sets it if the user's client has a Timeout, on the real clock
		own.Body = bodyOf(sent)
		if own.GetBody != nil {
			own.GetBody = func() (io.ReadCloser, error) { return bodyOf(sent), nil }
		}
		response, err = t.pool.send(own, timeout)
		if err != nil {
			release()
			return
		}
		response.Body, err = bodyForOutside(t.process, response, release)
	})
	if err != nil {
		return nil, err
	}

	// By the real clock, a cookie with a date of the simulation has long expired.
	store, ok := t.client.Jar.(*cookiejar.Jar)
	if ok && slices.ContainsFunc(response.Cookies(), hasExpiry) {
		t.client.Jar = &jar{process: t.process, store: store}
	}
	return response, nil
}

// contextOnMachine returns a context of the calling machine that is canceled with one from outside. It can't be derived from
// that one, whose cancellation would then touch the channels of the machine. A context with a deadline is not followed,
// or the real clock would decide the run.
func contextOnMachine(outside context.Context) (_ context.Context, release func()) {
	ctx := context.WithoutCancel(outside)
	_, hasDeadline := outside.Deadline()
	if hasDeadline || outside.Done() == nil {
		return ctx, func() {}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	go func() {
		select {
		case <-outside.Done():
			cancel(context.Cause(outside))
		case <-ctx.Done():
		}
	}()
	return ctx, func() { cancel(nil) }
}

// timeoutFromOutside returns how long a request may take. Outside of Run, net/http measures the Timeout of the client on
// the real clock, so it is applied here. It includes redirects.
func (t *transport) timeoutFromOutside(request *http.Request) time.Duration {
	if t.client.Timeout <= 0 {
		return t.timeout
	}
	now := t.process.Elapsed()
	if request.Response == nil {
		t.began = now
	}
	left := max(t.began+t.client.Timeout-now, time.Nanosecond)
	return min(left, t.timeout)
}

// invoke begins the operation of a request, and returns the function that ends it.
func (t *transport) invoke(request *http.Request) (end func(*http.Response, error)) {
	t.order()
	defer t.order()
	if !t.recordsRequests() {
		return func(*http.Response, error) {}
	}
	// The query is left out of the text, since it may have a secret.
	target := url.URL{Scheme: request.URL.Scheme, Host: request.URL.Host, Path: request.URL.Path}
	method := cmp.Or(request.Method, http.MethodGet)
	input := runner.Request{Text: method + " " + target.String()}
	if method == http.MethodGet || method == http.MethodHead {
		query := fnv.New64a()
		query.Write([]byte(request.URL.RawQuery))
		input.Read = query.Sum64()
	}
	op := invoke(t.process, input)
	return func(response *http.Response, err error) {
		t.order()
		defer t.order()
		switch {
		case err != nil:
			op.fail(err)
		case response.StatusCode >= http.StatusBadRequest:
			op.fail(&statusError{code: response.StatusCode, text: response.Status})
		default:
			worldOf(t.process).Examined.Count("", evidence.Requests, 1)
			op.OK(response.Status)
		}
	}
}

func (t *transport) recordsRequests() bool {
	w := worldOf(t.process)
	client := w.Client(t.process.ID())
	driver := surroundings.Of(w.World).Driver
	if client == 0 || driver != nil && !driver.RecordsRequests() {
		return false
	}
	for _, op := range slices.Backward(w.History().Operations()) {
		if op.Client == client {
			return op.Returned != 0
		}
	}
	return true
}

// worldOf returns the world of a process.
func worldOf(p *sim.Process) *host.Host { return host.Of((*engine.Process)(p).Actor().World()) }

// insideRun reports whether the caller is a goroutine of the process's machine: see [sim.Process.Run].
func insideRun(p *sim.Process) bool { return (*engine.Process)(p).Actor().InGuest() }
