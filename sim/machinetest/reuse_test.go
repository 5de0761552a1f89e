//go:build linux && (amd64 || arm64)

package machinetest

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"seedbed.example/internal/guest/child"
	"seedbed.example/sim"
)

// inSecondLife returns a world that calls f ten times while a program writes files in the second life of its process.
func inSecondLife(t *testing.T, f func(process int)) func(*sim.World) {
	before := children(t)
	return func(w *sim.World) {
		id := w.Program("a", binary("ticks"))
		w.At(0, func() { w.Crash(id); w.Restart(id) })
		for i := range 10 {
			w.At(time.Duration(i+1)*15*time.Millisecond, func() {
				ids := slices.DeleteFunc(children(t), func(id string) bool { return slices.Contains(before, id) })
				process, err := strconv.Atoi(strings.Join(ids, " "))
				if err != nil || !child.Of(w.Context()).Reused() {
					t.Errorf("the children are %q, want one that is reused", ids)
					return
				}
				f(process)
			})
		}
	}
}

// A debugger, a frozen container or a suspended computer interrupt the call in which a child waits for its turn.
func TestStoppedProcessGoesOn(t *testing.T) {
	var hashes [2]sim.Hash
	for i := range hashes {
		r, err := runBinary(t, inSecondLife(t, func(process int) {
			if i == 0 {
				return
			}
			syscall.Kill(process, syscall.SIGSTOP)
			if _, err := syscall.Wait4(process, nil, syscall.WUNTRACED, nil); err != nil {
				t.Error(os.NewSyscallError("wait4", err))
			}
			syscall.Kill(process, syscall.SIGCONT)
		}))
		if err != nil || len(r.Violations) > 0 {
			t.Fatalf("got %v, %v", r, err)
		}
		hashes[i] = r.Hash
	}
	if hashes[0] != hashes[1] {
		t.Errorf("the hash is %v, but %v if the process is stopped", hashes[0], hashes[1])
	}
}

func TestReusedProcessIsKilled(t *testing.T) {
	_, err := runBinary(t, inSecondLife(t, func(process int) { syscall.Kill(process, syscall.SIGKILL) }))
	contains(t, fmt.Sprint(err), "has ended from outside of the simulation: signal: killed")
}
