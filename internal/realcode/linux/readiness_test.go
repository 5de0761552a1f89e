//go:build linux && (amd64 || arm64)

package linux_test

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"
)

// eventNames are the names of the bits of poll and epoll.
var eventNames = [32]string{0: "in", 2: "out", 3: "err", 4: "hup", 5: "nval", 13: "rdhup", 30: "oneshot", 31: "edge"}

func showEvents(bits uint32) string {
	var names []string
	for i, name := range eventNames {
		if bits>>i&1 != 0 {
			names = append(names, name)
		}
	}
	return "[" + strings.Join(names, " ") + "]"
}

func (s *socketScript) timespec() []byte {
	d, _ := time.ParseDuration(s.next())
	t := binary.NativeEndian.AppendUint64(nil, uint64(d/time.Second))
	return binary.NativeEndian.AppendUint64(t, uint64(d%time.Second))
}

// eventCommand runs these commands, and reports whether it was one of them.
//
//	poll | select TIMEOUT NAME...       select asks only whether they can be read
//	queues NAME                         the bytes to read, and those that are not sent
//	NAME = eventfd COUNT FLAGS | epoll | dup NAME
//	signal NAME COUNT | take NAME       writes or reads an eventfd
//	add | modify | delete EPOLL NAME [EVENT...]
//	events EPOLL MOST [MILLISECONDS]
func (s *socketScript) eventCommand(names []string, command string) (string, bool) {
	open := func(fd int, errno syscall.Errno) (string, bool) {
		return s.opened(scriptSocket{name: names[0], fd: fd}, errno), true
	}
	switch command {
	case "poll":
		return s.poll(s.timespec()), true
	case "select":
		return s.selectReadable(s.timespec()), true
	case "queues":
		fd, in, unsent := s.descriptor(s.next()), new(uint32), new(uint32)
		_, errno := s.kernel.call(syscall.SYS_IOCTL, fd, syscall.TIOCINQ, in)
		_, other := s.kernel.call(syscall.SYS_IOCTL, fd, 0x894b, unsent)
		return sent(int(*in), errno) + ", " + sent(int(*unsent), other), true
	case "eventfd":
		return open(s.kernel.call(syscall.SYS_EVENTFD2, s.number(), s.number()|syscall.O_NONBLOCK))
	case "epoll":
		return open(s.kernel.call(syscall.SYS_EPOLL_CREATE1, 0))
	case "dup":
		return open(s.kernel.call(syscall.SYS_DUP, s.descriptor(s.next())))
	case "signal":
		fd, count := s.descriptor(s.next()), binary.NativeEndian.AppendUint64(nil, uint64(s.number()))
		return sent(s.kernel.call(syscall.SYS_WRITE, fd, count, 8)), true
	case "take":
		p := make([]byte, 8)
		_, errno := s.kernel.call(syscall.SYS_READ, s.descriptor(s.next()), p, 8)
		return sent(int(binary.NativeEndian.Uint64(p)), errno), true
	case "add", "delete", "modify":
		epoll, name := s.descriptor(s.next()), s.next()
		event := &syscall.EpollEvent{Pad: int32(name[0])}
		for len(s.words) > 0 {
			event.Events |= 1 << slices.Index(eventNames[:], s.next())
		}
		operation := slices.Index([]string{"", "add", "delete", "modify"}, command)
		n, errno := s.kernel.call(syscall.SYS_EPOLL_CTL, epoll, operation, s.descriptor(name), unsafe.Pointer(event))
		return s.answer(n, errno), true
	case "events":
		events := make([]syscall.EpollEvent, 10)
		n, errno := s.kernel.call(syscall.SYS_EPOLL_PWAIT, s.descriptor(s.next()), unsafe.Pointer(&events[0]),
			s.number(), s.number(), 0)
		answer := sent(n, errno)
		for _, e := range events[:max(n, 0)] {
			answer += fmt.Sprintf(" %c%s", e.Pad, showEvents(e.Events))
		}
		return answer, true
	}
	return "", false
}

func (s *socketScript) poll(timeout []byte) string {
	var list []byte
	for _, name := range s.words {
		list = binary.NativeEndian.AppendUint32(list, uint32(s.descriptor(name)))
		list = binary.NativeEndian.AppendUint32(list, syscall.EPOLLIN|syscall.EPOLLOUT|syscall.EPOLLRDHUP)
	}
	answer := sent(s.kernel.call(syscall.SYS_PPOLL, list, len(s.words), timeout, 0))
	for i, name := range s.words {
		answer += " " + name + showEvents(uint32(binary.NativeEndian.Uint16(list[8*i+6:])))
	}
	return answer
}

func (s *socketScript) selectReadable(timeout []byte) string {
	set, count := make([]byte, 1<<18), 0
	for _, name := range s.words {
		fd := s.descriptor(name)
		set[fd/8] |= 1 << (fd % 8)
		count = max(count, fd+1)
	}
	answer := sent(s.kernel.call(syscall.SYS_PSELECT6, count, set, 0, 0, timeout, 0))
	for _, name := range s.words {
		if fd := s.descriptor(name); set[fd/8]>>(fd%8)&1 != 0 {
			answer += " " + name
		}
	}
	return answer + ", time is left: " + strconv.FormatBool(slices.Max(timeout) > 0)
}

// Programs that never wait for anything outside their machine don't stop the clock.
func TestTimePassesInsideAMachine(t *testing.T) {
	const listener = "l = socket inet stream\nlisten l 1\n"
	const connection = "a = socket inet stream\nconnect a 127.0.0.1:l\nb = accept l\n"
	for _, c := range []struct{ name, setup, loop string }{
		{"tcp", listener + connection, "write a x*60000\nread b 60000"},
		{"connections", listener, connection},
		{"udp", "a = socket inet dgram\nbind a 127.0.0.1:0", "sendto a 127.0.0.1:a x\nread a 1"},
		{"unix", "a b = pair stream", "write a x\nread b 1"},
		{"pipe", "b a = pipe", "write a x\nread b 1"},
		{"eventfd", "a = eventfd 0 0", "signal a 1\ntake a"},
		{"poll", "a = eventfd 0 0", "poll 0 a"},
		{"epoll", "a = epoll", "events a 1"},
	} {
		w := newWorld(1)
		s := newSocketScript(simulatedSockets{w.machines[1]}, "/")
		s.run(c.setup)
		if s.run(c.loop); w.now > 0 {
			t.Errorf("%s: one exchange took %v", c.name, w.now)
		}
		for i := 0; i < 1100 && w.now == 0; i++ {
			s.run(c.loop)
		}
		if w.now == 0 {
			t.Errorf("%s: no time passes", c.name)
		}
	}
}

// A call that blocks is woken by what another goroutine does later.
func TestWaking(t *testing.T) {
	for _, c := range []struct{ setup, waits, wakes, want string }{
		{"a b = pipe", "poll 1h a", "write b x", "1 a[in]"},
		{"a b = pipe", "select 1h a", "close b", "1 a, time is left: true"},
		{"e = epoll\na = eventfd 0 0\nadd e a in edge", "events e 1 -1", "signal a 1", "1 a[in]"},
		{"e = epoll\na = eventfd 1 0", "events e 1 -1", "add e a in", "1 a[in]"},
		{"e = epoll\nf = epoll\na = eventfd 0 0\nadd e f in\nadd f a in", "events e 1 -1", "signal a 1", "1 f[in]"},
		{"a b = pair stream\nblock a\nwrite b ab", "recvmsg a 4 +waitall", "write b cde", `4 "abcd", flags 0`},
		{"l = socket inet stream\nlisten l 1\na = socket inet stream\nconnect a 127.0.0.1:l\nb = accept l\nblock a\n" +
			"write b ab", "recvmsg a 4 +waitall", "write b cde", `4 "abcd", flags 0`},
		{"l = socket unix stream\nbind l @l\nlisten l 0\na = socket unix stream\nconnect a @l\n" +
			"b = socket unix stream\nblock b", "connect b @l", "c = accept l", "ok"},
	} {
		w := newWorld(1)
		s := newSocketScript(simulatedSockets{w.machines[1]}, "/")
		s.run(c.setup)
		waiting, got := *s, "it blocks"
		waiting.kernel = inTask{simulatedSockets{w.machines[1]}}
		w.machines[1].start(func() { got = waiting.run(c.waits) })
		if w.run(time.Minute); got != "it blocks" {
			t.Errorf("too early: %s", got)
		}
		s.run(c.wakes)
		if w.run(w.now); got != c.waits+": "+c.want+"\n" {
			t.Errorf("after %q: %s, want %s", c.wakes, got, c.want)
		}
	}
}

// inTask makes the calls of a goroutine that the machine has started.
type inTask struct{ simulatedSockets }

func (s inTask) call(number uintptr, args ...any) (int, syscall.Errno) {
	return s.machine.call(number, args...)
}
