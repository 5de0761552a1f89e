//go:build linux && (amd64 || arm64)

package linux_test

import (
	"encoding/binary"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/realcode/linux"
	"seedbed.example/sim/choice"
)

// answerOf makes a call whose argument at index arg is the address of the answer.
func answerOf[T any](t *testing.T, k *linux.Kernel, number uintptr, arg int, others ...uintptr) T {
	t.Helper()
	answer := new(T)
	c := linux.Call{Number: number}
	copy(c.Args[:], others)
	c.Args[arg] = uintptr(unsafe.Pointer(answer))
	if _, errno := k.Call(&c); errno != 0 {
		t.Fatalf("call %d: %v", number, errno)
	}
	return *answer
}

func TestAMachineHasItsOwnNameAndTime(t *testing.T) {
	host := newDiskHost(choice.Zero{})
	k := linux.New(host, 2)
	name := answerOf[syscall.Utsname](t, k, syscall.SYS_UNAME, 0)
	if got := string([]byte{byte(name.Nodename[0]), byte(name.Nodename[1]), byte(name.Nodename[2])}); got != "two" {
		t.Errorf("the name of the machine begins with %q", got)
	}
	host.now = 3*time.Second + 5
	const realtime, monotonic = 0, 1
	for clock, want := range map[uintptr]syscall.Timespec{
		realtime: {Sec: host.Now().Unix(), Nsec: 5}, monotonic: {Sec: 3, Nsec: 5},
	} {
		if got := answerOf[syscall.Timespec](t, k, syscall.SYS_CLOCK_GETTIME, 1, clock); got != want {
			t.Errorf("clock %d: got %v, want %v", clock, got, want)
		}
	}
	if got := answerOf[syscall.Sysinfo_t](t, k, syscall.SYS_SYSINFO, 0).Uptime; got != 3 {
		t.Errorf("the machine is up for %d s, want 3", got)
	}
	if got := answerOf[uint64](t, k, syscall.SYS_SCHED_GETAFFINITY, 2, 0, 8); got != 1 {
		t.Errorf("the processors are %b", got)
	}
}

func TestANewMachineHasItsFiles(t *testing.T) {
	host := newDiskHost(choice.Zero{})
	s := &script{call: simulated(host), names: map[string]int{}}
	var got []string
	for _, line := range []string{
		"getcwd 100", "root = openat AT / O_RDONLY 0", "getdents root 1000", "hosts = openat AT /etc/hosts O_RDONLY 0", "read hosts 1000",
		"openat AT /etc/localtime O_RDONLY 0", "null = openat AT /dev/null O_RDWR 0", `write null "x"`, "read null 10",
		"random = openat AT /dev/urandom O_RDONLY 0", "read random 10", "fstatat AT /tmp 0",
	} {
		got = append(got, s.run(line))
	}
	want := []string{
		`2 /\x00`, "", "..:4 .:4 dev:4 etc:4 home:4 proc:4 root:4 run:4 tmp:4 usr:4 var:4", "",
		summary([]byte("127.0.0.1 localhost\n::1 localhost\n10.0.0.1 one\nfd00::1 one\n10.0.0.2 two\nfd00::2 two\n")),
		"no such file or directory", "", "1", "0 ", "", `10 '\x00'*10`, "0 mode 41777 size 0 links 0 owner 0 0",
	}
	for i, line := range got {
		if _, answer, found := strings.Cut(line, " "); found && (strings.HasPrefix(want[i], "..:") || i == 4) {
			got[i] = answer
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestOutputReachesTheHost(t *testing.T) {
	host := newDiskHost(choice.Zero{})
	s := &script{call: simulated(host), names: map[string]int{}}
	for _, line := range []string{`write 1 "out\n"`, `write 2 "err\n"`, `write 0 "in\n"`, "copy = dup 1", `write copy "copy\n"`, "read 0 10"} {
		s.run(line)
	}
	const missing = 499
	for range 2 {
		if _, errno := s.call(missing, [6]uintptr{}); errno != syscall.ENOSYS {
			t.Errorf("a call that does not exist: %v", errno)
		}
	}
	want := "1:out\n2:err\n1:copy\n2:linux: system call 499 is not supported\n"
	if diff := cmp.Diff(want, host.output.String()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// What a program has written is there after it has ended, also through memory that it did not sync.
func TestFilesOutliveTheProgram(t *testing.T) {
	host := newDiskHost(choice.Zero{})
	k := linux.New(host, 1)
	s := &script{names: map[string]int{}, call: func(number uintptr, args [6]uintptr) (uintptr, syscall.Errno) {
		return k.Call(&linux.Call{Number: number, Args: args})
	}}
	s.run("f = openat AT f O_RDWR|O_CREAT 0644")
	s.run("ftruncate f 10")
	s.run("m = mmap 4096 PROT_READ|PROT_WRITE MAP_SHARED f 0")
	s.run(`store m 2 "stored"`)
	s.run("flock f LOCK_EX")
	k.Close()
	k = linux.New(host, 1)
	s.run("f = openat AT f O_RDWR 0")
	if got, want := s.run("read f 100"), `10 \x00\x00stored\x00\x00`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := s.run("flock f LOCK_EX|LOCK_NB"); got != "0" {
		t.Errorf("the lock of the program that has ended: %s", got)
	}
}

// expect runs calls, each followed by " -> " and its answer unless that is empty.
func expect(t *testing.T, k *linux.Kernel, lines ...string) {
	t.Helper()
	s := &script{names: map[string]int{}, call: func(number uintptr, args [6]uintptr) (uintptr, syscall.Errno) {
		return k.Call(&linux.Call{Number: number, Args: args})
	}}
	for _, line := range lines {
		call, want, _ := strings.Cut(line, " -> ")
		if got := s.run(call); got != want {
			t.Errorf("%s: got %q, want %q", call, got, want)
		}
	}
}

func TestAProcessOfItsOwnGetsTheLowestDescriptors(t *testing.T) {
	k := linux.New(newDiskHost(choice.Zero{}), 1)
	k.NumberFromThree()
	expect(t, k, "dup 1 -> 3", "dup3 1 7 0 -> 7", "fcntl 1 F_DUPFD 7 -> 8", "dup 1 -> 4", "close 3 -> 0", "close 0 -> 0",
		"fcntl 1 F_DUPFD 1 -> 3", "dup 1 -> 0", "close_range 4 7 0 -> 0", "dup 1 -> 4", "fcntl 8 F_GETFD 0 -> 0",
		"fcntl 7 F_GETFD 0 -> bad file descriptor", "dup3 1 0x100000 0 -> bad file descriptor",
		"d = openat AT /dev/fd O_RDONLY 0", "getdents d 1000 -> 216 ..:4 .:4 0:10 1:10 2:10 3:10 4:10 5:10 8:10")
}

func TestProcDescribesTheProcess(t *testing.T) {
	host := newDiskHost(choice.Zero{})
	k := linux.New(host, 1)
	k.SetArguments([]string{"./cmd/server", "-v"})
	expect(t, k, "readlinkat AT /proc/self/exe 99 -> 21 /usr/local/bin/server", "faccessat AT /proc/101/exe 1 -> 0",
		"f = openat AT /proc/self/cmdline O_RDONLY 0", `read f 99 -> 16 ./cmd/server\x00-v\x00`, "pread f 3 2 -> 3 cmd",
		"openat AT /proc/self/cmdline O_WRONLY 0 -> permission denied",
		"mkdirat AT /proc/new 0755 -> no such file or directory", "unlinkat AT /proc/stat 0 -> operation not permitted",
		"e = openat AT /dev/stderr O_WRONLY|O_CREAT|O_TRUNC 0644", `write e "log" -> 3`, "close e -> 0", `write 2 "s" -> 1`,
		"f = openat AT /etc/hostname O_RDONLY 0", `read f 99 -> 4 one\n`,
		"f = openat AT /etc/hostname O_WRONLY|O_APPEND 0", `write f "x" -> 1`)
	if got := host.output.String(); got != "2:log2:s" {
		t.Errorf("the output is %q", got)
	}
	expect(t, linux.New(host, 1), "f = openat AT /etc/hostname O_RDONLY 0", `read f 99 -> 5 one\nx`,
		"readlinkat AT /proc/self/exe 99 -> 18 /usr/local/bin/one")
}

func TestStandardDescriptorsArePipes(t *testing.T) {
	m := newWorld(1).machines[1]
	m.kernel.SetInput("in")
	for number, want := range []uint32{syscall.EPOLLIN | syscall.EPOLLHUP, syscall.EPOLLOUT} {
		epoll, _ := m.call(syscall.SYS_EPOLL_CREATE1, 0)
		event := make([]byte, 16)
		event[0] = syscall.EPOLLIN | syscall.EPOLLOUT
		if _, errno := m.call(syscall.SYS_EPOLL_CTL, epoll, syscall.EPOLL_CTL_ADD, number, event); errno != 0 {
			t.Fatalf("epoll_ctl of %d: %v", number, errno)
		}
		n, _ := m.call(syscall.SYS_EPOLL_PWAIT, epoll, event, 1, 0)
		if got := binary.NativeEndian.Uint32(event); n != 1 || got != want {
			t.Errorf("descriptor %d has %d events %#x, want %#x", number, n, got, want)
		}
	}
	expect(t, m.kernel, "read 1 9 -> bad file descriptor", "ioctlint 0 FIONREAD 0 -> 0 at 2",
		"f = openat AT /dev/stdin O_RDONLY|O_NONBLOCK 0", "read f 9 -> 2 in", "fcntl 0 F_GETFL 0 -> 0")
}
