//seedbed:allow its HTTP code runs on a simulated machine

package web

import (
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"sync/atomic"
	"time"
)

// A pool has the connections of a client. They have timers and channels, so only goroutines of the client's machine may
// use it.
type pool struct {
	current   atomic.Pointer[http.Transport] // nil until a request needs it
	usesHTTP2 atomic.Bool                    // whether any server has agreed to it
}

// transport returns the transport for a new request.
func (p *pool) transport() *http.Transport {
	for {
		current := p.current.Load()
		if current != nil {
			return current
		}
		p.current.CompareAndSwap(nil, &http.Transport{
			ForceAttemptHTTP2:     true,
			ExpectContinueTimeout: time.Second, // as in http.DefaultTransport
			// Services make their own certificates, and there is nobody in a simulation who could forge one.
			TLSClientConfig: &tls.Config{InsecureSkipVerify: true, VerifyConnection: p.noteProtocol},
		})
	}
}

func (p *pool) noteProtocol(state tls.ConnectionState) error {
	if state.NegotiatedProtocol == "h2" {
		p.usesHTTP2.Store(true)
	}
	return nil
}

func (p *pool) closeIdle() { p.transport().CloseIdleConnections() }

// send makes one request, and follows no redirect.
func (p *pool) send(request *http.Request, timeout time.Duration) (*http.Response, error) {
	transport := p.transport()
	if request.Header.Get("Upgrade") != "" {
		return sendUpgrade(transport, request, timeout)
	}

	ctx := request.Context()
	wanted := ctx.Err() == nil // or else it is never sent
	client := http.Client{
		Transport: transport, Timeout: timeout, Jar: new(emptyJar),
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	response, err := client.Do(request)
	failure, failed := errors.AsType[*url.Error](err)
	if !failed {
		return response, err
	}

	// The connection of an abandoned request may be dead. HTTP/1 closes it, but HTTP/2 would go on using it.
	abandoned := failure.Timeout() || ctx.Err() != nil || pastDeadline(ctx)
	if wanted && abandoned && request.URL.Scheme == "https" && p.usesHTTP2.Load() {
		p.current.CompareAndSwap(transport, nil)
		time.AfterFunc(2*timeout, transport.CloseIdleConnections) // its other requests have ended by then
	}
	return nil, failure.Err // the caller's client names the request
}

// An emptyJar never has a cookie, but takes the lock and reads the clock as a jar does. A saved failure places its pauses
// by counting scheduling points, so those of a request are a format.
type emptyJar struct{ cookiejar.Jar }

func (j *emptyJar) SetCookies(u *url.URL, _ []*http.Cookie) { j.Cookies(u) }

// pastDeadline reports whether a context is due. The Timeout of a client can end a request just before its context.
func pastDeadline(ctx context.Context) bool {
	deadline, ok := ctx.Deadline()
	return ok && time.Until(deadline) <= 0
}

// sendUpgrade makes a request that asks for another protocol. A client with a Timeout would hide the method Write of the
// response's body.
func sendUpgrade(transport *http.Transport, request *http.Request, timeout time.Duration) (*http.Response, error) {
	ctx, cancel := context.WithTimeout(request.Context(), timeout)
	response, err := transport.RoundTrip(request.WithContext(ctx))
	if err != nil || response.StatusCode == http.StatusSwitchingProtocols {
		cancel() // an upgraded connection no longer depends on the context
		return response, err
	}
	response.Body = cancelingBody{response.Body, cancel}
	return response, nil
}
