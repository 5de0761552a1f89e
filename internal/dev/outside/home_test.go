//go:build linux

package outside

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// reserveHome returns a path that no other run of these tests uses until the reservation is closed. The build cache
// depends on the path, so it is not random: it is the first free one of a sequence that belongs to the checkout.
func reserveHome(checkout string) (path string, reservation io.Closer, err error) {
	first := fmt.Sprintf("seedbed-outside-%08x", crc32.ChecksumIEEE([]byte(checkout)))
	name := first
	for next := 2; ; next++ {
		// The lock is an abstract socket, which leaves no file behind and is released even if the process is killed.
		reservation, err = net.Listen("unix", "@"+name)
		if !errors.Is(err, syscall.EADDRINUSE) {
			return filepath.Join(os.TempDir(), name), reservation, err
		}
		name = fmt.Sprintf("%s-%d", first, next)
	}
}

func TestOnlyConcurrentRunsHaveDifferentHomes(t *testing.T) {
	checkout := t.TempDir()
	reserve := func() (string, io.Closer) {
		path, reservation, err := reserveHome(checkout)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { reservation.Close() })
		return path, reservation
	}

	first, reservation := reserve()
	concurrent, _ := reserve()
	if concurrent == first {
		t.Errorf("two concurrent runs use %s", first)
	}

	reservation.Close()
	later, _ := reserve()
	if later != first {
		t.Errorf("a later run uses %s, want %s", later, first)
	}
}
