//go:build linux

package application

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func listen(t *testing.T) net.Listener {
	l, err := net.Listen("unix", filepath.Join(t.TempDir(), "s"))
	must(t, err)
	t.Cleanup(func() { l.Close() })
	return l
}

func TestCountsAfterAnswering(t *testing.T) {
	l := listen(t)
	var served atomic.Int32
	go func() {
		conn, _ := l.Accept()
		conn.Close()
		served.Add(1)
	}()
	conn, err := net.Dial("unix", l.Addr().String())
	must(t, err)
	defer conn.Close()
	io.ReadAll(conn)
	if served.Load() != 1 {
		t.Error("not counted")
	}
}

// It sends more than the socket holds, so the writer has to wait too.
func TestCorrectUnixSocket(t *testing.T) {
	const size = 1 << 20
	l := listen(t)
	var wg sync.WaitGroup
	defer wg.Wait()
	wg.Go(func() {
		conn, _ := l.Accept()
		defer conn.Close()
		time.Sleep(2 * time.Minute)
		conn.Write(make([]byte, size))
	})
	conn, err := net.Dial("unix", l.Addr().String())
	must(t, err)
	defer conn.Close()

	start := time.Now()
	conn.SetDeadline(start.Add(time.Minute))
	_, err = conn.Read(make([]byte, 1))
	if took := time.Since(start); !errors.Is(err, os.ErrDeadlineExceeded) || took.Round(time.Second) != time.Minute {
		t.Errorf("got %v after %v", err, took)
	}
	conn.SetDeadline(time.Time{})
	if n, err := io.Copy(io.Discard, conn); n != size || err != nil {
		t.Errorf("got %d bytes, %v", n, err)
	}
}

// The test of the search is the other program.
func TestAsksAnotherProgram(t *testing.T) {
	conn, err := net.Dial("unix", os.Getenv("OTHER_SOCKET"))
	must(t, err)
	defer conn.Close()
	conn.Read(make([]byte, 1))
}

func TestDialsTooEarly(t *testing.T) {
	address := fmt.Sprint("127.0.0.1:", 8000+rand.IntN(1000))
	stop := make(chan struct{})
	var wg sync.WaitGroup
	defer wg.Wait()
	defer close(stop)
	wg.Go(func() {
		l, _ := net.Listen("tcp", address)
		<-stop
		l.Close()
	})
	time.Sleep(time.Millisecond)
	conn, err := net.Dial("tcp", address)
	must(t, err)
	conn.Close()
}
