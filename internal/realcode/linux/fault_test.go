//go:build linux && (amd64 || arm64)

package linux_test

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// Programs see the faults of the disk as error numbers.
func TestDiskFaultsReachPrograms(t *testing.T) {
	for _, c := range []struct {
		name       string
		conditions storage.Conditions
		want       string // answers that are not 0, by call
	}{
		{"none", storage.Conditions{}, ""},
		{"full", storage.Conditions{Full: true}, `
			openat AT new O_RDWR|O_CREAT 0644: no space left on device
			mkdirat AT dir 0755: no space left on device
			fallocate f 0 0 10000: no space left on device`},
		{"without free blocks", storage.Conditions{Capacity: 2 * 4096}, `
			mkdirat AT dir 0755: no space left on device
			fallocate f 0 0 10000: no space left on device`},
		{"failing reads", storage.Conditions{ReadFailure: choice.Always}, `
			pread f 1 0: input/output error`},
		{"failing syncs", storage.Conditions{SyncFailure: choice.Always}, `
			fsync f: input/output error
			fdatasync f: input/output error
			fsync d: input/output error
			pwrite s "x" 0: input/output error
			msync m 0 4096 MS_SYNC: input/output error`},
		{"unreadable", storage.Conditions{Unreadable: choice.Always}, `
			pread f 1 0: input/output error`},
	} {
		host := newDiskHost(choice.Seed(1))
		s := &script{call: simulated(host), names: map[string]int{}}
		for _, line := range []string{
			"f = openat AT f O_RDWR|O_CREAT 0644", "s = openat AT f O_RDWR|O_DSYNC 0", "d = openat AT . O_RDONLY 0",
			`write f "contents"`, "m = mmap 4096 PROT_READ|PROT_WRITE MAP_SHARED f 0",
			// These two can't write to the file, so Linux does not sync it through them.
			"r = openat AT f O_RDONLY 0", "v = mmap 4096 PROT_READ MAP_SHARED r 0", "p = mmap 4096 PROT_READ MAP_PRIVATE f 0",
		} {
			s.run(line)
		}
		host.disk.SetConditions(c.conditions)
		var got strings.Builder
		for _, line := range []string{
			"openat AT new O_RDWR|O_CREAT 0644", "mkdirat AT dir 0755", `write f "0123456789"`, "fallocate f 0 0 10000",
			"ftruncate f 1000000",
			"fsync f", "fdatasync f", "fsync d", `pwrite s "x" 0`, "msync m 0 4096 MS_SYNC", "pread f 1 0",
			"msync v 0 4096 MS_SYNC", "msync p 0 4096 MS_SYNC",
			"openat AT f O_RDONLY 0", "renameat AT f AT g", "unlinkat AT g 0",
		} {
			if answer := s.run(line); answer[0] < '0' || answer[0] > '9' {
				got.WriteString("\n\t\t\t" + line + ": " + answer)
			}
		}
		if diff := cmp.Diff(c.want, got.String()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.name, diff)
		}
	}
}

func TestEachCallThatWaitsReportsAFailedWritebackOnce(t *testing.T) {
	const failed, succeeded = "input/output error", "0"
	host := newDiskHost(choice.Seed(1))
	s := &script{call: simulated(host), names: map[string]int{}}
	expect := func(line, want string) {
		t.Helper()
		if got := s.run(line); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
	for _, name := range []string{"f", "before", "after", "write"} {
		s.run(name + " = openat AT f O_RDWR|O_CREAT 0644")
	}
	s.run("d = openat AT . O_RDONLY 0")

	host.disk.SetConditions(storage.Conditions{SyncFailure: choice.Always})
	expect("syncrange f 0 0 7", succeeded) // there is nothing to write
	s.run(`write f "contents"`)
	expect("syncrange f 0 0 7", failed)
	host.disk.SetConditions(storage.Conditions{})
	expect("fsync f", succeeded)

	expect("syncrange before 0 0 1", failed)
	expect("fsync before", succeeded)
	expect("syncrange after 0 0 4", failed)
	expect("fsync after", succeeded)
	expect("syncrange write 0 0 2", succeeded)
	expect("fsync write", failed)
	expect("syncfs d", failed)
	expect("syncfs d", succeeded)
}

func TestAFullDiskHasTheSpaceThatWasReserved(t *testing.T) {
	host := newDiskHost(choice.Zero{})
	s := &script{call: simulated(host), names: map[string]int{}}
	s.run("f = openat AT f O_RDWR|O_CREAT 0644")
	s.run("fallocate f KEEP_SIZE 0 8192")
	free := func() string {
		st := new(syscall.Statfs_t)
		s.call(syscall.SYS_FSTATFS, [6]uintptr{uintptr(s.names["f"]), address(s, st)})
		return fmt.Sprint(st.Bavail, "/", st.Blocks, " ", st.Ffree, "/", st.Files)
	}
	host.disk.SetConditions(storage.Conditions{Capacity: 10 * 4096, Inodes: 5})
	got := []string{free()}
	host.disk.SetConditions(storage.Conditions{Capacity: 10 * 4096, Inodes: 5, Full: true})
	got = append(got, free(), s.run("write f x*10"), s.run("write f x*8000"), s.run("ftruncate f 100000"),
		s.run("pwrite f x 50000"))
	want := []string{"7/10 3/5", "0/10 3/5", "10", "8000", "0", "no space left on device"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestDirectoriesAreListedInAnyOrderButAlwaysTheSame(t *testing.T) {
	orders := map[string]bool{}
	for seed := range choice.Seed(50) {
		s := &script{call: simulated(newDiskHost(seed)), names: map[string]int{}}
		for _, name := range []string{"d", "d/A", "d/B", "d/C"} {
			s.run("mkdirat AT " + name + " 0755")
		}
		list := func() (order string) {
			s.run("d = openat AT d O_RDONLY 0")
			for range 5 {
				order += strings.TrimPrefix(s.run("getdents d 24"), "24 ")
			}
			return order
		}
		order := list()
		if orders[order] = true; list() != order {
			t.Errorf("seed %d: a second listing differs from %s", seed, order)
		}
	}
	if len(orders) != 6 {
		t.Errorf("got %v, want all 6 orders", orders)
	}
}

func TestCallsTakeTheTimeOfTheDisk(t *testing.T) {
	host := newDiskHost(choice.Zero{})
	s := &script{call: simulated(host), names: map[string]int{}}
	s.run("f = openat AT f O_RDWR|O_CREAT 0644")
	host.disk.SetConditions(storage.Conditions{
		ReadLatency: storage.Latency{Min: time.Second}, WriteLatency: storage.Latency{Min: time.Minute}, SyncLatency: storage.Latency{Min: time.Hour},
	})
	for line, want := range map[string]time.Duration{
		`write f "x"`: time.Minute, "fsync f": time.Hour, "pread f 1 0": time.Second, "renameat AT f AT g": time.Minute,
		"fstat f": 0, "lseek f 0 SEEK_SET": 0, "openat AT missing O_RDONLY 0": 0,
	} {
		before := host.now
		s.run(line)
		if took := host.now - before; took != want {
			t.Errorf("%s took %v, want %v", line, took, want)
		}
	}
}

// A crash can be planned for each moment at which it matters.
func TestCallsMarkTheirPoints(t *testing.T) {
	host := newDiskHost(choice.Zero{})
	s := &script{call: simulated(host), names: map[string]int{}}
	for _, line := range []string{
		"f = openat AT f O_RDWR|O_CREAT 0644", `write f "x"`, "read f 1", "fsync f", "ftruncate f 0", "renameat AT f AT g", "unlinkat AT g 0",
	} {
		s.run(line)
	}
	want := []string{
		"create", "create done", "write", "write done", "sync", "sync done", "truncate", "truncate done",
		"rename", "rename done", "remove", "remove done",
	}
	if diff := cmp.Diff(want, host.points); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
