//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"fmt"
	"net"
	"os"
	"runtime"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"seedbed.example/clock"
	"seedbed.example/sim"
)

// waits are the ways in which a program waits for at least d. Each returns the time at which it has ended.
var waits = map[string]func(d time.Duration) time.Time{
	"Sleep": func(d time.Duration) time.Time { time.Sleep(d); return time.Now() },
	"sleeps in a row": func(d time.Duration) time.Time {
		time.Sleep(d / 2)
		<-time.NewTimer(d - d/2).C
		return time.Now()
	},
	"After": func(d time.Duration) time.Time { return <-time.After(d) },
	"Reset": func(d time.Duration) time.Time {
		timer := time.NewTimer(time.Hour)
		timer.Reset(d)
		return <-timer.C
	},
	"AfterFunc": func(d time.Duration) time.Time {
		ended := make(chan time.Time)
		time.AfterFunc(d, func() { ended <- time.Now() })
		return <-ended
	},
	"Ticker": func(d time.Duration) time.Time {
		ticker := time.NewTicker(d / 2)
		defer ticker.Stop()
		<-ticker.C
		return <-ticker.C
	},
	"context": func(d time.Duration) time.Time {
		ctx, cancel := context.WithTimeout(context.Background(), d)
		defer cancel()
		<-ctx.Done()
		return time.Now()
	},
	"nanosleep": func(d time.Duration) time.Time {
		t := syscall.NsecToTimespec(int64(d))
		syscall.Nanosleep(&t, nil)
		return time.Now()
	},
	"read deadline": func(d time.Duration) time.Time {
		socket, _ := net.ListenPacket("udp", ":1")
		defer socket.Close()
		socket.SetReadDeadline(time.Now().Add(d))
		socket.ReadFrom(make([]byte, 1))
		return time.Now()
	},
	"write deadline": func(d time.Duration) time.Time {
		r, w, _ := os.Pipe()
		defer r.Close()
		defer w.Close()
		w.SetDeadline(time.Now().Add(d))
		w.Write(make([]byte, 1<<17))
		return time.Now()
	},
}

func readClock(times int) (last time.Time) {
	for range times {
		last = time.Now()
	}
	return last
}

// Each reading moves the clock of a program, so a timer that is set after some must end later.
func TestNoWaitEndsEarly(t *testing.T) {
	for name, wait := range waits {
		for _, drift := range []int{0, 77_777, -77_777} {
			lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
				server := w.Machine("server", func() {
					for _, readings := range []int{0, 3, 900, 900, 900, 2500} {
						for _, d := range []time.Duration{time.Second, 1002 * time.Nanosecond} {
							began := readClock(readings + 1)
							if took := wait(d).Sub(began); took < d || took > d+100*time.Microsecond {
								fmt.Println(name, "for", d, "took", took, "with a drift of", drift)
							}
						}
					}
				})
				w.AdjustClock(server, func(c *clock.Clock, now time.Duration) { c.SetDrift(now, drift) })
				return server
			})
			equal(t, lines, "the program has ended")
		}
	}
}

func TestClockOfAProgramDoesNotRunAway(t *testing.T) {
	for name, wait := range waits {
		lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
			return w.Machine("server", func() {
				for range 100 {
					_ = readClock(100)
					wait(time.Millisecond)
				}
				var kernel syscall.Timeval
				syscall.Syscall(syscall.SYS_GETTIMEOFDAY, uintptr(unsafe.Pointer(&kernel)), 0, 0)
				if lead := time.Since(time.Unix(kernel.Unix())); lead > 3*time.Microsecond {
					fmt.Println(name, "has moved the clock by", lead)
				}
			})
		})
		equal(t, lines, "the program has ended")
	}
}

// The descriptors of a machine have numbers above a million, which must not be the size of any table.
func TestDeadlinesNeedLittleMemory(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		return w.Machine("server", func() {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			waits["read deadline"](time.Second)
			runtime.ReadMemStats(&after)
			fmt.Println(after.TotalAlloc-before.TotalAlloc < 4<<20)
		})
	})
	equal(t, lines, "true", "the program has ended")
}
