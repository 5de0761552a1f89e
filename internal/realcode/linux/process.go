//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"path"
	"syscall"
	"time"

	"seedbed.example/internal/core/simdisk"
)

// A process is what the kernel knows of the program, besides its descriptors, memory and signals.
type process struct {
	input *stream // its standard input at the start

	started     time.Duration // after the boot
	arguments   []string
	executable  string // of a native program
	name        string // if it has set one
	user, group identity
	groups      []uint32
	umask       uint32 // the permissions that no new file gets
	limits      limits
	nice        int
	undumpable  bool
	restricted  bool             // it can gain no privileges
	seesProc    bool             // /proc has its entries
	unnamed     []*simdisk.Inode // files from O_TMPFILE that may get a name
}

func (k *Kernel) startProcess() {
	k.process = process{started: k.elapsed(), umask: 0o022, limits: defaultLimits()}
	k.processes = []*Kernel{k}
	id := 100 + k.node
	k.relatives = relatives{id: id, group: id, session: id}
	k.descriptors.first = firstDescriptor
	k.openStreams()
}

// SetArguments sets the command line that /proc shows, whose first word names the executable. Without that, it is the
// name of the machine.
func (k *Kernel) SetArguments(arguments []string) { k.process.arguments = arguments }

func (k *Kernel) arguments() []string {
	if len(k.process.arguments) == 0 {
		return []string{k.hostname()}
	}
	return k.process.arguments
}

// executable returns the path of the program. Unless that is native, there is an empty file.
func (k *Kernel) executable() string {
	if k.process.executable != "" {
		return k.process.executable
	}
	name := path.Base(k.arguments()[0])
	if name == "." || name == ".." || name == "/" {
		name = "main"
	}
	return "/usr/local/bin/" + name
}

const longestProcessName = 15

func (k *Kernel) processName() string {
	name := cmp.Or(k.process.name, path.Base(k.executable()))
	return name[:min(len(name), longestProcessName)]
}

func (k *Kernel) hostname() string {
	if nodes := k.host.Nodes(); k.node < len(nodes) {
		return nodes[k.node]
	}
	return ""
}

// processID returns the ID of the process.
func (k *Kernel) processID() uintptr { return uintptr(k.relatives.id) }

// constant returns the handler of a call that always has the same result.
func constant(result uintptr) handler {
	return func(*Kernel, *Call) (uintptr, syscall.Errno) { return result, 0 }
}

const unprivileged = "The process lacks the capability, as in a container."

var _ = register(table{
	"getpid":            full((*Kernel).getpid),
	"gettid":            partly((*Kernel).getpid, "All threads have the ID of the process."),
	"umask":             full((*Kernel).umask),
	"uname":             full((*Kernel).uname),
	"sysinfo":           partly((*Kernel).sysinfo, "The machine has 16 GB of memory, of which half is always free."),
	"sched_getaffinity": full(onProcess((*Kernel).affinity)),
	"sched_setaffinity": full(onProcess((*Kernel).setAffinity)),
	"sched_yield":       full(constant(0)),
	"getcpu":            full((*Kernel).getcpu),
	"getpriority":       full((*Kernel).getpriority),
	"setpriority":       partly((*Kernel).setpriority, wholeProcess+" It has no effect on scheduling."),
	"getrandom":         full((*Kernel).getrandom),
	"prctl": partly((*Kernel).prctl,
		"It gets and sets the name and the flags `DUMPABLE` and `NO_NEW_PRIVS`. Other operations fail with `EINVAL`."),
	"chroot":      refused(syscall.EPERM, unprivileged),
	"mount":       refused(syscall.EPERM, unprivileged),
	"sethostname": refused(syscall.EPERM, unprivileged),
	"unshare":     refused(syscall.EPERM, unprivileged),
})

func (k *Kernel) getpid(*Call) (uintptr, syscall.Errno) { return k.processID(), 0 }

// onProcess returns a handler of calls whose first argument is a process, or 0 for the caller.
func onProcess(call handler) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		if c.Int(0) != 0 && c.Int(0) != int(k.processID()) {
			return 0, syscall.ESRCH
		}
		return call(k, c)
	}
}

func (k *Kernel) umask(c *Call) (uintptr, syscall.Errno) {
	old := k.process.umask
	k.process.umask = uint32(c.Args[0]) & 0o777
	return uintptr(old), 0
}

// release is the version of Linux.
const release = "6.12.0"

func (k *Kernel) uname(c *Call) (uintptr, syscall.Errno) {
	answer := value[syscall.Utsname](c, 0)
	*answer = syscall.Utsname{}
	fill := func(field *[65]int8, text string) {
		for i := range min(len(text), len(field)-1) {
			field[i] = int8(text[i])
		}
	}
	fill(&answer.Sysname, "Linux")
	fill(&answer.Release, release)
	fill(&answer.Version, "#1 SMP")
	fill(&answer.Machine, machineName)
	fill(&answer.Domainname, "(none)")
	fill(&answer.Nodename, k.hostname())
	return 0, 0
}

// memorySize is how much memory a machine says it has.
const memorySize = 16 << 30

func (k *Kernel) sysinfo(c *Call) (uintptr, syscall.Errno) {
	*value[syscall.Sysinfo_t](c, 0) = syscall.Sysinfo_t{
		Uptime: int64(k.uptime() / time.Second), Totalram: memorySize, Freeram: memorySize / 2, Procs: 1, Unit: 1,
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

func (k *Kernel) setAffinity(c *Call) (uintptr, syscall.Errno) {
	if c.Args[1] == 0 || passed[byte](c, c.pointer(2))&1 == 0 {
		return 0, syscall.EINVAL
	}
	return 0, 0
}

func (k *Kernel) getcpu(c *Call) (uintptr, syscall.Errno) {
	*optional[uint32](c, 0), *optional[uint32](c, 1) = 0, 0
	return 0, 0
}

// findProcess checks that the arguments of a call about priorities name the process, its group or its user.
func (k *Kernel) findProcess(c *Call) syscall.Errno {
	own := int(k.processID())
	switch c.Int(0) {
	case syscall.PRIO_PROCESS, syscall.PRIO_PGRP:
	case syscall.PRIO_USER:
		own = int(k.process.user.real)
	default:
		return syscall.EINVAL
	}
	if c.Int(1) != 0 && c.Int(1) != own {
		return syscall.ESRCH
	}
	return 0
}

func (k *Kernel) getpriority(c *Call) (uintptr, syscall.Errno) {
	if errno := k.findProcess(c); errno != 0 {
		return 0, errno
	}
	return uintptr(20 - k.process.nice), 0
}

func (k *Kernel) setpriority(c *Call) (uintptr, syscall.Errno) {
	if errno := k.findProcess(c); errno != 0 {
		return 0, errno
	}
	nice := min(max(c.Int(2), -20), 19)
	if nice < k.process.nice && !k.privileged() && uint64(20-nice) > k.process.limits[niceLimit].Cur {
		return 0, syscall.EACCES
	}
	k.process.nice = nice
	return 0, 0
}

func (k *Kernel) prctl(c *Call) (uintptr, syscall.Errno) {
	const setNoNewPrivileges, getNoNewPrivileges = 38, 39
	switch p, operation := &k.process, c.Int(0); {
	case operation == syscall.PR_SET_NAME:
		p.name = c.String(1)
	case operation == syscall.PR_GET_NAME:
		name := make([]byte, longestProcessName+1)
		copy(name, k.processName())
		c.store(c.pointer(1), name)
	case operation == syscall.PR_SET_DUMPABLE && c.Args[1] <= 1:
		p.undumpable = c.Args[1] == 0
	case operation == setNoNewPrivileges && c.Args[1] == 1:
		p.restricted = true
	case operation == syscall.PR_GET_DUMPABLE && !p.undumpable, operation == getNoNewPrivileges && p.restricted:
		return 1, 0
	case operation != syscall.PR_GET_DUMPABLE && operation != getNoNewPrivileges:
		return 0, syscall.EINVAL
	}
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
