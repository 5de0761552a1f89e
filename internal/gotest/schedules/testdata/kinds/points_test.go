package kinds

import (
	"crypto/subtle"
	"errors"
	"expvar"
	"fmt"
	"io"
	"math"
	"math/bits"
	"math/rand/v2"
	"net"
	"os"
	"os/signal"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

// TestMain looks for leaks as goleak does.
func TestMain(m *testing.M) {
	m.Run()
	dump := make([]byte, 1<<20)
	if dump = dump[:runtime.Stack(dump, true)]; strings.Contains(string(dump), ".forgotten(") {
		fmt.Println("TestMain has found a leak")
		os.Exit(1)
	}
}

func forgotten() { time.Sleep(time.Hour) }

func TestFailsInTestMain(t *testing.T) {
	if early() {
		go forgotten()
	}
}

func TestCorrectSeesNoGoroutineOfSeedbed(t *testing.T) {
	dump := make([]byte, 1<<20)
	dump = dump[:runtime.Stack(dump, true)]
	for _, stack := range strings.Split(string(dump), "\n\n")[1:] {
		if lines := strings.Split(stack, "\n"); !strings.Contains(stack, "kinds.init") &&
			!strings.HasPrefix(lines[1], "testing.(*T).Run(") {
			t.Errorf("unexpected %s", stack)
		}
	}
}

// increments fails if an increment gets lost.
func increments(t *testing.T, load func() int, store func(int)) {
	increment := func() { store(load() + 1) }
	if together(increment, increment); load() != 2 {
		t.Errorf("got %d, want 2", load())
	}
}

func lostUpdate(t *testing.T) {
	var n int64
	increments(t, func() int { return int(atomic.LoadInt64(&n)) }, func(x int) { atomic.StoreInt64(&n, int64(x)) })
}

func TestAtomicFunctions(t *testing.T) { lostUpdate(t) }

func TestMap(t *testing.T) {
	var m sync.Map
	m.Store("n", 0)
	increments(t, func() int { n, _ := m.Load("n"); return n.(int) }, func(x int) { m.Store("n", x) })
}

func TestRandomNumber(t *testing.T) {
	if rand.IntN(20) == 7 {
		t.Error("unlucky")
	}
}

func TestLogsAndPanics(t *testing.T) {
	if early() {
		t.Log("what came before")
		panic("too early")
	}
}

func TestTwoLoads(t *testing.T) {
	var n atomic.Int32
	together(func() {
		if n.Load() != n.Load() {
			t.Error("it has changed")
		}
	}, func() { n.Or(1) })
}

func TestTryLock(t *testing.T) {
	var mu sync.Mutex
	together(func() { mu.Lock(); mu.Unlock() }, func() {
		if !mu.TryLock() {
			t.Error("it is locked")
		} else {
			mu.Unlock()
		}
	})
}

func TestInsideOnce(t *testing.T) {
	var once sync.Once
	var first, second atomic.Bool
	together(func() { once.Do(func() { first.Store(true); second.Store(true) }) }, func() {
		if first.Load() && !second.Load() {
			t.Error("half done")
		}
	})
}

func TestParallelSubtests(t *testing.T) {
	var inside atomic.Int32
	for _, name := range []string{"a", "b"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if inside.Add(1) > 1 {
				t.Error("both at once")
			}
			inside.Add(-1)
		})
	}
}

func TestRegistersOnce(t *testing.T) {
	expvar.NewInt("requests")
	lostUpdate(t)
}

var cache struct {
	once  sync.Once
	ready atomic.Bool
	value atomic.Int32
}

// The bug shows only in the first run of a process.
func TestFirstUse(t *testing.T) {
	get := func() {
		if !cache.ready.Load() {
			cache.once.Do(func() { cache.ready.Store(true); cache.value.Store(1) })
		}
		if cache.value.Load() != 1 {
			t.Error("not filled")
		}
	}
	together(get, get)
}

var loads, stores = make(chan int), make(chan int)

func init() {
	go func() {
		for n := 0; ; {
			select {
			case loads <- n:
			case n = <-stores:
			}
		}
	}()
}

func TestGoroutineOfInit(t *testing.T) {
	stores <- 0
	increments(t, func() int { return <-loads }, func(n int) { stores <- n })
}

// The compiler inlines functions here that it would otherwise replace by instructions.
func TestCorrectWithoutIntrinsics(t *testing.T) {
	one := byte(len(os.Args[:1]))
	if subtle.ConstantTimeByteEq(one, 1) != 1 || math.Sqrt(float64(4*one)) != 2 || bits.Len8(one) != 1 {
		t.Error("wrong results")
	}
}

func TestCorrectDate(t *testing.T) {
	if time.Now().Year() < 2026 {
		t.Error("the certificate is not valid yet")
	}
}

func TestCorrectSignalHandler(t *testing.T) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGHUP)
	signal.Stop(signals)
}

func TestSockets(t *testing.T) {
	server, err := net.Listen("tcp", "localhost:0")
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	send := func(text string) {
		if c, err := net.Dial("tcp", server.Addr().String()); err == nil {
			io.WriteString(c, text)
			c.Close()
		}
	}
	together(func() { send("a") }, func() { send("b") })
	c, err := server.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if text, _ := io.ReadAll(c); string(text) != "a" {
		t.Errorf("%s came first", text)
	}
}

func TestCorrectDeadlineAndDatagram(t *testing.T) {
	c, err := net.ListenPacket("udp", "127.0.0.1:4567")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	buffer := make([]byte, 10)
	c.SetReadDeadline(time.Now().Add(time.Minute))
	go c.WriteTo([]byte("ping"), c.LocalAddr())
	if n, _, err := c.ReadFrom(buffer); string(buffer[:n]) != "ping" {
		t.Errorf("got %q, %v", buffer[:n], err)
	}
	if _, _, err := c.ReadFrom(buffer); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("got %v, want a timeout", err)
	}
}

func TestCorrectFileThroughPipe(t *testing.T) {
	file, err := os.Open(os.Args[0])
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	r, w, _ := os.Pipe()
	defer r.Close()
	go func() {
		io.CopyN(w, file, 200_000)
		w.Close()
	}()
	if n, err := io.Copy(io.Discard, r); n != 200_000 {
		t.Errorf("got %d bytes, %v", n, err)
	}
}

func Example() {
	together(func() { fmt.Println("a") }, func() { fmt.Println("b") })
	// Output:
	// a
	// b
}

func FuzzSeeds(f *testing.F) {
	f.Add(1)
	f.Fuzz(func(t *testing.T, _ int) { lostUpdate(t) })
}
