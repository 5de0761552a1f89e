//seedbed:allow it runs a real server

package pgserver

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"seedbed.example/internal/base/console"
)

// A home is the temporary directory of a server, with a shell that removes it when the test ends in any way.
type home struct {
	dir      string
	uid, gid int // of the server
	lock     *os.File
	keeper   *exec.Cmd
	alive    *os.File // the keeper cleans up when this is closed
	running  *os.File // and first waits until all processes that have inherited this have ended
}

const homePrefix = "seedbed-postgres-"

// keeperScript leads the process group of the server. SIGQUIT is PostgreSQL's immediate shutdown, which also removes
// its shared memory. The shell outlives rm, which closes its standard error before it has ended.
const keeperScript = `trap '' HUP INT TERM QUIT PIPE; read _; kill -QUIT 0; read _ <&3; rm -rf -- "$0"; exit`

func newHome() (_ *home, err error) {
	h := new(home)
	if h.uid, h.gid, err = serverAccount(); err != nil {
		return nil, err
	}
	parent := tempDir()
	removeAbandonedHomes(parent)
	if h.dir, err = os.MkdirTemp(parent, homePrefix); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			h.remove()
		}
	}()
	if h.dir, err = filepath.Abs(h.dir); err != nil {
		return nil, err
	}
	if h.lock, err = os.Open(h.dir); err != nil {
		return nil, err
	}
	tryLock(h.lock)
	var ends [2]*os.File
	if ends[0], h.alive, err = os.Pipe(); err != nil {
		return nil, err
	}
	defer ends[0].Close()
	if ends[1], h.running, err = os.Pipe(); err != nil {
		return nil, err
	}
	defer ends[1].Close()
	keeper := exec.Command("/bin/sh", "-c", keeperScript, h.dir)
	keeper.Dir, keeper.Env = "/", []string{"PATH=/usr/bin:/bin:" + os.Getenv("PATH")}
	// Whoever reads the output of the test, as the go command does, thereby waits for the cleanup too.
	keeper.Stdin, keeper.Stderr, keeper.ExtraFiles = ends[0], console.Real(os.Stderr), []*os.File{ends[1], h.lock}
	keeper.SysProcAttr = inGroup(0, os.Geteuid(), os.Getegid())
	if err := keeper.Start(); err != nil {
		return nil, err
	}
	h.keeper = keeper
	return h, os.Chmod(h.dir, 0o711)
}

// removeAbandonedHomes removes those whose keeper was killed together with the test.
func removeAbandonedHomes(parent string) {
	entries, _ := os.ReadDir(parent)
	for _, entry := range entries {
		digits, ours := strings.CutPrefix(entry.Name(), homePrefix)
		if !ours || strings.Trim(digits, "0123456789") != "" || !entry.IsDir() {
			continue
		}
		// The mode shows that its process has come as far as to lock it.
		if info, err := entry.Info(); err != nil || !isOwn(info) || info.Mode().Perm() != 0o711 {
			continue
		}
		if dir, err := os.Open(filepath.Join(parent, entry.Name())); err == nil {
			if tryLock(dir) {
				os.RemoveAll(dir.Name())
			}
			dir.Close()
		}
	}
}

func (h *home) path(name string) string { return filepath.Join(h.dir, name) }

// socketDir returns a name of the directory with the socket that is short enough for an address.
func (h *home) socketDir() string {
	if dir := h.path("data"); len(dir) < 90 && !strings.Contains(dir, ",") {
		return dir
	}
	return fmt.Sprintf("/proc/%d/fd/%d/data", os.Getpid(), h.lock.Fd())
}

// command returns a command that ends with the test. It has nothing of the test's environment, which may name a real
// database.
func (h *home) command(ctx context.Context, asServer bool, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Env = h.dir, []string{"TZ=UTC", "LC_ALL=C", "HOME=" + h.dir, "PATH=" + os.Getenv("PATH")}
	if libraries := os.Getenv("LD_LIBRARY_PATH"); libraries != "" {
		cmd.Env = append(cmd.Env, "LD_LIBRARY_PATH="+libraries)
	}
	cmd.ExtraFiles, cmd.WaitDelay = []*os.File{h.running, h.lock}, time.Second
	if cmd.SysProcAttr = inGroup(h.keeper.Process.Pid, os.Geteuid(), os.Getegid()); asServer {
		cmd.SysProcAttr = inGroup(h.keeper.Process.Pid, h.uid, h.gid)
	}
	return cmd
}

// start starts a command. The channel is closed when it has ended.
func (h *home) start(cmd *exec.Cmd) (ended chan struct{}, err error) {
	started, ended := make(chan error), make(chan struct{})
	go func() {
		defer close(ended)
		runtime.LockOSThread() // the process gets a signal when the thread ends that has started it
		defer runtime.UnlockOSThread()
		err := cmd.Start()
		if started <- err; err == nil {
			_ = cmd.Wait() // it sets ProcessState
		}
	}()
	if err = <-started; errors.Is(err, os.ErrPermission) && h.uid != os.Geteuid() {
		err = fmt.Errorf("%w. PostgreSQL does not run as root, so it runs as the user nobody, who must be able to reach "+
			"its installation and the temporary directory %s", err, filepath.Dir(h.dir))
	}
	return ended, err
}

// run runs a command. Its error has the command's output.
func (h *home) run(cmd *exec.Cmd) error {
	var output strings.Builder
	cmd.Stderr = &output
	ended, err := h.start(cmd)
	if err != nil {
		return err
	}
	if <-ended; !cmd.ProcessState.Success() {
		return fmt.Errorf("%s: %v\n%s", filepath.Base(cmd.Path), cmd.ProcessState, strings.TrimSpace(output.String()))
	}
	return nil
}

// remove ends all processes, and removes the directory.
func (h *home) remove() {
	h.alive.Close()
	h.running.Close()
	if h.keeper != nil {
		_ = h.keeper.Wait() // what it has left is removed below
	}
	os.RemoveAll(h.dir)
	h.lock.Close()
}
