//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"time"
)

const busyNote = "The process has used the CPU for a hundredth of its life."

var _ = register(table{
	"clock_gettime":   full((*Kernel).clock),
	"clock_getres":    full((*Kernel).clockResolution),
	"gettimeofday":    full((*Kernel).timeOfDay),
	"time":            full((*Kernel).seconds),
	"nanosleep":       full((*Kernel).sleep),
	"clock_nanosleep": partly((*Kernel).sleepOnClock, "A jump of the wall clock does not move the end of a sleep."),
	"getrusage":       partly((*Kernel).usage, busyNote+" Its size is constant, and the other counters are 0."),
	"times":           partly((*Kernel).times, busyNote),
	"clock_settime":   refused(syscall.EPERM, unprivileged),
	"settimeofday":    refused(syscall.EPERM, unprivileged),
})

const (
	tick         = 10 * time.Millisecond // in which times and /proc count
	residentSize = 16 << 20
)

// NoteClockLead says that a process has read a time which is so far ahead of the host's clock. Code takes no simulated
// time, but each reading of a native program advances its clock. The kernel and the other processes go on from there.
func (k *Kernel) NoteClockLead(lead time.Duration) {
	k.lastReading = max(k.lastReading, k.host.Elapsed()+lead)
}

// ClockLead returns how far the clocks of the program are ahead of those of the host.
func (k *Kernel) ClockLead() time.Duration {
	if k.lastReading == 0 {
		return 0
	}
	return max(k.lastReading-k.host.Elapsed(), 0)
}

// now returns the time on the wall clock of the program.
func (k *Kernel) now() time.Time { return k.host.Now().Add(k.ClockLead()) }

// elapsed returns the time on its monotonic clock.
func (k *Kernel) elapsed() time.Duration { return k.host.Elapsed() + k.ClockLead() }

func (k *Kernel) uptime() time.Duration { return k.bootLength + k.elapsed() }

// processorTime returns how long the process has used the CPU. Code takes no simulated time, but programs divide by
// this figure or expect it to grow.
func (k *Kernel) processorTime() time.Duration { return (k.elapsed() - k.process.started) / 100 }

const processClock, threadClock = 2, 3

// readClock returns the time on a clock in nanoseconds.
func (k *Kernel) readClock(clock int) (int64, syscall.Errno) {
	const realtime, monotonic, raw, realtimeCoarse, coarse, boot, atomic = 0, 1, 4, 5, 6, 7, 11
	switch clock {
	case realtime, realtimeCoarse, atomic:
		return k.now().UnixNano(), 0
	case monotonic, raw, coarse, boot:
		return int64(k.elapsed()), 0
	case processClock, threadClock:
		return int64(k.processorTime()), 0
	}
	return 0, syscall.EINVAL
}

func (k *Kernel) clock(c *Call) (uintptr, syscall.Errno) {
	now, errno := k.readClock(c.Int(0))
	if errno == 0 {
		*value[syscall.Timespec](c, 1) = syscall.NsecToTimespec(now)
	}
	return 0, errno
}

func (k *Kernel) clockResolution(c *Call) (uintptr, syscall.Errno) {
	_, errno := k.readClock(c.Int(0))
	if errno == 0 {
		*optional[syscall.Timespec](c, 1) = syscall.Timespec{Nsec: 1}
	}
	return 0, errno
}

func (k *Kernel) timeOfDay(c *Call) (uintptr, syscall.Errno) {
	*optional[syscall.Timeval](c, 0) = syscall.NsecToTimeval(k.now().Truncate(time.Microsecond).UnixNano())
	*optional[[2]int32](c, 1) = [2]int32{} // the time zone
	return 0, 0
}

func (k *Kernel) seconds(c *Call) (uintptr, syscall.Errno) {
	now := k.now().Unix()
	*optional[int64](c, 0) = now
	return uintptr(now), 0
}

func (k *Kernel) sleep(c *Call) (uintptr, syscall.Errno) { return 0, k.sleepFor(c, 0, 0) }

func (k *Kernel) sleepOnClock(c *Call) (uintptr, syscall.Errno) {
	const absolute = 1
	now, errno := k.readClock(c.Int(0))
	if errno != 0 || c.Int(0) == processClock || c.Int(0) == threadClock {
		return 0, syscall.EINVAL
	}
	if c.Int(1)&absolute == 0 {
		now = 0
	}
	return 0, k.sleepFor(c, 2, now)
}

// sleepFor sleeps for the time at an argument, less so many nanoseconds.
func (k *Kernel) sleepFor(c *Call, arg int, less int64) syscall.Errno {
	t := passed[syscall.Timespec](c, c.pointer(arg))
	if t.Sec < 0 || t.Nsec < 0 || t.Nsec >= 1e9 {
		return syscall.EINVAL
	}
	t.Sec = min(t.Sec, 1<<32) // longer than any run, and without an overflow
	k.host.Sleep(time.Duration(max(t.Nano()-less, 0)))
	return 0
}

func (k *Kernel) usage(c *Call) (uintptr, syscall.Errno) {
	switch c.Int(0) {
	case syscall.RUSAGE_SELF, syscall.RUSAGE_THREAD:
		used := syscall.NsecToTimeval(int64(k.processorTime()))
		*value[syscall.Rusage](c, 1) = syscall.Rusage{Utime: used, Maxrss: residentSize >> 10}
	case syscall.RUSAGE_CHILDREN:
		*value[syscall.Rusage](c, 1) = syscall.Rusage{}
	default:
		return 0, syscall.EINVAL
	}
	return 0, 0
}

func (k *Kernel) times(c *Call) (uintptr, syscall.Errno) {
	*optional[syscall.Tms](c, 0) = syscall.Tms{Utime: int64(k.processorTime() / tick)}
	return uintptr(k.elapsed() / tick), 0
}
