package components

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync"
	"testing"
)

// A listener accepts the connections that dial makes.
type listener struct {
	connections chan net.Conn
	closed      chan struct{}
}

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.connections:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *listener) Close() error {
	close(l.closed)
	return nil
}

func (l *listener) Addr() net.Addr { return &net.UnixAddr{} }

func (l *listener) dial(context.Context, string, string) (net.Conn, error) {
	client, server := net.Pipe()
	select {
	case l.connections <- server:
		return client, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func TestHTTP(t *testing.T) {
	observe(t, "`net/http` over `net.Pipe`", func(add func(...any)) {
		l := &listener{make(chan net.Conn), make(chan struct{})}
		server := http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			add("request", r.URL, r.Header)
			fmt.Fprint(w, "answer to ", r.URL)
		})}
		transport := &http.Transport{DialContext: l.dial, MaxIdleConnsPerHost: 3}
		client := http.Client{Transport: transport}
		go server.Serve(l)
		var done sync.WaitGroup
		for i := range 10 {
			done.Go(func() {
				for j := range 5 {
					response, err := client.Get(fmt.Sprintf("http://server/%d/%d", i, j))
					if err != nil {
						add(i, err)
						continue
					}
					text, err := io.ReadAll(response.Body)
					response.Body.Close()
					add(i, string(text), err, response.Header)
				}
			})
		}
		done.Wait()
		transport.CloseIdleConnections()
		server.Close()
	})
}
