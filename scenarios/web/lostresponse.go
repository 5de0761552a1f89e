//seedbed:allow its HTTP code runs on a simulated machine

package web

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"strconv"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	// responseBuffer is about how many bytes net/http collects before it sends a response that is not flushed.
	responseBuffer = 4 << 10

	// A lost response may be an endless stream, so it breaks after this time or this many bytes.
	lostStreamTime  = time.Second
	lostStreamBytes = 16 << 20
)

// A lostResponse is what the handler of an API writes to if a fault keeps its answer from the client. It has the optional
// methods of net/http's own writers.
type lostResponse struct {
	client      http.ResponseWriter
	request     *http.Request
	replacement int           // the status that the client gets, or 0 if its request is aborted
	delay       time.Duration // how long the client waits for that abort

	header   http.Header
	status   int // the handler's
	written  atomic.Int64
	hijacked bool

	// These are nil until the handler's response would have begun to leave the server.
	breaker *time.Timer   // calls breakStream
	broken  chan struct{} // is closed when that has returned
}

// serve calls the handler, and lets the request fail.
func (l *lostResponse) serve(handler http.Handler) {
	defer l.stopBreaker()
	l.header = make(http.Header)
	if l.request.ProtoMajor == 1 {
		handler.ServeHTTP(lostHTTP1{l}, l.request)
	} else {
		handler.ServeHTTP(lostHTTP2{l}, l.request)
	}
	if l.replacement == 0 {
		time.Sleep(l.delay)
		panic(http.ErrAbortHandler)
	}
	if l.breaker == nil {
		l.sendReplacement()
	}
}

// sendReplacement sends a response that is complete even if the handler never returns.
func (l *lostResponse) sendReplacement() {
	text := errorText(l.replacement) + "\n"
	header := l.client.Header()
	header.Set("Content-Type", "text/plain; charset=utf-8")
	header.Set("Content-Length", strconv.Itoa(len(text)))
	if l.request.ProtoMajor == 1 {
		header.Set("Connection", "close") // the handler may still occupy the connection
	}
	l.client.WriteHeader(l.replacement)
	io.WriteString(l.client, text)
	l.controller().Flush()
}

// beginStream is called when the client would hear from a handler that has not returned. The failure can't wait for the
// end of such a handler, which may itself wait for the client.
func (l *lostResponse) beginStream() {
	if l.breaker != nil {
		return
	}
	if l.replacement != 0 {
		l.sendReplacement()
	}
	l.broken = make(chan struct{})
	l.breaker = time.AfterFunc(max(l.delay, lostStreamTime), l.breakStream)
}

// breakStream aborts the request. The server then cancels its context and fails the reads of its body.
func (l *lostResponse) breakStream() {
	defer close(l.broken)
	if l.request.ProtoMajor == 1 {
		l.request.Context().Value(connKey{}).(net.Conn).Close()
	} else {
		l.controller().SetWriteDeadline(time.Unix(1, 0)) // resets this stream alone
	}
}

// stopBreaker makes sure that the client's writer is not used after the request. A hijacked connection outlives the
// request, and must still break.
func (l *lostResponse) stopBreaker() {
	if l.breaker == nil || l.hijacked {
		return
	}
	stopped := l.breaker.Stop()
	if !stopped {
		<-l.broken
	}
}

// discard is a write that nobody gets.
func (l *lostResponse) discard(b []byte) (int, error) {
	if l.broken != nil {
		select {
		case <-l.broken:
			return 0, syscall.EPIPE
		default:
		}
	}
	written := l.written.Add(int64(len(b)))
	if written > responseBuffer {
		l.beginStream()
	}
	if written > lostStreamBytes {
		<-l.broken // as a write blocks when the buffers of the network are full
		return 0, syscall.EPIPE
	}
	return len(b), nil
}

func (l *lostResponse) Header() http.Header { return l.header }

func (l *lostResponse) WriteHeader(status int) {
	if l.status == 0 && status >= http.StatusOK {
		l.status = status
	}
}

func (l *lostResponse) Write(b []byte) (int, error) {
	l.WriteHeader(http.StatusOK)
	switch {
	case l.hijacked:
		return 0, http.ErrHijacked
	case len(b) > 0 && (l.status == http.StatusNoContent || l.status == http.StatusNotModified):
		return 0, http.ErrBodyNotAllowed
	}
	return l.discard(b)
}

func (l *lostResponse) WriteString(s string) (int, error) { return l.Write([]byte(s)) }

func (l *lostResponse) Flush() { l.FlushError() }

func (l *lostResponse) FlushError() error {
	l.beginStream()
	_, err := l.Write(nil)
	return err
}

func (l *lostResponse) controller() *http.ResponseController {
	return http.NewResponseController(l.client)
}

func (l *lostResponse) SetReadDeadline(t time.Time) error  { return l.controller().SetReadDeadline(t) }
func (l *lostResponse) SetWriteDeadline(t time.Time) error { return l.controller().SetWriteDeadline(t) }
func (l *lostResponse) EnableFullDuplex() error            { return l.controller().EnableFullDuplex() }

func (l *lostResponse) CloseNotify() <-chan bool {
	return l.client.(http.CloseNotifier).CloseNotify() //lint:ignore SA1019 frameworks still assert this interface
}

// A lostHTTP2 adds the method that only the writers of HTTP/2 have.
type lostHTTP2 struct{ *lostResponse }

func (lostHTTP2) Push(string, *http.PushOptions) error { return http.ErrNotSupported }

// A lostHTTP1 adds the methods that only the writers of HTTP/1 have.
type lostHTTP1 struct{ *lostResponse }

func (l lostHTTP1) ReadFrom(r io.Reader) (int64, error) { return io.Copy(l.lostResponse, r) }

func (l lostHTTP1) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	l.beginStream()
	conn, buffered, err := l.controller().Hijack()
	if err != nil {
		return nil, nil, err
	}
	l.hijacked = true
	lost := lostConn{conn, l.lostResponse}
	return lost, bufio.NewReadWriter(buffered.Reader, bufio.NewWriter(lost)), nil
}

// A lostConn is the hijacked connection of a lost response.
type lostConn struct {
	net.Conn
	response *lostResponse
}

func (c lostConn) Write(b []byte) (int, error) { return c.response.discard(b) }
