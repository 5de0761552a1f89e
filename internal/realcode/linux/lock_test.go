//go:build linux && (amd64 || arm64)

package linux_test

import (
	"strings"
	"testing"

	"seedbed.example/sim/choice"
)

// A call that waits for a lock returns after the lock was released, in whatever way.
func TestLocksAreWaitedFor(t *testing.T) {
	for _, c := range []struct{ name, hold, wait, release string }{
		{"flock", "flock a LOCK_EX", "flock b LOCK_SH", "flock a LOCK_UN"},
		{"shared flock", "flock a LOCK_SH", "flock b LOCK_EX", "flock a LOCK_UN"},
		{"a closed file", "flock a LOCK_EX", "flock b LOCK_EX", "close a"},
		{"a weaker lock", "flock a LOCK_EX", "flock b LOCK_SH", "flock a LOCK_SH"},
		{"a range", "lock a F_OFD_SETLK F_WRLCK SEEK_SET 0 10", "lock b F_OFD_SETLKW F_WRLCK SEEK_SET 9 1", "lock a F_OFD_SETLK F_UNLCK SEEK_SET 9 1"},
		{"a weaker lock on a range", "lock a F_OFD_SETLK F_WRLCK SEEK_SET 0 10", "lock b F_OFD_SETLKW F_RDLCK SEEK_SET 9 1", "lock a F_OFD_SETLK F_RDLCK SEEK_SET 0 0"},
		{"the process", "lock a F_SETLK F_WRLCK SEEK_SET 0 10", "lock b F_OFD_SETLKW F_RDLCK SEEK_SET 0 0", "close c"},
		{"a file", "lock a F_OFD_SETLK F_RDLCK SEEK_SET 0 10", "lock b F_SETLKW F_WRLCK SEEK_SET 0 0", "close a"},
	} {
		host := newDiskHost(choice.Zero{})
		host.blocked = make(chan struct{})
		s := &script{call: simulated(host), names: map[string]int{}}
		for _, name := range []string{"a", "b", "c"} {
			s.run(name + " = openat AT f O_RDWR|O_CREAT 0644")
		}
		if answer := s.run(c.hold); !strings.HasPrefix(answer, "0") {
			t.Fatalf("%s: %s", c.name, answer)
		}
		other := &script{call: s.call, names: map[string]int{"b": s.names["b"]}}
		answer := make(chan string)
		go func() { answer <- other.run(c.wait) }()
		<-host.blocked
		s.run(c.release)
		if got := <-answer; !strings.HasPrefix(got, "0") {
			t.Errorf("%s: %s", c.name, got)
		}
	}
}
