package web

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"strings"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
)

// bodyForOutside returns the body of a response in a form that can be used outside of [sim.Process.Run]. It is called
// inside, and calls release when the request no longer needs its context.
func bodyForOutside(p *sim.Process, response *http.Response, release func()) (io.ReadCloser, error) {
	if conn, ok := response.Body.(io.ReadWriteCloser); ok {
		release()
		return upgradedBody{streamedBody{p, conn}, conn}, nil
	}
	contentType := strings.ToLower(response.Header.Get("Content-Type"))
	if strings.HasPrefix(contentType, "text/event-stream") {
		return streamedBody{p, cancelingBody{response.Body, release}}, nil
	}
	defer release()
	content, err := readAndClose(response.Body)
	return bodyOf(content), err
}

// onMachine calls f in a goroutine of the machine of a process.
func onMachine(p *sim.Process, f func()) {
	if insideRun(p) {
		f()
		return
	}
	worldOf(p).RunOnce((*engine.Process)(p), f)
}

// A streamedBody is a body that may never end, so it stays on the machine of a process.
type streamedBody struct {
	process *sim.Process
	body    io.ReadCloser
}

func (s streamedBody) Read(b []byte) (n int, err error) {
	onMachine(s.process, func() { n, err = s.body.Read(b) })
	return n, err
}

func (s streamedBody) Close() (err error) {
	onMachine(s.process, func() { err = s.body.Close() })
	return err
}

// An upgradedBody is the connection of a response with status 101.
type upgradedBody struct {
	streamedBody
	conn io.Writer
}

func (u upgradedBody) Write(b []byte) (n int, err error) {
	onMachine(u.process, func() { n, err = u.conn.Write(b) })
	return n, err
}

// A cancelingBody releases the context of its request when it is closed.
type cancelingBody struct {
	io.ReadCloser
	cancel context.CancelFunc
}

func (b cancelingBody) Close() error {
	defer b.cancel()
	return b.ReadCloser.Close()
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
