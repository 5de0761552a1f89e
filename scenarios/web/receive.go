//seedbed:allow its HTTP code runs on a simulated machine

package web

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"runtime"
	"strings"
	"sync/atomic"
	"time"
)

// A body of unknown length counts as a stream if it is still open after this time, or has this many bytes. Its client may be
// waiting for the answer, so the time is shorter than usual timeouts.
const (
	streamTime  = 500 * time.Millisecond
	streamBytes = 16 << 20
)

// receive waits for the body of a request, and returns the request for the handler of an API. It aborts one whose body is
// cut off, which no provider would carry out. An error of Read would come too late for that: a fake may note an idempotency
// key before it reads, and [http.Request.FormValue] hides the error.
func receive(r *http.Request) *http.Request {
	contentType := strings.ToLower(r.Header.Get("Content-Type"))
	hasType := func(prefix string) bool { return strings.HasPrefix(contentType, prefix) }
	body := &receivedBody{source: r.Body}
	var err error
	switch {
	case r.ContentLength == 0:
		return r
	case r.ContentLength > 0:
		err = body.awaitLength(r)
	case hasType("application/grpc"), hasType("application/connect+"), r.Method == http.MethodConnect:
		return r // these streams have frames of their own, by which their servers notice a cut
	case hasType("application/x-www-form-urlencoded"), hasType("multipart/form-data"):
		body.content, err = io.ReadAll(r.Body)
		body.complete = true
	default:
		err = body.awaitEndOrStream()
	}
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	return withBody(r, body)
}

// withBody returns a copy of a request, since the server goes on using the body of the original.
func withBody(r *http.Request, body io.ReadCloser) *http.Request {
	copied := r.WithContext(r.Context())
	copied.Body = body
	return copied
}

// A receivedBody is the body of a request, which has been read ahead of its handler.
type receivedBody struct {
	source  io.ReadCloser
	content []byte     // read from source, and not yet by the handler
	pending chan piece // has the result of a read of source that is in progress, or is nil

	complete bool // source has no more content
	unended  bool // but it has not returned io.EOF yet

	closed atomic.Bool // by the handler, which may do so while another goroutine reads
}

// A piece is the result of a read.
type piece struct {
	data []byte
	err  error
}

// awaitLength reads a body of known length. With HTTP/2 its end takes another read, which is left to the handler: each read
// is a point at which a goroutine can be delayed, so one that the handler would not make changes the run of a seed.
func (b *receivedBody) awaitLength(r *http.Request) (err error) {
	b.content, err = io.ReadAll(io.LimitReader(b.source, r.ContentLength))
	if err == nil && int64(len(b.content)) < r.ContentLength {
		return io.ErrUnexpectedEOF
	}
	b.complete, b.unended = true, r.ProtoMajor > 1
	return err
}

// awaitEndOrStream reads a body of unknown length until it ends, or counts as a stream.
func (b *receivedBody) awaitEndOrStream() error {
	timer := time.NewTimer(streamTime)
	defer timer.Stop()
	for len(b.content) < streamBytes {
		if b.pending == nil {
			b.beginRead()
		}
		select {
		case p := <-b.pending:
			err := b.take(p)
			if err != nil || b.complete {
				return err
			}
		case <-timer.C:
			if !insideFirstObject(b.content) {
				return nil
			}
			timer.Reset(streamTime)
		}
	}
	return nil
}

// insideFirstObject reports whether content is the beginning of an object of JSON. No client waits for an answer there.
func insideFirstObject(content []byte) bool {
	if !bytes.HasPrefix(content, []byte("{")) {
		return false
	}
	err := json.NewDecoder(bytes.NewReader(content)).Decode(new(json.RawMessage))
	return errors.Is(err, io.ErrUnexpectedEOF)
}

// beginRead reads in a goroutine of its own, because a deadline would break the body for good.
func (b *receivedBody) beginRead() {
	result := make(chan piece, 1)
	b.pending = result
	go func() {
		data := make([]byte, 32<<10)
		n, err := b.source.Read(data)
		result <- piece{data[:n], err}
	}()
}

// take adds the result of the pending read. The end of the body is no error.
func (b *receivedBody) take(p piece) error {
	b.pending = nil
	b.content = append(b.content, p.data...)
	if p.err == io.EOF {
		b.complete = true
		return nil
	}
	return p.err
}

func (b *receivedBody) Read(buffer []byte) (int, error) {
	if len(b.content) == 0 && b.pending != nil {
		err := b.take(<-b.pending)
		if err != nil {
			return 0, b.endIfCut(err)
		}
	}
	switch {
	case len(b.content) > 0:
		n := copy(buffer, b.content)
		b.content = b.content[n:]
		return n, nil
	case b.unended:
		b.unended = false
		b.source.Read(buffer) // gets the trailers; a reset after the last byte has cut nothing off
		return 0, io.EOF
	case b.complete:
		return 0, io.EOF
	}
	n, err := b.source.Read(buffer)
	return n, b.endIfCut(err)
}

// endIfCut ends the goroutine if the error of a read says that a stream was cut off, and otherwise returns the error. A
// panic would end the whole server if the handler reads in a goroutine of its own.
func (b *receivedBody) endIfCut(err error) error {
	byHandler := b.closed.Load() || errors.Is(err, os.ErrDeadlineExceeded)
	if err != nil && err != io.EOF && !byHandler {
		runtime.Goexit()
	}
	return err
}

func (b *receivedBody) Close() error {
	b.closed.Store(true)
	return b.source.Close()
}
