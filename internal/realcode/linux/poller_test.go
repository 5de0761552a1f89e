//go:build linux && (amd64 || arm64)

package linux_test

import (
	"encoding/binary"
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"
)

// TestPoll runs scripts of what package internal/poll does with a descriptor, here the reading end of
// a pipe, and shows what each goroutine gets and when.
//
//	prepare r|w
//	wait r|w           in a goroutine, as read and write do after EAGAIN
//	deadline r|w|rw D  "none", or a duration from now on
//	write, read        make the pipe readable, or not
//	unblock            as Close does at first
//	run D
func TestPoll(t *testing.T) {
	datadriven.RunTest(t, "testdata/poll", func(t *testing.T, d *datadriven.TestData) string {
		w := newWorld(1)
		m := w.machines[1]
		ends := make([]byte, 8)
		m.call(syscall.SYS_PIPE2, ends, syscall.O_NONBLOCK)
		fd, other := int(binary.NativeEndian.Uint32(ends)), int(binary.NativeEndian.Uint32(ends[4:]))
		m.kernel.Poll('o', fd, 0, 0)
		if again := m.kernel.Poll('o', fd, 0, 0); again != int(syscall.EEXIST) {
			t.Errorf("a second watch of the descriptor has the result %d", again)
		}
		var b strings.Builder
		result := func(what string, code int) {
			fmt.Fprintf(&b, "%v %s: %s\n", w.now, what, [...]string{"ok", "closing", "timeout"}[code])
		}
		waits := 0
		for line := range strings.Lines(d.Input) {
			words := strings.Fields(line)
			mode := 0
			if len(words) > 1 {
				for _, c := range words[1] {
					mode += int(c)
				}
			}
			switch words[0] {
			case "prepare":
				result("prepare "+words[1], m.kernel.Poll('p', fd, mode, 0))
			case "wait":
				waits++
				name := fmt.Sprint("wait ", words[1], " (", waits, ")")
				m.start(func() { result(name, m.kernel.Poll('w', fd, mode, 0)) })
				w.run(w.now)
			case "deadline":
				delay, _ := time.ParseDuration(words[2])
				m.kernel.Poll('d', fd, mode, int64(delay))
			case "write":
				m.call(syscall.SYS_WRITE, other, []byte("x"), 1)
			case "read":
				m.call(syscall.SYS_READ, fd, make([]byte, 10), 10)
			case "unblock":
				m.kernel.Poll('u', fd, 0, 0)
			case "run":
				d, _ := time.ParseDuration(words[1])
				w.run(w.now + d)
			}
		}
		w.run(w.now)
		fmt.Fprintf(&b, "%d timers are left\n", w.left())
		return b.String()
	})
}
