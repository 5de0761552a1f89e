package web

import (
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"hash/fnv"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"time"

	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/friend"
	"seedbed.example/sim"
)

// Client returns an HTTP client whose requests come from the machine of a process, and end after a timeout of virtual
// time. It keeps connections and cookies, speaks HTTP/2 under TLS, and accepts any certificate.
//
// It works inside and outside of [sim.Process.Run]. Outside, a request returns when its whole body has arrived, and the
// deadline of its context is ignored, since that is on the real clock.
//
// Each request is an operation of the history. It has succeeded with a status below 400, and has failed with one below
// 500 or if no connection was made; otherwise its outcome is unknown. Requests are not recorded within another operation
// of the process, or if a check such as [scenarios.Linearizable] judges the history.
//
// After the faults, a request that succeeds lets [scenarios.Setup.Bound] begin again, unless it is a GET or HEAD of a URL
// that has succeeded before, as in polling. If that is real work, call [scenarios.Client.Progressed].
func Client(p *sim.Process, timeout time.Duration) *http.Client {
	if timeout <= 0 {
		panic(fmt.Sprintf("web.Client: the timeout is %v: want more than 0s, since a crashed server never answers", timeout))
	}
	return &http.Client{Transport: &transport{process: p, timeout: timeout}}
}

// A transport carries requests to the machine of a process.
type transport struct {
	process *sim.Process
	timeout time.Duration

	// onMachine has timers and channels, so only goroutines of the machine may touch it. It is nil until the first request.
	onMachine *http.Client
}

// RoundTrip implements [http.RoundTripper].
func (t *transport) RoundTrip(request *http.Request) (response *http.Response, err error) {
	end := t.invoke(request)
	if friend.Of(t.process).InsideRun() {
		response, err = t.send(request.Context(), request)
	} else {
		response, err = t.sendFromOutside(request)
	}
	end(response, err)
	return response, err
}

// sendFromOutside returns a response that holds nothing of the machine.
func (t *transport) sendFromOutside(request *http.Request) (response *http.Response, err error) {
	sent, err := readAndClose(request.Body)
	if err != nil {
		return nil, err
	}
	t.process.Run(func() {
		// Sabotage may call this twice, so each call has its own request.
		own := *request
		own.Cancel = nil //lint:ignore SA1019 net/http sets it if the user's client has a Timeout, on the real clock
		own.GetBody = func() (io.ReadCloser, error) { return bodyOf(sent), nil }
		own.Body, own.ContentLength = bodyOf(sent), int64(len(sent))
		response, err = t.send(context.WithoutCancel(request.Context()), &own)
		if err != nil {
			return
		}
		var received []byte
		received, err = readAndClose(response.Body)
		response.Body, response.Request = bodyOf(received), request
	})
	if err != nil {
		return nil, err
	}
	return response, nil
}

// send makes a request in a goroutine of the machine.
func (t *transport) send(ctx context.Context, request *http.Request) (*http.Response, error) {
	if t.onMachine == nil {
		t.onMachine = newClient(t.timeout)
	}
	response, err := t.onMachine.Do(request.Clone(ctx)) // the jar adds to its header
	if wrapped, ok := err.(*url.Error); ok {
		err = wrapped.Err // the caller's client names the request
	}
	return response, err
}

func newClient(timeout time.Duration) *http.Client {
	// The jar is here, and not in the user's client, since cookies expire by the clock of the machine.
	jar, _ := cookiejar.New(nil) // it fails for no options
	return &http.Client{
		Timeout: timeout, Jar: jar,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		// Services make their own certificates, and there is nobody in a simulation who could forge one.
		Transport: &http.Transport{ForceAttemptHTTP2: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}},
	}
}

func readAndClose(body io.ReadCloser) ([]byte, error) {
	if body == nil {
		return nil, nil
	}
	defer body.Close()
	return io.ReadAll(body)
}

func bodyOf(content []byte) io.ReadCloser {
	if len(content) == 0 {
		return http.NoBody
	}
	return io.NopCloser(bytes.NewReader(content))
}

// invoke begins the operation of a request, and returns the function that ends it.
func (t *transport) invoke(request *http.Request) (end func(*http.Response, error)) {
	if !t.recordsRequests() {
		return func(*http.Response, error) {}
	}
	// The query is left out of the text, since it may have a secret.
	target := url.URL{Scheme: request.URL.Scheme, Host: request.URL.Host, Path: request.URL.Path}
	input := friend.Request{Text: request.Method + " " + target.String()}
	if request.Method == http.MethodGet || request.Method == http.MethodHead {
		query := fnv.New64a()
		query.Write([]byte(request.URL.RawQuery))
		input.Read = query.Sum64()
	}
	op := invoke(t.process, input)
	return func(response *http.Response, err error) {
		switch {
		case err != nil:
			op.fail(err)
		case response.StatusCode >= http.StatusBadRequest:
			op.fail(&statusError{response.StatusCode, response.Status})
		default:
			friend.Of(friend.Of(t.process).World()).Count("", evidence.Requests, 1)
			op.OK(response.Status)
		}
	}
}

func (t *transport) recordsRequests() bool {
	w := friend.Of(t.process).World()
	client := w.Client(t.process.ID())
	driver := friend.Of(w).Surroundings().Driver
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
