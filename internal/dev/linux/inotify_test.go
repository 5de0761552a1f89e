//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// pendingEvents returns the events of an instance of inotify that does not block. Cookies are numbered from 1.
func pendingEvents(fd int) (events []string) {
	cookies := []uint32{0}
	buffer := make([]byte, 1<<20)
	n, _ := unix.Read(fd, buffer)
	for rest := buffer[:max(n, 0)]; len(rest) > 0; {
		e := (*unix.InotifyEvent)(unsafe.Pointer(&rest[0]))
		if !slices.Contains(cookies, e.Cookie) {
			cookies = append(cookies, e.Cookie)
		}
		end := unix.SizeofInotifyEvent + e.Len
		name := strings.TrimRight(string(rest[unix.SizeofInotifyEvent:end]), "\x00")
		events = append(events, fmt.Sprintf("(%d %#x %d %q %d)", e.Wd, e.Mask, slices.Index(cookies, e.Cookie), name, e.Len))
		rest = rest[end:]
	}
	return events
}

func fileEvents(see see) {
	fd := must(unix.InotifyInit1(unix.IN_NONBLOCK))
	defer unix.Close(fd)
	watch := func(path string) { must(unix.InotifyAddWatch(fd, path, unix.IN_ALL_EVENTS)) }
	after := func(what string, err error) { see(what, err, pendingEvents(fd)) }
	os.Mkdir("d", 0o755)
	os.Mkdir("e", 0o755)
	watch("d")
	watch("e")
	after("create", os.WriteFile("d/f", []byte("x"), 0o644))
	watch("d/f")
	after("read", failure(os.ReadFile("d/f")))
	after("append", func() error {
		f := must(os.OpenFile("d/f", os.O_WRONLY|os.O_APPEND, 0))
		f.WriteString("y")
		f.WriteString("z")
		return f.Close()
	}())
	after("truncate", os.Truncate("d/f", 1))
	after("chmod", os.Chmod("d/f", 0o600))
	after("times", syscall.Utimes("d/f", make([]syscall.Timeval, 2)))
	after("mtime", unix.UtimesNano("d/f", []unix.Timespec{{Nsec: unix.UTIME_OMIT}, {Sec: 1}}))
	after("link", os.Link("d/f", "e/sixteen-letters!"))
	after("unlink one", syscall.Unlink("e/sixteen-letters!"))
	after("rename", syscall.Rename("d/f", "e/g"))
	after("symlink", os.Symlink("g", "e/l"))
	after("exchange", unix.Renameat2(unix.AT_FDCWD, "e/g", unix.AT_FDCWD, "e/l", unix.RENAME_EXCHANGE))
	os.WriteFile("new", nil, 0o644)
	after("replace", syscall.Rename("new", "e/l"))
	watch("e/l")
	open := must(os.Open("e/l"))
	after("unlink an open file", syscall.Unlink("e/l"))
	see("close it", open.Close(), slices.Sorted(slices.Values(pendingEvents(fd))))
	after("mkdir", os.Mkdir("d/sub", 0o755))
	watch("d/sub")
	after("list", failure(os.ReadDir("d")))
	after("move a directory", syscall.Rename("d/sub", "d/moved"))
	after("rmdir", syscall.Rmdir("d/moved"))
	after("remove a watch", failure(unix.InotifyRmWatch(fd, 1)))
	after("without it", os.Mkdir("d/unseen", 0o755))
}

func fileWatches(see see) {
	see("flags", failure(unix.InotifyInit1(1)))
	fd := must(unix.InotifyInit1(unix.IN_NONBLOCK | unix.IN_CLOEXEC))
	defer unix.Close(fd)
	add := func(path string, mask uint32) string { return fmt.Sprint(unix.InotifyAddWatch(fd, path, mask)) }
	os.WriteFile("f", nil, 0o644)
	os.Symlink("f", "l")
	see("descriptor", must(unix.FcntlInt(uintptr(fd), unix.F_GETFL, 0)), failure(unix.Write(fd, []byte("x"))))
	see("refused", add("none", unix.IN_OPEN), add("f", 0), add("f", unix.IN_OPEN|unix.IN_ONLYDIR),
		failure(unix.InotifyAddWatch(1, "f", unix.IN_OPEN)), failure(unix.InotifyRmWatch(fd, 9)))
	see("numbers", add("f", unix.IN_OPEN), add("l", unix.IN_ATTRIB), add("l", unix.IN_OPEN|unix.IN_DONT_FOLLOW),
		add("f", unix.IN_OPEN|unix.IN_MASK_CREATE), add("f", unix.IN_MODIFY|unix.IN_MASK_ADD))

	epoll := must(unix.EpollCreate1(0))
	defer unix.Close(epoll)
	unix.EpollCtl(epoll, unix.EPOLL_CTL_ADD, fd, &unix.EpollEvent{Events: unix.EPOLLIN | unix.EPOLLOUT})
	ready := func() uint32 {
		events := make([]unix.EpollEvent, 1)
		unix.EpollWait(epoll, events, 0)
		return events[0].Events
	}
	see("empty", ready(), failure(unix.Read(fd, make([]byte, 64))))
	os.Chmod("f", 0o600)
	os.WriteFile("f", []byte("x"), 0)
	see("ready", ready(), must(unix.IoctlGetInt(fd, unix.TIOCINQ)), failure(unix.Read(fd, make([]byte, 15))), pendingEvents(fd))

	add("f", unix.IN_ATTRIB|unix.IN_ONESHOT)
	see("once", os.Chmod("f", 0o644), os.Chmod("f", 0o600), pendingEvents(fd))

	add("f", unix.IN_OPEN|unix.IN_CLOSE)
	for range 8200 {
		unix.Close(must(unix.Open("f", unix.O_RDONLY, 0)))
	}
	events := pendingEvents(fd)
	see("overflow", len(events), events[len(events)-1])

	// This is how fsnotify waits.
	file := os.NewFile(uintptr(must(unix.Dup(fd))), "")
	defer file.Close()
	add(".", unix.IN_CREATE)
	go os.Mkdir("later", 0o755)
	see("wait", must(file.Read(make([]byte, 4096))))
}

func residence(see see) {
	mincore := func(p []byte, offset, length int) (vector [4]byte, errno syscall.Errno) {
		start := uintptr(unsafe.Pointer(&p[0])) + uintptr(offset)
		_, _, errno = unix.Syscall(unix.SYS_MINCORE, start, uintptr(length), uintptr(unsafe.Pointer(&vector)))
		return vector, errno
	}
	const page = 4096
	os.WriteFile("f", make([]byte, 3*page), 0o644)
	f := must(os.Open("f"))
	defer f.Close()
	mapped := must(unix.Mmap(int(f.Fd()), 0, 3*page, unix.PROT_READ, unix.MAP_SHARED))
	see("file", fmt.Sprint(mincore(mapped, 0, 2*page+1)), fmt.Sprint(mincore(mapped, page, 0)))
	see("not aligned", fmt.Sprint(mincore(mapped, 1, page)))
	unix.Munmap(mapped)
	see("not mapped", fmt.Sprint(mincore(mapped, 0, page)))
}
