package counter

import (
	"net"
	"runtime"
	"sync"
	"testing"
)

func TestPool(t *testing.T) {
	var pool sync.Pool
	pool.Put("old")
	pool.Put("new")
	older := pool.Get() == "old"
	if older && pool.Get() == nil {
		t.Error("the newer item is gone")
	}
}

func freePort(t *testing.T) int {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().(*net.TCPAddr).Port
}

func TestPorts(t *testing.T) {
	first, second, third, fourth := freePort(t), freePort(t), freePort(t), freePort(t)
	if second < first && third == first && fourth == second {
		t.Error("two ports are used twice")
	}
}

func TestProcessors(t *testing.T) {
	if runtime.GOMAXPROCS(0) == 37 {
		t.Error("it has 37 processors")
	}
}
