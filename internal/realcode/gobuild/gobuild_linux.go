package gobuild

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"seedbed.example/internal/base/cachedir"
	"seedbed.example/internal/base/console"
	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/realcode/overlay"
)

// A Builder runs the go command.
type Builder struct {
	Toolchain *overlay.Toolchain
	Dir       string
	Env       []string // besides that of the toolchain
}

// A Target is what a binary is built from.
type Target struct {
	Name     string   // the end of the name of its file
	About    string   // what lines of progress call it
	Test     bool     // it is the test of the package
	Packages []string // one, or its files
	Flags    []string
}

// With returns the builder with further variables.
func (b Builder) With(env ...string) Builder {
	b.Env = slices.Concat(b.Env, env)
	return b
}

// keptBytes is how large the cache of binaries may stay. Linking one again takes seconds.
const keptBytes = 1 << 30

// Build brings the binary of a target in the cache up to date, and opens it. Other processes may do the same at the
// same time, and the open file stays what it is even if they replace it.
func (b Builder) Build(ctx context.Context, t Target) (*os.File, error) {
	path := b.Path(t)
	unlock, err := cachedir.LockBinary(ctx, path)
	if err != nil {
		return nil, err
	}
	defer unlock()
	if err := b.update(ctx, t, path); err != nil {
		return nil, err
	}
	// The go command sets the time of a binary even if it is up to date, so those of running tests count as recent.
	cachedir.LimitBinaries(b.Toolchain.Cache, keptBytes, time.Now().Add(-time.Hour))
	return os.Open(path)
}

// update builds a binary in the cache, whose lock the caller holds.
func (b Builder) update(ctx context.Context, t Target, path string) error {
	// The go command takes a binary for up to date by its first bytes, whatever has become of the rest.
	checksum := cachedir.BinaryChecksum(path)
	if !checksum.Matches() {
		if err := os.RemoveAll(path); err != nil {
			return err
		}
	}
	if err := b.BuildAs(ctx, t, path); err != nil {
		return err
	}
	if err := overlay.CheckBinary(path); err != nil {
		return err
	}
	return checksum.Save()
}

// Path returns where the cache has the binary of a target. It depends on how that is built, but not on the sources: the
// go command knows whether they have changed, and a new binary should replace the old one.
func (b Builder) Path(t Target) string {
	how := crc32.ChecksumIEEE(fmt.Appendln(nil, b.Dir, b.Env, b.Toolchain.Overlay, b.Toolchain.Flags, t.Packages, t.Flags))
	return filepath.Join(b.Toolchain.Cache, cachedir.Binaries, fmt.Sprintf("%08x-%s", how, t.Name))
}

// BuildAs builds a target into a file that no other process uses.
func (b Builder) BuildAs(ctx context.Context, t Target, path string) error {
	verb, args := "build", slices.Concat(t.Flags, []string{"-o", path}, t.Packages)
	if t.Test {
		verb, args = "test", slices.Concat([]string{"-c", "-vet=off"}, args)
	}
	what := fmt.Sprintf("go %s %s in %s", verb, strings.Join(t.Packages, " "), b.Dir)
	var output strings.Builder
	cmd := b.Go().Command(ctx, slices.Concat([]string{verb, "-overlay=" + b.Toolchain.Overlay}, args)...)
	cmd.Stdout, cmd.Stderr = &output, &output

	// A build must not outlive a test that is killed. The signal comes when the thread ends that has started it.
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	err := cmd.Start()
	if err == nil {
		err = overlay.WaitWithProgress(cmd, console.Real(os.Stderr), t.About)
	}
	if err == nil && strings.Contains(output.String(), "[no test files]") { // which leaves an older binary in its place
		err = errors.New("no tests")
	}
	if err != nil {
		return withRemedy(fmt.Errorf("%s: %w\n%s", what, err, strings.TrimSpace(output.String())))
	}
	return nil
}

// Go returns the go command without the changed runtime.
func (b Builder) Go() gocmd.Go { return b.Toolchain.Go().With(b.Env...).In(b.Dir) }

// List runs go list with further flags and patterns.
func (b Builder) List(ctx context.Context, args ...string) ([]gocmd.Package, error) {
	packages, err := b.Go().List(ctx, args...)
	if err != nil {
		return nil, withRemedy(err)
	}
	return packages, nil
}

// notInModule matches what the go command says about a directory that its module does not have.
var notInModule = regexp.MustCompile(`directory not found|outside main module|modules listed in go\.work`)

// withRemedy adds to the complaint of the go command what to do, if that is not obvious.
func withRemedy(err error) error {
	complaint := err.Error()
	if strings.Contains(complaint, "no matching files found") || strings.Contains(complaint, "no embeddable files") {
		return fmt.Errorf("%w\nThe program embeds files that another tool generates, such as a user interface. Look for a build "+
			"tag that leaves them out, or generate them in a checkout and name that in Command.Dir", err)
	}
	if notInModule.MatchString(complaint) {
		return fmt.Errorf("%w\nFor a program of another module, name that module in Command.Dir, "+
			`as in sim.Command{Dir: "..", Package: "./cmd/server"}`, err)
	}
	return err
}
