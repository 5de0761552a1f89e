//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"time"

	"seedbed.example/internal/base/console"
)

// debuggerDone is closed when the debugger has ended.
var debuggerDone chan struct{}

// attachDebugger starts Delve on a process that has not run its program yet, and returns when it is attached. Delve
// uses the terminal. Without one, it waits on the loopback address for a client, such as an editor.
func (p *process) attachDebugger(name string) error {
	path, err := exec.LookPath("dlv")
	if err != nil {
		return errors.New("debugging a program needs Delve in $PATH: go install github.com/go-delve/delve/cmd/dlv@latest")
	}
	// Many distributions let a process be traced only by its ancestors, or by the descendants of one that it names.
	const setTracer = 0x59616d61
	p.real(syscall.SYS_PRCTL, setTracer, uintptr(os.Getpid()))
	cmd := exec.Command(path, "attach", fmt.Sprint(p.os.Pid))
	cmd.Stdout, cmd.Stderr = console.Real(os.Stderr), console.Real(os.Stderr)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if terminal, err := os.OpenFile("/dev/tty", os.O_RDWR, 0); err == nil {
		defer terminal.Close()
		cmd.Stdin, cmd.Stdout, cmd.Stderr = terminal, terminal, terminal
	} else {
		cmd.Args = append(cmd.Args, "--headless", "--listen=127.0.0.1:0")
	}
	fmt.Fprintf(cmd.Stderr, "seedbed: %s has not initialized its packages yet. Set breakpoints, and continue.\n", name)
	started := make(chan error)
	forks() <- func() { started <- cmd.Start() }
	if err := <-started; err != nil {
		return err
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		err = cmd.Wait()
	}()
	for tick := time.Tick(20 * time.Millisecond); !p.traced(); { // Linux has no event for that
		select {
		case <-done:
			return fmt.Errorf("dlv has ended before it was attached: %v", err)
		case <-tick:
		}
	}
	debuggerDone = done
	return nil
}

// traced reports whether a debugger has stopped the process.
func (p *process) traced() bool {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.os.Pid))
	return bytes.Contains(status, []byte("(tracing stop)"))
}

// awaitDebugger waits until the user has left the debugger, which has the terminal.
func awaitDebugger() { <-debuggerDone }
