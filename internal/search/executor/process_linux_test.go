package executor

import (
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
)

// A worker has one processor, which a goroutine keeps for a while when it enters a system call that blocks.
func TestWorkerProcessReadsItsJobsWithoutBlocking(t *testing.T) {
	worker, err := startWorkerProcess(Process(t.Context(), "echo"))
	if err != nil {
		t.Fatal(err)
	}
	defer worker.close()
	if err := worker.await(); err != nil {
		t.Fatal(err)
	}
	info, err := os.ReadFile(fmt.Sprintf("/proc/%d/fdinfo/3", worker.command.Process.Pid))
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(info), "flags:")
	var flags int
	if _, err := fmt.Sscanf(rest, "%o", &flags); err != nil || flags&syscall.O_NONBLOCK == 0 {
		t.Errorf("the pipe of jobs has the flags %#o (%v), want O_NONBLOCK", flags, err)
	}
}
