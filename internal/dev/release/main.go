// Command release does the work of scripts/release and scripts/rename-module. Its arguments are the root of the
// repository, the name of the script, and the arguments of the script.
//
// It is a module of its own, so that Seedbed's users don't depend on what it imports. Its tests install the command
// from what it builds. Run them with -count=1, since go test does not know what the commands read.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"golang.org/x/mod/modfile"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := execute(ctx, os.Args[1:], os.Stdout)
	stop()
	if err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
}

func execute(ctx context.Context, args []string, out io.Writer) error {
	if len(args) < 2 || args[1] != "release" && args[1] != "rename-module" {
		return errors.New("run scripts/release or scripts/rename-module")
	}
	r := &repository{ctx: ctx, root: args[0], out: out}
	flags := flag.NewFlagSet("scripts/"+args[1], flag.ContinueOnError)
	usage, run := "NEW/PATH", r.rename
	if args[1] == "release" {
		dir := flags.String("out", "", "write the release to `DIRECTORY` (default dist/VERSION in the repository)")
		platforms := flags.String("platforms", allPlatforms, "build archives for `PLATFORMS`; may be empty")
		usage = "[-out DIRECTORY] [-platforms OS/ARCH,...] VERSION"
		run = func(version string) error {
			return r.release(version, *dir, strings.Fields(strings.ReplaceAll(*platforms, ",", " ")))
		}
	}
	usage = "usage: " + flags.Name() + " " + usage
	flags.Usage = func() {
		fmt.Fprintln(flags.Output(), usage)
		flags.PrintDefaults()
	}
	if err := flags.Parse(args[2:]); err != nil {
		return err
	}
	if flags.NArg() != 1 {
		return errors.New(usage)
	}
	text, err := os.ReadFile(filepath.Join(r.root, "go.mod"))
	if err != nil {
		return err
	}
	r.path = modfile.ModulePath(text)
	return run(flags.Arg(0))
}

// A repository is the clone that a script works on.
type repository struct {
	ctx  context.Context
	root string
	path string // of its module
	out  io.Writer
}

func (r *repository) command(name string, args ...string) *exec.Cmd {
	c := exec.CommandContext(r.ctx, name, args...)
	c.Dir = r.root
	return c
}

// git runs git and returns what it prints, without the last newline.
func (r *repository) git(args ...string) (string, error) { return line(r.command("git", args...)) }

func line(c *exec.Cmd) (string, error) {
	text, err := output(c)
	return strings.TrimSuffix(string(text), "\n"), err
}

func output(c *exec.Cmd) ([]byte, error) {
	text, err := c.Output()
	if failed := new(exec.ExitError); errors.As(err, &failed) {
		return nil, fmt.Errorf("%s: %w\n%s", strings.Join(c.Args, " "), err, bytes.TrimSpace(failed.Stderr))
	}
	return text, err
}

// checkClean returns an error unless the files are those of the current commit.
func (r *repository) checkClean() error {
	changes, err := r.git("status", "--porcelain", "--untracked-files=normal")
	if changes != "" {
		return fmt.Errorf("the work tree has changes: commit or remove them first\n%s", changes)
	}
	return err
}

func writeFile(path string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o666)
}
