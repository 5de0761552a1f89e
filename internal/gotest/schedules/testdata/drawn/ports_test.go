package drawn

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
)

func listen(t *testing.T) (net.Listener, int) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l, l.Addr().(*net.TCPAddr).Port
}

func TestPortIsNew(t *testing.T) {
	l, first := listen(t)
	l.Close()
	if _, second := listen(t); first == second {
		t.Error("the same port")
	}
}

func TestPortsAscend(t *testing.T) {
	_, first := listen(t)
	if _, second := listen(t); second < first {
		t.Error("a lower port")
	}
}

func TestClosedServerRefuses(t *testing.T) {
	closed := httptest.NewServer(http.NotFoundHandler())
	closed.Close()
	other := httptest.NewServer(http.NotFoundHandler())
	defer other.Close()
	if response, err := other.Client().Get(closed.URL); err == nil {
		response.Body.Close()
		t.Error("it has answered")
	}
}

func TestUDPClientLeavesThePort(t *testing.T) {
	probe, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	probe.Close()
	client, err := net.Dial("udp", probe.LocalAddr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	server, err := net.ListenPacket("udp", probe.LocalAddr().String())
	if err != nil {
		t.Fatal(err)
	}
	server.Close()
}

func TestCorrectPortsOfOpenSocketsDiffer(t *testing.T) {
	seen := make(map[int]bool)
	for range 70 {
		_, port := listen(t)
		if seen[port] || port < 32768 || port > 60999 {
			t.Fatal("got port", port)
		}
		seen[port] = true
	}
}

func TestCorrectServersOneAfterTheOther(t *testing.T) {
	for _, name := range []string{"a", "b", "c"} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, name) }))
		response, err := server.Client().Get(server.URL)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(response.Body)
		response.Body.Close()
		server.Close()
		if string(body) != name {
			t.Errorf("%s has answered for %s", body, name)
		}
	}
}
