//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"net"
	"os"
	"strings"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// More programs of TestMachinesAnswerAsLinuxDoes, for what few programs do.

func closeAll(numbers ...int) {
	for _, n := range numbers {
		unix.Close(n)
	}
}

func socketPair() [2]int { return must(unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM, 0)) }

func linkTo(number int) string { return fmt.Sprint("/proc/self/fd/", number) }

func peers(see see) {
	defer beRoot()()
	peer := func(s int) string {
		c := must(unix.GetsockoptUcred(s, unix.SOL_SOCKET, unix.SO_PEERCRED))
		return fmt.Sprint(c.Uid, "/", c.Gid)
	}
	open := func() int { return must(unix.Socket(unix.AF_UNIX, unix.SOCK_STREAM, 0)) }
	listener, client, address := open(), open(), &unix.SockaddrUnix{Name: "s"}
	defer closeAll(listener, client)
	os.Chmod(".", 0o755)
	unix.Bind(listener, address)
	unix.Listen(listener, 1)
	syscall.Setresgid(5, 6, 0)
	syscall.Setresuid(3, 4, 0)
	see("without the right to write", unix.Connect(client, address))
	syscall.Seteuid(0)
	os.Chmod("s", 0o777)
	syscall.Seteuid(4)
	must(0, unix.Connect(client, address))
	pair := socketPair()
	defer closeAll(pair[:]...)
	unix.SetsockoptInt(pair[1], unix.SOL_SOCKET, unix.SO_PASSCRED, 1)
	unix.Write(pair[0], []byte("x"))
	self := int32(os.Getpid())
	for _, c := range []unix.Ucred{
		{Pid: self, Uid: 4, Gid: 0}, {Pid: self, Uid: 7, Gid: 5}, {Pid: self, Uid: 3, Gid: 7},
		{Pid: 1 << 30, Uid: 3, Gid: 5}, {Pid: self, Uid: 1<<32 - 1, Gid: 5},
	} {
		see("claim", c.Uid, c.Gid, unix.Sendmsg(pair[0], []byte("y"), unix.UnixCredentials(&c), nil, 0))
	}
	syscall.Setresuid(0, 0, 0)
	server, _, _ := unix.Accept(listener)
	defer closeAll(server)
	see("peers", peer(listener), peer(client), peer(server), peer(pair[0]), peer(pair[1]))
	for range 2 {
		control := make([]byte, 100)
		n, size, _, _, _ := unix.Recvmsg(pair[1], make([]byte, 9), control, unix.MSG_DONTWAIT)
		c := must(unix.ParseUnixCredentials(&must(unix.ParseSocketControlMessage(control[:size]))[0]))
		see("sender", n, c.Uid, c.Gid)
	}
}

func privileges(see see) {
	defer beRoot()()
	os.Chmod(".", 0o777)
	os.Mkdir("of root", 0o755)
	os.Mkdir("sticky", 0)
	os.Chmod("sticky", 0o777|os.ModeSticky)
	os.WriteFile("own", nil, 0o644)
	os.Chown("own", 4, 99)
	f := must(unix.Open("f", unix.O_CREAT, 0o644))
	s := must(unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0))
	defer closeAll(f, s)
	for _, user := range []int{4, 0} {
		syscall.Seteuid(user)
		n, err := unix.Open("f", unix.O_NOATIME, 0)
		closeAll(n)
		see("O_NOATIME", err, failure(unix.FcntlInt(uintptr(f), unix.F_SETFL, unix.O_NOATIME)))
		see("set-group-ID", unix.Chmod("own", 0o2755), status("own").Mode)
		see("attribute", unix.Setxattr("sticky", "user.a", nil, 0))
		see("another parent", unix.Rename("of root", "sticky/d"))
	}
	syscall.Seteuid(4)
	see("priority", unix.Setpriority(unix.PRIO_PROCESS, 0, -20))
	for _, option := range []int{unix.SO_RCVBUFFORCE, unix.SO_SNDBUFFORCE, unix.SO_MARK, unix.SO_PRIORITY} {
		see("option", option, unix.SetsockoptInt(s, unix.SOL_SOCKET, option, 6),
			unix.SetsockoptInt(s, unix.SOL_SOCKET, option, 7))
	}
}

func numbers(see see) {
	var old unix.Rlimit
	unix.Getrlimit(unix.RLIMIT_NOFILE, &old)
	defer unix.Setrlimit(unix.RLIMIT_NOFILE, &old)
	pair := socketPair()
	opened := pair[:]
	defer func() { closeAll(opened...) }()
	fill := func() (last int) {
		for n, err := unix.Dup(pair[0]); err == nil; n, err = unix.Dup(pair[0]) {
			opened, last = append(opened, n), n
		}
		return last
	}
	unix.Sendmsg(pair[0], []byte("x"), unix.UnixRights(pair[0], pair[0], pair[0]), nil, 0)
	unix.Setrlimit(unix.RLIMIT_NOFILE, &unix.Rlimit{Cur: 70, Max: old.Max})
	last := fill() - 6
	unix.Setrlimit(unix.RLIMIT_NOFILE, &unix.Rlimit{Cur: 64, Max: old.Max}) // those above it don't count
	closeAll(last-2, last-1)
	duplicate := func(least int) error { return failure(unix.FcntlInt(uintptr(pair[0]), unix.F_DUPFD, least)) }
	see("F_DUPFD", duplicate(last), duplicate(last+1))
	control := make([]byte, 100)
	_, size, flags, _, err := unix.Recvmsg(pair[1], make([]byte, 1), control, 0)
	got := must(unix.ParseUnixRights(&must(unix.ParseSocketControlMessage(control[:size]))[0]))
	see("rights", err, len(got), last-got[len(got)-1], flags)
	see("poll", failure(unix.Poll(make([]unix.PollFd, 65), 0)))
	closeAll(last)
	see("one is free", last-fill())
}

func nilPointers(see see) {
	os.WriteFile("f", []byte("text"), 0o644)
	file, pair := must(unix.Open("f", unix.O_RDWR, 0)), socketPair()
	defer closeAll(file, pair[0], pair[1])
	unix.Write(pair[1], []byte("kept"))
	// A mapping does not move, so its address can be kept as a number.
	memory := must(unix.Mmap(-1, 0, 4096, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_ANON|unix.MAP_PRIVATE))
	defer unix.Munmap(memory)
	(*unix.Iovec)(unsafe.Pointer(&memory[0])).Len = 2
	memory[100], memory[200] = '.', 16
	vector := uintptr(unsafe.Pointer(&memory[0]))
	f, s, here, dot, length := uintptr(file), uintptr(pair[0]), ^uintptr(99), vector+100, vector+200
	for _, c := range [][7]uintptr{
		{unix.SYS_READ, f, 0, 2}, {unix.SYS_WRITE, f, 0, 2}, {unix.SYS_PREAD64, f, 0, 2}, {unix.SYS_READ, f, 0, 0},
		{unix.SYS_READV, f, 0, 1}, {unix.SYS_WRITEV, f, 0, 1}, {unix.SYS_READV, s, vector, 1},
		{unix.SYS_WRITEV, s, vector, 1}, {unix.SYS_RECVFROM, s, 0, 2}, {unix.SYS_SENDTO, s, 0, 2},
		{unix.SYS_FSTAT, f}, {unix.SYS_FSTATFS, f}, {unix.SYS_STATFS, 0, vector + 1000}, {unix.SYS_STATX, here, dot},
		{unix.SYS_OPENAT, here}, {unix.SYS_MKDIRAT, here}, {unix.SYS_RENAMEAT2, here, dot, here}, {unix.SYS_CHDIR},
		{unix.SYS_UTIMENSAT, here}, {unix.SYS_GETCWD, 0, 4096}, {unix.SYS_FCNTL, f, unix.F_GETLK},
		{unix.SYS_IOCTL, f, unix.TIOCINQ}, {unix.SYS_GETRANDOM, 0, 8}, {unix.SYS_NANOSLEEP}, {unix.SYS_UNAME},
		{unix.SYS_SYSINFO}, {unix.SYS_CLOCK_GETTIME}, {unix.SYS_GETRUSAGE}, {unix.SYS_GETRESUID}, {unix.SYS_PIPE2},
		{unix.SYS_GETRLIMIT}, {unix.SYS_SETRLIMIT}, {unix.SYS_SETGROUPS, 2}, {unix.SYS_PRCTL, unix.PR_GET_NAME},
		{unix.SYS_SOCKETPAIR, unix.AF_UNIX, unix.SOCK_STREAM}, {unix.SYS_BIND, s, 0, 16}, {unix.SYS_CONNECT, s, 0, 16},
		{unix.SYS_GETSOCKNAME, s, 0, length}, {unix.SYS_GETPEERNAME, s, vector + 1000}, {unix.SYS_SENDMMSG, s, 0, 1},
		// These allow nil.
		{unix.SYS_CLOCK_GETRES}, {unix.SYS_GETTIMEOFDAY}, {unix.SYS_TIMES}, {unix.SYS_GETCPU}, {unix.SYS_PRLIMIT64},
		{unix.SYS_UTIMENSAT, f}, {unix.SYS_RT_SIGACTION, 10, 0, 0, 8}, {unix.SYS_SENDFILE, s, f, 0, 1},
		{unix.SYS_PSELECT6, 9, 0, 0, 0, vector + 2000},
	} {
		see("call", c[0], uninterrupted(func() error {
			_, _, errno := unix.Syscall6(c[0], c[1], c[2], c[3], c[4], c[5], c[6])
			return errno
		}))
	}
	see("nothing is lost", must(unix.Read(pair[0], make([]byte, 9))), string(must(os.ReadFile("f"))))

	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	defer listener.Close()
	client, server := must(net.Dial("tcp", listener.Addr().String())), must(listener.Accept())
	defer client.Close()
	defer server.Close()
	client.Write([]byte("abc"))
	server.Read(make([]byte, 1))
	must(server.(*net.TCPConn).SyscallConn()).Control(func(s uintptr) {
		n, _, errno := unix.Syscall6(unix.SYS_RECVFROM, s, 0, 9, unix.MSG_TRUNC, 0, 0)
		see("TCP discards without a buffer", n, errno)
	})
}

func specialFiles(see see) {
	var ends [2]int
	unix.Pipe(ends[:])
	pair, epoll, counter := socketPair(), must(unix.EpollCreate1(0)), must(unix.Eventfd(0, 0))
	defer closeAll(ends[0], pair[0], pair[1], epoll, counter)
	name := func(n int) string { return must(os.Readlink(linkTo(n))) }
	for _, n := range []int{ends[0], pair[0], epoll, counter} {
		var s, byPath unix.Stat_t
		var system unix.Statfs_t
		see("stat", unix.Fstat(n, &s), unix.Stat(linkTo(n), &byPath), s.Ino == byPath.Ino, s.Nlink)
		see("name", strings.Replace(name(n), fmt.Sprint("[", s.Ino, "]"), "[inode]", 1))
		see("file system", unix.Fstatfs(n, &system), system.Type)
		see("link", unix.Linkat(unix.AT_FDCWD, linkTo(n), unix.AT_FDCWD, "l", unix.AT_SYMLINK_FOLLOW))
	}
	see("same name", name(ends[0]) == name(ends[1]), name(pair[0]) == name(pair[1]))

	p := make([]byte, 9)
	reader := must(unix.Open(linkTo(ends[1]), unix.O_RDONLY|unix.O_NONBLOCK, 0))
	defer closeAll(reader)
	see("own flags", failure(unix.Read(reader, p)), must(unix.FcntlInt(uintptr(ends[0]), unix.F_GETFL, 0)))
	closeAll(ends[1])
	see("no writer", fmt.Sprint(unix.Read(reader, p)))
	for _, access := range []int{unix.O_WRONLY, unix.O_RDWR} {
		n := must(unix.Open(linkTo(ends[0]), access, 0))
		see("new writer", failure(unix.Read(reader, p)), failure(unix.Write(n, []byte("ab"))))
		list := []unix.PollFd{{Fd: int32(n), Events: unix.POLLIN | unix.POLLOUT}}
		see("ready", must(unix.Poll(list, 0)), list[0].Revents, failure(unix.Read(n, p[:1])))
		closeAll(n)
		see("rest", must(unix.Read(reader, p)), fmt.Sprint(unix.Read(reader, p)))
	}
}

func proc(see see) {
	const path = "/proc/self/status"
	f := must(os.Open(path))
	defer f.Close()
	var system unix.Statfs_t
	see("statfs", unix.Statfs("/proc", &system), system.Type, system.Blocks)
	see("fstatfs", unix.Fstatfs(int(f.Fd()), &system), system.Type)
	os.Symlink("/proc", "l")
	see("device", status(path).Dev == status(".").Dev, status("l").Dev == status(".").Dev)
	see("out of it", os.Link(path, "f"), unix.Rename(path, "f"))
	see("into it", os.Link("l", "/proc/self/l"), unix.Rename("l", "/proc/self/l"))
	see("attributes", os.Chmod(path, 0o444), f.Chmod(0o444), unix.Setxattr("/proc/self/fd", "user.a", nil, 0))
}
