package fleet

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"sync"
	"testing"

	"github.com/nats-io/nats-server/v2/server"

	"seedbed.example/internal/search/store"
)

// A stallingLink passes one connection on to a server. It holds back the first answer that has a text, until the client
// has stopped waiting for it and sends something else.
type stallingLink struct {
	client, server net.Conn
	text           []byte

	mu   sync.Mutex
	sent chan struct{} // closed when the client sends; nil unless an answer is held back
}

// Write passes on what the client sends.
func (l *stallingLink) Write(data []byte) (int, error) {
	l.mu.Lock()
	if l.sent != nil {
		close(l.sent)
		l.sent = nil
	}
	l.mu.Unlock()
	return l.server.Write(data)
}

// answer passes on what the server sends.
func (l *stallingLink) answer(t *testing.T) {
	buffer := make([]byte, 1<<16)
	for stalled := false; ; {
		n, err := l.server.Read(buffer)
		if err != nil {
			return
		}
		data := buffer[:n]
		at := bytes.Index(data, l.text)
		if at >= 0 && !stalled {
			stalled = true
			sent := make(chan struct{})
			l.mu.Lock()
			l.sent = sent
			l.mu.Unlock()
			l.client.Write(data[:at])
			data = data[at:]
			select {
			case <-sent:
			case <-t.Context().Done():
			}
		}
		l.client.Write(data)
	}
}

// stallAt returns the port of a stallingLink to another port.
func stallAt(t *testing.T, text string, port int) int {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	upstream, err := net.Dial("tcp", fmt.Sprint("127.0.0.1:", port))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { upstream.Close() })
	go func() {
		client, err := listener.Accept()
		if err != nil {
			return
		}
		defer client.Close()
		link := &stallingLink{client: client, server: upstream, text: []byte(text)}
		go io.Copy(link, client)
		link.answer(t)
	}()
	return listener.Addr().(*net.TCPAddr).Port
}

func clientOf(t *testing.T, port int) *client {
	t.Helper()
	fleet, err := connectFleet(t.Context(), fmt.Sprint("nats://127.0.0.1:", port))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(fleet.Close)
	return fleet.(*client)
}

func TestListOfFindingsIsWholeAfterAStall(t *testing.T) {
	port := serveWith(t, new(server.Options))
	saver := &hunt{client: clientOf(t, port)}
	saved := []store.Finding{{Checker: "first"}, {Checker: "second"}}
	for _, found := range saved {
		if err := saver.save(t.Context(), found); err != nil {
			t.Fatal(err)
		}
	}
	lastKey := short(saved[1].Property())

	findings, err := clientOf(t, stallAt(t, lastKey, port)).Findings(t.Context())
	if err != nil || len(findings) != len(saved) {
		t.Errorf("%d findings, %v; want %d", len(findings), err, len(saved))
	}

	later := &hunt{client: clientOf(t, stallAt(t, lastKey, port))}
	keys, err := later.earlier(t.Context())
	if err != nil || len(keys) != len(saved) {
		t.Errorf("a hunt replays %d findings, %v; want %d", len(keys), err, len(saved))
	}
}
