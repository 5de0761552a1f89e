//go:build linux && (amd64 || arm64)

package linux

import (
	"math"
	"syscall"
	"time"
)

// processID returns the ID of the program's process.
func (k *Kernel) processID() uintptr { return 100 + uintptr(k.node) }

// constant returns the handler of a call that always has the same result.
func constant(result uintptr) handler {
	return func(*Kernel, *Call) (uintptr, syscall.Errno) { return result, 0 }
}

var _ = register(table{
	"getpid":            full(func(k *Kernel, _ *Call) (uintptr, syscall.Errno) { return k.processID(), 0 }),
	"gettid":            full(func(k *Kernel, _ *Call) (uintptr, syscall.Errno) { return k.processID(), 0 }),
	"getppid":           full(constant(1)),
	"getuid":            full(constant(0)),
	"geteuid":           full(constant(0)),
	"getgid":            full(constant(0)),
	"getegid":           full(constant(0)),
	"umask":             partly(constant(umask), "The mask stays 022."),
	"uname":             full((*Kernel).uname),
	"sysinfo":           full((*Kernel).sysinfo),
	"getrlimit":         full((*Kernel).getrlimit),
	"prlimit64":         partly((*Kernel).prlimit, "Limits do not change."),
	"sched_getaffinity": full((*Kernel).affinity),
	"clock_gettime":     full((*Kernel).clock),
	"gettimeofday":      full((*Kernel).timeOfDay),
	"nanosleep":         full((*Kernel).sleep),
	"getrandom":         full((*Kernel).getrandom),
})

func (k *Kernel) uname(c *Call) (uintptr, syscall.Errno) {
	answer := value[syscall.Utsname](c, 0)
	*answer = syscall.Utsname{}
	fill := func(field *[65]int8, text string) {
		for i := range min(len(text), len(field)-1) {
			field[i] = int8(text[i])
		}
	}
	fill(&answer.Sysname, "Linux")
	fill(&answer.Release, "6.12.0")
	fill(&answer.Version, "#1 SMP")
	fill(&answer.Machine, machineName)
	fill(&answer.Domainname, "(none)")
	if nodes := k.host.Nodes(); k.node < len(nodes) {
		fill(&answer.Nodename, nodes[k.node])
	}
	return 0, 0
}

// memorySize is how much memory a machine says it has.
const memorySize = 16 << 30

func (k *Kernel) sysinfo(c *Call) (uintptr, syscall.Errno) {
	*value[syscall.Sysinfo_t](c, 0) = syscall.Sysinfo_t{
		Uptime: int64(k.host.Elapsed() / time.Second), Totalram: memorySize, Freeram: memorySize / 2, Procs: 1, Unit: 1,
	}
	return 0, 0
}

// limit returns a limit of the process. Only descriptors have one.
func limit(resource uintptr) syscall.Rlimit {
	if resource == syscall.RLIMIT_NOFILE {
		return syscall.Rlimit{Cur: mostDescriptors, Max: mostDescriptors}
	}
	return syscall.Rlimit{Cur: math.MaxUint64, Max: math.MaxUint64}
}

const resources = 16 // of which there are limits

func (k *Kernel) getrlimit(c *Call) (uintptr, syscall.Errno) {
	if c.Args[0] >= resources {
		return 0, syscall.EINVAL
	}
	*value[syscall.Rlimit](c, 1) = limit(c.Args[0])
	return 0, 0
}

// prlimit does not change limits.
func (k *Kernel) prlimit(c *Call) (uintptr, syscall.Errno) {
	if c.Args[1] >= resources {
		return 0, syscall.EINVAL
	}
	if c.Args[3] != 0 {
		*value[syscall.Rlimit](c, 3) = limit(c.Args[1])
	}
	return 0, 0
}

// affinity says that there is one processor.
func (k *Kernel) affinity(c *Call) (uintptr, syscall.Errno) {
	const word = 8
	if c.Args[1] < word || c.Args[1]%word != 0 {
		return 0, syscall.EINVAL
	}
	*value[uint64](c, 2) = 1
	return word, 0
}

func (k *Kernel) clock(c *Call) (uintptr, syscall.Errno) {
	const realtime, realtimeCoarse, last = 0, 5, 7
	answer := value[syscall.Timespec](c, 1)
	switch clock := c.Int(0); {
	case clock == realtime || clock == realtimeCoarse:
		*answer = timespec(k.host.Now())
	case clock > realtime && clock <= last:
		*answer = syscall.NsecToTimespec(int64(k.host.Elapsed()))
	default:
		return 0, syscall.EINVAL
	}
	return 0, 0
}

func (k *Kernel) timeOfDay(c *Call) (uintptr, syscall.Errno) {
	if c.Args[0] != 0 {
		*value[syscall.Timeval](c, 0) = syscall.NsecToTimeval(k.host.Now().UnixNano())
	}
	return 0, 0
}

func (k *Kernel) sleep(c *Call) (uintptr, syscall.Errno) {
	t := *value[syscall.Timespec](c, 0)
	if t.Sec < 0 || t.Nsec < 0 || t.Nsec >= 1e9 {
		return 0, syscall.EINVAL
	}
	k.host.Sleep(time.Duration(t.Nano()))
	return 0, 0
}

func (k *Kernel) getrandom(c *Call) (uintptr, syscall.Errno) {
	const flags = 7
	if c.Args[2]&^flags != 0 {
		return 0, syscall.EINVAL
	}
	p := c.Out(0, int(min(c.Args[1], most)))
	k.host.Random(p)
	return uintptr(len(p)), 0
}
