//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"crypto/elliptic"
	"crypto/x509"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

var (
	number = 1
	large  = make([]byte, 1<<20)
)

// Nothing that a program does to variables, those of the standard library included, reaches other
// programs, or the same one when it starts again.
func TestProgramsHaveVariablesOfTheirOwn(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		program := func() {
			port := flag.Int("port", 80, "")
			_, known := os.LookupEnv("NAME")
			fmt.Println(number, large[0], *port, known, time.Local == time.UTC, len(os.Args) == 0)
			number, large[0] = 2, 2
			os.Setenv("NAME", "value")
			os.Args = nil
			time.Local = time.UTC
			signal.Notify(make(chan os.Signal, 1), os.Interrupt)
			select {}
		}
		w.Machine("first", program)
		second := w.Machine("second", program)
		w.At(time.Second, func() {
			w.Crash(second)
			w.Restart(second)
		})
		w.Go("client", func(p *sim.Process) {
			p.Run(func() { number = 3 })
			p.Sleep(2 * time.Second)
			p.Always("the client sees its own variables", number == 1)
		})
		return second
	})
	equal(t, lines, "1 0 80 false false false", "1 0 80 false false false")
	if _, known := os.LookupEnv("NAME"); known || number != 1 || large[0] != 0 || flag.Lookup("port") != nil {
		t.Error("the test sees variables of a machine")
	}
}

// These are atomic because the race detector does not know that each machine has its own.
var (
	holders atomic.Int32 // is changed only for a moment, as a mutex is
	met     atomic.Bool  // is changed only if a program sees another one's change
)

// Programs may change a variable for the first time in a late run, and only for a moment. Others must not see it, in that run or later.
func TestVariablesThatChangeBriefly(t *testing.T) {
	const variable = "EMPTY_CACHE"
	if os.Getenv(variable) == "" { // a process remembers which variables change, and writes them to the cache
		run(t, time.Second, func(w *sim.World) sim.NodeID { return w.Machine("server", func() {}) }) // from here on, this binary has machines
		again := exec.Command("/proc/self/exe", "-test.run=^"+t.Name()+"$")
		again.Env = append(os.Environ(), variable+"=1", "XDG_CACHE_HOME="+t.TempDir())
		if output, err := again.CombinedOutput(); err != nil {
			t.Fatalf("%v:\n%s", err, output)
		}
		return
	}
	for _, hold := range []bool{false, true, true, false} {
		lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
			w.Machine("first", func() {
				for range 1010 {
					time.Sleep(time.Millisecond)
				}
				if hold {
					holders.Add(1)
					time.Sleep(2 * time.Millisecond)
					holders.Add(-1)
				}
			})
			return w.Machine("second", func() {
				time.Sleep(1011 * time.Millisecond)
				if holders.Load() > 0 {
					holders.Add(1)
					met.Store(true)
				}
				fmt.Println(holders.Load(), met.Load())
			})
		})
		equal(t, lines, "0 false", "the program has ended")
	}
	if holders.Load() != 0 {
		t.Error("the test sees a variable of a machine")
	}
}

// Each machine reads its own certificates.
func TestMachinesHaveCertificatesOfTheirOwn(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		w.Machine("first", func() { x509.SystemCertPool() })
		return w.Machine("second", func() {
			time.Sleep(time.Second)
			os.MkdirAll("/etc/ssl/certs", 0o755)
			os.WriteFile("/etc/ssl/certs/own.pem", []byte(certificate), 0o644)
			pool, err := x509.SystemCertPool()
			fmt.Println(pool.Equal(x509.NewCertPool()), err)
		})
	})
	equal(t, lines, "false <nil>", "the program has ended")
}

// When main returns, other goroutines of the program don't go on. What it has printed last is in the
// trace.
func TestMainEndsTheProgram(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		return w.Machine("server", func() {
			go func() {
				for {
					time.Sleep(time.Second)
					fmt.Println("still there")
				}
			}()
			fmt.Print("no newline")
		})
	})
	equal(t, lines, "no newline", "the program has ended")
}

func TestFunctionsOfClientsMustReturn(t *testing.T) {
	for want, f := range map[string]func(){
		"has ended its goroutine": runtime.Goexit,
		"has called os.Exit(0)":   func() { os.Exit(0) },
	} {
		w := sim.NewWorld(sim.Options{})
		w.Go("client", func(p *sim.Process) { p.Run(f) })
		if w.RunFor(time.Second) || !strings.Contains(w.Violations()[0].Message, want) {
			t.Errorf("got %v, want %q", w.Violations(), want)
		}
		w.Close()
	}
}

// These calls are made in another way than most.
func TestLimitsAndSocketPairsAreSimulated(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		return w.Machine("server", func() {
			var limit syscall.Rlimit
			syscall.Getrlimit(syscall.RLIMIT_STACK, &limit)
			pair, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
			fmt.Println(int64(limit.Cur), pair[1]-pair[0], err)
		})
	})
	equal(t, lines, "-1 1 <nil>", "the program has ended")
}

// An allocator that trims its mappings to an alignment makes the same calls in each run.
func TestAnonymousMappingsAreAligned(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		return w.Machine("allocator", func() {
			var offsets uintptr
			for pages := 17; pages < 32; pages++ {
				memory, _ := syscall.Mmap(-1, 0, pages*4096, syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
				memory[0], memory[len(memory)-1] = 1, 1
				offsets |= uintptr(unsafe.Pointer(&memory[0])) % (64 << 10)
			}
			fmt.Println(offsets)
		})
	})
	equal(t, lines, "0", "the program has ended")
}

// A crash while a goroutine waits for a lock, whose file is closed but still mapped.
func TestCrashWithAWaiterForAFileLock(t *testing.T) {
	run(t, time.Minute, func(w *sim.World) sim.NodeID {
		server := w.Machine("server", func() {
			first, _ := os.Create("/lock")
			first.Truncate(4096)
			syscall.Flock(int(first.Fd()), syscall.LOCK_EX)
			syscall.Mmap(int(first.Fd()), 0, 4096, syscall.PROT_READ, syscall.MAP_SHARED)
			first.Close()
			second, _ := os.Open("/lock")
			syscall.Flock(int(second.Fd()), syscall.LOCK_EX)
		})
		w.At(time.Second, func() { w.Crash(server) })
		return server
	})
}

// Programs of two machines can't talk through a channel. That is found in each run, and reported.
func TestChannelsOfOtherMachinesAreReported(t *testing.T) {
	world := func(w *sim.World) scenarios.Setup {
		var shared atomic.Pointer[chan int]
		w.Machine("first", func() {
			c := make(chan int)
			shared.Store(&c)
			<-c
		})
		w.Machine("second", func() {
			time.Sleep(time.Second)
			*shared.Load() <- 1
		})
		return scenarios.Setup{Workload: scenarios.Workload{Client: func(c *scenarios.Client) { c.Sleep(2 * time.Second) }}}
	}
	result, err := runner.Unwrap(scenarios.New("channel", world)).Run(t.Context(), runner.Config{})
	if err != nil || !strings.Contains(result.Reason, "uses a channel of another machine") {
		t.Errorf("got %+v, %v", result, err)
	}
}

// certificate is self-signed and of no use.
const certificate = `-----BEGIN CERTIFICATE-----
MIIBczCCARmgAwIBAgIUGm/GdEbLqx9x6gnHjiNElF9vXRcwCgYIKoZIzj0EAwIw
DzENMAsGA1UEAwwEdGVzdDAeFw0yNjEyMjEwMzQ5MDBaFw0zNjEyMTgwMzQ5MDBa
MA8xDTALBgNVBAMMBHRlc3QwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAASsLS0f
uy6b4PsoCqPN+IMLjFG9b2NTqY54pdf8V96KFdnOvciHklc2ve0leq3vOH1+ADZs
dY744WVTo1htL0NKo1MwUTAdBgNVHQ4EFgQUV2OWa8EDX7Wie22qzOyx4jvjklYw
HwYDVR0jBBgwFoAUV2OWa8EDX7Wie22qzOyx4jvjklYwDwYDVR0TAQH/BAUwAwEB
/zAKBggqhkjOPQQDAgNIADBFAiEA75t0ItaUeX4hhU185pL3IHDh/3v8qE/yoaEo
7qQWesUCIH6ob7RZxN6Ju6/QKTPqIgB5UlTijqfiUsdxaj0UWSDJ
-----END CERTIFICATE-----
`

// A client must not use outside of Run what belongs to its machine.
func TestChannelsOutsideOfTheirMachineAreReported(t *testing.T) {
	for want, client := range map[string]func(p *sim.Process){
		"a channel of a machine is used outside of it": func(p *sim.Process) {
			var c chan int
			p.Run(func() { c = make(chan int) })
			c <- 1 //seedbed:allow it must be reported
		},
		"called Run": func(p *sim.Process) { p.Run(func() { p.Run(func() {}) }) },
	} {
		w := sim.NewWorld(sim.Options{})
		w.Go("client", client)
		if w.RunFor(time.Second) || !strings.Contains(w.Violations()[0].Message, want) {
			t.Errorf("got %v, want %q", w.Violations(), want)
		}
		w.Close()
	}
}

// curve is an object that package elliptic completes when it is first used.
var curve = elliptic.P256()

func TestMachinesShareCurves(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		program := func() { fmt.Println(curve.Params().BitSize) }
		w.Machine("first", program)
		return w.Machine("second", program)
	})
	equal(t, lines, "256", "the program has ended")
}

// What a shared package keeps in its caches does not change the random numbers of programs: encoding/json knows a type
// from the second run on.
func TestCachesDoNotChangeRandomNumbers(t *testing.T) {
	type value struct{ Name string }
	var runs [3][]string
	for i := range runs {
		runs[i] = run(t, time.Minute, func(w *sim.World) sim.NodeID {
			return w.Machine("server", func() {
				if i > 0 {
					json.Marshal(value{"x"})
				}
				fmt.Println(rand.Int())
			})
		})
	}
	equal(t, runs[1], runs[2]...)
	equal(t, runs[0], runs[2]...)
}
