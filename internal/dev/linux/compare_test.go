//go:build linux && (amd64 || arm64)

package linux

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/user"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sys/unix"
)

// A see notes what a program sees. Of an error it notes only the number.
type see func(what string, values ...any)

// observe returns what a program sees, a line for each call of see.
func observe(program func(see)) (lines []string) {
	program(func(what string, values ...any) {
		for i, v := range values {
			var errno syscall.Errno
			if err, ok := v.(error); ok && errors.As(err, &errno) {
				values[i] = errno
			}
		}
		lines = append(lines, fmt.Sprint(what, ": ", values))
	})
	return lines
}

// Like the scripts of the kernel's own tests, these programs expect to be root, with their files on ext4.
func TestMachinesAnswerAsLinuxDoes(t *testing.T) {
	for name, program := range map[string]func(see){
		"users": users, "permissions": permissions, "limits": limits, "direct": direct, "copies": copies,
		"process": process, "paths": paths, "descriptors": descriptors, "times": times,
		"peers": peers, "privileges": privileges, "numbers": numbers, "nil": nilPointers, "special": specialFiles,
		"proc": proc, "events": fileEvents, "watches": fileWatches, "mincore": residence,
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			group := os.Getegid()
			if violations := onMachine(t, func() { got = observe(program) }); len(violations) > 0 {
				t.Fatal(violations)
			}
			if os.Getegid() != group {
				t.Fatal("the machine has changed the group of the test")
			}
			t.Chdir(t.TempDir())
			defer syscall.Umask(syscall.Umask(0o022))
			if diff := cmp.Diff(observe(program), got); diff != "" {
				t.Errorf("(-Linux +machine):\n%s", diff)
			}
		})
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// failure returns the error of a call with another result.
func failure[T any](_ T, err error) error { return err }

// uninterrupted repeats a call that a signal has interrupted. The Go runtime sends those at any time.
func uninterrupted(call func() error) error {
	for {
		if err := call(); err != unix.EINTR {
			return err
		}
	}
}

func status(path string) *syscall.Stat_t { return must(os.Lstat(path)).Sys().(*syscall.Stat_t) }

// beRoot returns a function that gives the process the IDs back that it has now.
func beRoot() func() {
	groups := must(syscall.Getgroups())
	return func() {
		must(0, errors.Join(syscall.Setresuid(0, 0, 0), syscall.Setresgid(0, 0, 0), syscall.Setgroups(groups)))
	}
}

func users(see see) {
	defer beRoot()()
	ids := func() string { return fmt.Sprint(fmt.Sprint(unix.Getresuid()), "/", fmt.Sprint(unix.Getresgid())) }
	see("setgroups", syscall.Setgroups([]int{9, 8}), must(os.Getgroups()))
	see("setgid", syscall.Setgid(5), ids())
	see("setregid", syscall.Setregid(-1, 6), ids())
	see("setresuid", syscall.Setresuid(1, 2, 0), ids(), unix.Getuid(), unix.Geteuid())
	see("without privileges", syscall.Setgid(7), syscall.Setgroups(nil), syscall.Setuid(2), syscall.Setreuid(0, -1))
	see("own IDs", syscall.Setgid(5), syscall.Setuid(1), ids())
}

func permissions(see see) {
	defer beRoot()()
	for name, mode := range map[string]os.FileMode{
		"closed": 0o700, "open": 0o777, "sticky": 0o777 | os.ModeSticky, "shared": 0o777 | os.ModeSetgid,
	} {
		os.Mkdir(name, 0)
		os.WriteFile(name+"/f", nil, 0o640)
		os.Chown(name+"/f", 0, 8)
		os.Chown(name, 0, 9)
		os.Chmod(name, mode)
	}
	syscall.Setgroups([]int{8})
	syscall.Setresgid(5, 5, 0)
	syscall.Setresuid(0, 4, 0)
	for _, name := range []string{".", "closed", "open", "sticky", "shared"} {
		old, created := name+"/f", name+"/new"
		see(name+": open", failure(os.ReadFile(old)), os.WriteFile(old, nil, 0), failure(os.ReadDir(name)))
		see(name+": access", unix.Access(old, unix.W_OK), unix.Faccessat2(unix.AT_FDCWD, old, unix.W_OK, unix.AT_EACCESS))
		see(name+": change", os.Chmod(old, 0), os.Chown(old, 4, -1), os.Truncate(old, 0), syscall.Utimes(old,
			make([]syscall.Timeval, 2)), unix.Setxattr(old, "user.a", nil, 0))
		if err := os.Mkdir(created, 0o700); err != nil {
			see(name+": create", err)
		} else {
			s := status(created)
			see(name+": create", s.Uid, s.Gid, s.Mode, os.Chown(created, -1, 8), os.Chown(created, -1, 7))
		}
		see(name+": names", syscall.Rename(old, old+"2"), syscall.Unlink(old), syscall.Unlink(old+"2"))
	}
	see("chdir", os.Chdir("closed"))
}

func limits(see see) {
	lower := func(resource int, to uint64) func() {
		var old, now unix.Rlimit
		unix.Getrlimit(resource, &old)
		see("above the hard limit", unix.Setrlimit(resource, &unix.Rlimit{Cur: 2, Max: 1}))
		see("set", unix.Setrlimit(resource, &unix.Rlimit{Cur: to, Max: old.Max}), unix.Getrlimit(resource, &now), now.Cur)
		return func() { unix.Setrlimit(resource, &old) }
	}
	f := must(os.Create("f"))
	defer f.Close()
	restore := lower(unix.RLIMIT_FSIZE, 10)
	n, err := f.Write(make([]byte, 20))
	see("too large", n, err, f.Truncate(11), f.Truncate(5))
	restore()

	defer lower(unix.RLIMIT_NOFILE, 64)()
	var last *os.File
	for err = nil; err == nil; {
		if f, err = os.Open("f"); err == nil {
			last = f
			defer f.Close()
		}
	}
	see("too many", err, failure(net.Listen("tcp", "127.0.0.1:0")))
	last.Close()
	see("one is free", unix.Pipe(make([]int, 2)), failure(os.ReadFile("f")))
}

func direct(see see) {
	f := must(os.OpenFile("f", os.O_RDWR|os.O_CREATE|syscall.O_DIRECT, 0o644))
	defer f.Close()
	page := must(unix.Mmap(-1, 0, 4096, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_ANON|unix.MAP_PRIVATE))
	defer unix.Munmap(page)
	see("aligned", failure(f.WriteAt(page, 0)), failure(f.ReadAt(page, 0)))
	see("not aligned", failure(f.WriteAt(page[:100], 0)), failure(f.WriteAt(page, 7)), failure(f.ReadAt(page[:100], 3)))
	odd := page[1:513]
	see("odd memory beyond the end", failure(f.ReadAt(odd, 4096)))
	for _, pieces := range [][][]byte{{page[:512], page[1024:1536]}, {page[:512], odd}, {page[:1], page[512:1023]}} {
		see("pieces", failure(unix.Pwritev(int(f.Fd()), pieces, 0)), failure(unix.Preadv(int(f.Fd()), pieces, 0)))
	}
}

// Real kernels differ here: Linux 6.18 may accept such memory. A machine refuses it, as open(2) allows.
func TestDirectIORefusesMemoryThatIsNotAligned(t *testing.T) {
	var got []string
	violations := onMachine(t, func() {
		got = observe(func(see see) {
			f := must(os.OpenFile("f", os.O_RDWR|os.O_CREATE|syscall.O_DIRECT, 0o644))
			page := must(unix.Mmap(-1, 0, 4096, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_ANON|unix.MAP_PRIVATE))
			must(f.WriteAt(page, 0))
			see("odd memory", failure(f.WriteAt(page[1:513], 0)), failure(f.ReadAt(page[1:513], 0)))
		})
	})
	if diff := cmp.Diff([]string{"odd memory: [invalid argument invalid argument]"}, got); diff != "" || len(violations) > 0 {
		t.Errorf("%v (-want +got):\n%s", violations, diff)
	}
}

func copies(see see) {
	data := bytes.Repeat([]byte("0123456789"), 1e6)
	os.WriteFile("a", data, 0o644)
	n, err := io.Copy(must(os.Create("b")), must(os.Open("a")))
	see("to a file", n, err, bytes.Equal(must(os.ReadFile("b")), data))
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	defer listener.Close()
	go func() {
		c := must(listener.Accept())
		defer c.Close()
		io.Copy(c, must(os.Open("a")))
	}()
	c := must(net.Dial("tcp", listener.Addr().String()))
	defer c.Close()
	see("to a socket", bytes.Equal(must(io.ReadAll(c)), data))
}

func process(see see) {
	see("umask", unix.Umask(0o077), os.WriteFile("f", nil, 0o666), status("f").Mode, syscall.Umask(0o022))
	var usage unix.Rusage
	see("usage", unix.Getrusage(unix.RUSAGE_SELF, &usage), usage.Maxrss > 0, unix.Getrusage(9, &usage))
	see("times", failure(unix.Times(new(unix.Tms))), unix.ClockGetres(unix.CLOCK_MONOTONIC, new(unix.Timespec)))
	see("priority", failure(unix.Getpriority(unix.PRIO_PROCESS, 0)), failure(unix.Getpriority(9, 0)))
	see("sleep", uninterrupted(func() error {
		return unix.ClockNanosleep(unix.CLOCK_REALTIME, unix.TIMER_ABSTIME, &unix.Timespec{Sec: 1}, nil)
	}))
	see("children", failure(unix.Wait4(-1, nil, unix.WNOHANG, nil)))
	see("prctl", unix.Prctl(9999, 0, 0, 0, 0), unix.Prctl(unix.PR_SET_DUMPABLE, 5, 0, 0, 0))
	see("user", must(user.Current()).HomeDir, must(user.Lookup("nobody")).Uid)
	see("executable", filepath.IsAbs(must(os.Executable())), failure(os.Stat(must(os.Executable()))))
	fields := func(path string) []string { return strings.Fields(string(must(os.ReadFile(path)))) }
	for _, path := range []string{"self/stat", "self/statm", "self/limits", "uptime", "loadavg"} {
		see(path, len(fields("/proc/"+path)))
	}
	see("own ID", fields("/proc/self/stat")[0] == fmt.Sprint(os.Getpid()))
	see("name", fields("/proc/sys/kernel/hostname")[0] == must(os.Hostname()))
}

func paths(see see) {
	for _, path := range strings.Fields("/dev/null /dev/zero /dev/full /dev/urandom /dev/stdout /dev/fd /tmp /var/tmp " +
		"/var/lib /var/run /run /home /proc /proc/self /proc/self/exe /proc/self/stat") {
		see(path, status(path).Mode&syscall.S_IFMT, status(path).Rdev)
	}
	os.MkdirAll("d/e", 0o755)
	see("links of a directory", status("d").Nlink, status("d/e").Nlink)
}

func descriptors(see see) {
	f, g := must(os.Create("f")), must(os.Create("g"))
	defer f.Close()
	defer g.Close()
	link := fmt.Sprint("/proc/self/fd/", g.Fd())
	target := func() string { return filepath.Base(must(os.Readlink(link))) }
	f.WriteString("text")
	see("dup2", target(), unix.Dup2(int(f.Fd()), int(g.Fd())), target())
	os.Remove("f")
	see("removed", target(), string(must(os.ReadFile(link))))
	unnamed := must(os.OpenFile(".", os.O_RDWR|unix.O_TMPFILE, 0o600))
	defer unnamed.Close()
	link = fmt.Sprint("/proc/self/fd/", unnamed.Fd())
	see("named", unix.Linkat(unix.AT_FDCWD, link, unix.AT_FDCWD, "h", unix.AT_SYMLINK_FOLLOW), status("h").Mode)
	var ends [2]int
	unix.Pipe(ends[:])
	defer unix.Close(ends[0])
	defer unix.Close(ends[1])
	unix.Write(ends[1], []byte("abc"))
	see("pipe", must(unix.IoctlGetInt(ends[0], unix.TIOCINQ)), must(unix.FcntlInt(uintptr(ends[0]), unix.F_GETPIPE_SZ, 0)),
		must(unix.FcntlInt(uintptr(ends[0]), unix.F_GETFD, 0)))
}

func times(see see) {
	f := must(os.Create("f"))
	defer f.Close()
	modified := func() time.Time { return must(f.Stat()).ModTime().UTC() }
	see("utimes", syscall.Utimes("f", []syscall.Timeval{{Sec: 1}, {Sec: 2, Usec: 3}}), modified())
	see("futimes", syscall.Futimes(int(f.Fd()), []syscall.Timeval{{Sec: 4}, {Sec: 5}}), modified())
	see("utime", unix.Utime("f", &unix.Utimbuf{Modtime: 6}), modified())
	see("invalid", syscall.Utimes("f", []syscall.Timeval{{Usec: 1e6}, {}}))
}
