//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"time"
	"unsafe"
)

// A process has one life of a program after the other.
type process struct {
	link
	binary *Binary
	os     *os.Process
	socket int      // through which it gets descriptors
	stderr *os.File // what its runtime prints when it dies
	memory []byte   // shared
	lives  int

	exchanges    int  // in the turns of all lives
	askedToShare bool // see shareCoreOnce

	mapped []span
	name   string // of the program that it runs

	waited sync.Once
	state  *os.ProcessState
}

// executable returns the path by which a child finds its binary. If another test has built a newer one under the same
// name meanwhile, that is a descriptor which the child inherits.
func (b *Binary) executable() string {
	named, _ := os.Stat(b.path)
	if opened, err := b.file.Stat(); err == nil && os.SameFile(named, opened) {
		return b.path
	}
	return "/proc/self/fd/7"
}

// The child's descriptors of the pipes and of that socket. It has the shared memory at 6.
const childReads, childWrites, childSocket = 3, 4, 5

// runtimeEnvironment is for the Go runtime of a child, and the program does not see it. The child relies on having one
// processor and no preemption by signals: the stack of a goroutine must not move while the parent's results are written
// to it.
var runtimeEnvironment = []string{
	"SEEDBED_INTERNAL_CHILD=1", "GOMAXPROCS=1", "GODEBUG=asyncpreemptoff=1,madvdontneed=0", "GOGC=400",
	"GOMEMLIMIT=1536MiB", // so that the collector has run when the limit on its memory is checked
	"GORACE=halt_on_error=1 atexit_sleep_ms=0",
	"MALLOC_ARENA_MAX=1", // or what malloc does in C code would depend on the thread that the runtime has chosen
}

// forks runs functions on a thread that never ends. A child is killed when the thread ends that has started it, which
// makes sure that none outlives this process, even in an endless loop.
var forks = sync.OnceValue(func() chan<- func() {
	c := make(chan func())
	go func() {
		runtime.LockOSThread()
		for f := range c {
			f()
		}
	}()
	return c
})

func newProcess(b *Binary) *process {
	return &process{binary: b, link: link{bell: bell{to: -1, from: -1, listener: -1}}, socket: -1}
}

// spawn starts a process. It waits for its first records before it initializes any package.
func spawn(b *Binary) (p *process, err error) {
	p = newProcess(b)
	theirs, err := p.connect()
	defer func() {
		for _, f := range theirs {
			f.Close()
		}
	}()
	if err == nil {
		done := make(chan struct{})
		forks() <- func() {
			defer close(done)
			p.os, err = os.StartProcess(b.executable(), []string{b.path}, &os.ProcAttr{
				Env:   runtimeEnvironment,
				Files: append(append([]*os.File{nil, p.stderr, p.stderr}, theirs...), b.file),
				Sys:   &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: true}, // Ctrl-C is for the parent
			})
		}
		<-done
	}
	if err != nil {
		p.close()
		return nil, fmt.Errorf("starting %s: %w", b.path, err)
	}
	p.rules = rules
	if b.reusable {
		p.record(downVariables, uintptr(len(b.variables)/3))
		p.put(b.variables...)
	}
	return p, nil
}

// connect makes what the two processes have in common, and returns the child's descriptors from 3 on.
func (p *process) connect() (theirs []*os.File, err error) {
	var down, up [2]int
	if err := syscall.Pipe2(down[:], syscall.O_CLOEXEC); err != nil {
		return theirs, os.NewSyscallError("pipe", err)
	}
	p.to, theirs = down[1], append(theirs, os.NewFile(uintptr(down[0]), "pipe"))
	if err := syscall.Pipe2(up[:], syscall.O_CLOEXEC); err != nil {
		return theirs, os.NewSyscallError("pipe", err)
	}
	p.from, theirs = up[0], append(theirs, os.NewFile(uintptr(up[1]), "pipe"))
	pair, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return theirs, os.NewSyscallError("socketpair", err)
	}
	p.socket, theirs = pair[0], append(theirs, os.NewFile(uintptr(pair[1]), "socket"))
	if p.stderr, err = memoryFile(); err != nil {
		return theirs, err
	}
	memory, err := memoryFile()
	if err != nil {
		return theirs, err
	}
	theirs = append(theirs, memory)
	const size = unsafe.Sizeof(shared{})
	if err := memory.Truncate(int64(size)); err != nil {
		return theirs, err
	}
	p.memory, err = syscall.Mmap(int(memory.Fd()), 0, int(size), syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	p.shared = (*shared)(unsafe.Pointer(unsafe.SliceData(p.memory)))
	return theirs, os.NewSyscallError("mmap", err)
}

func memoryFile() (*os.File, error) {
	const closeOnExec = 1
	name := []byte("seedbed\x00")
	fd, _, errno := syscall.Syscall(numberMemfdCreate, uintptr(unsafe.Pointer(&name[0])), closeOnExec, 0)
	if errno != 0 {
		return nil, os.NewSyscallError("memfd_create", errno)
	}
	return os.NewFile(fd, "memory"), nil
}

// wait waits until the process has ended.
func (p *process) wait() { p.waited.Do(func() { p.state, _ = p.os.Wait() }) }

// lastWords returns what the runtime of a process has printed.
func (p *process) lastWords() string {
	text := make([]byte, 1<<20)
	n, _ := p.stderr.ReadAt(text, 0)
	return strings.TrimSpace(string(text[:n]))
}

// close kills the process and frees what it had.
func (p *process) close() {
	if p.os != nil {
		_ = p.os.Kill() // it may have ended
		p.wait()
	}
	for _, fd := range []int{p.to, p.from, p.listener, p.socket} {
		syscall.Close(fd)
	}
	p.stderr.Close()
	_ = syscall.Munmap(p.memory) // it may not be mapped
	p.shared = nil
}

// Interrupt ends the program that the run is waiting for, and returns its name and the stack of its running goroutine.
// It returns "" if there is none. Any goroutine may call it.
func (r *Run) Interrupt() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	p := r.waiting.Swap(nil)
	if p == nil {
		return ""
	}
	if p.binary.Native != nil {
		_ = p.os.Kill()
		p.wait()
		return fmt.Sprintf("the program of %s is running", p.name)
	}
	_ = p.os.Signal(syscall.SIGQUIT)
	late := time.AfterFunc(5*time.Second, func() { _ = p.os.Kill() })
	defer late.Stop()
	p.wait()
	return fmt.Sprintf("the program of %s is running here:\n%s", p.name, ownStack(p.lastWords()))
}

// Running returns the ID of the process that the run is waiting for, or 0. Any goroutine may call it.
func (r *Run) Running() int {
	if p := r.waiting.Load(); p != nil {
		return p.os.Pid
	}
	return 0
}
