// Package container runs the command simtest in Docker or Podman, since machines need Linux.
//
// The container shares the user's source and module cache, at the same paths where that is possible. Its build cache is
// in a volume, which is faster than a shared directory where the engine runs in a virtual machine.
package container

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/base/variables"
)

// volumePlace is where the volume is mounted. A new volume gets the permissions of the directory that it hides, and
// every user can write to this one.
const volumePlace = "/var/tmp"

// script returns the shell script that builds simtest in the container, and runs it with the script's arguments.
//
// An engine passes signals to one process at best, and none if its client is killed. So the script waits for the end
// of its standard input, and then interrupts its whole process group, as Ctrl-C in a terminal does.
func script(buildFlags []string) string {
	build := "go build -o /tmp/seedbed-command/simtest"
	for _, flag := range buildFlags {
		build += " " + prose.Quote(flag)
	}
	return `exec 3<&0 </dev/null
(trap '' INT; read -r _ <&3; kill -INT -$$ && sleep 10 && kill -KILL -$$) >/dev/null 2>&1 &
exec 3<&-
command -v go >/dev/null || { echo "simtest: the image needs the go command in its PATH" >&2; exit 2; }
[ -d "$HOME" ] || echo "simtest: the build cache of the container is empty, so this takes a few minutes" >&2
mkdir -p "$HOME" && ` + build + " " + module.Path + `/cmd/simtest || exit 2
exec /tmp/seedbed-command/simtest "$@"`
}

// Run runs the tests of the current directory with some arguments of go test. The error is an [exec.ExitError] if the
// container fails, and that of the context if it is interrupted.
func Run(ctx context.Context, o *Options, args []string) error {
	err := run(ctx, o, args)
	return cmp.Or(ctx.Err(), err)
}

func run(ctx context.Context, o *Options, args []string) (err error) {
	if os.Getenv("SEEDBED_DEBUG") != "" {
		return errors.New("SEEDBED_DEBUG needs Delve and a terminal, which -container lacks: use a shell in Linux")
	}
	p, err := readProject(ctx, args)
	if err != nil {
		return err
	}
	e, err := findEngine(ctx, o.engine)
	if err != nil {
		return err
	}
	if err := p.addCheckouts(ctx, o.dirs, args); err != nil {
		return err
	}
	imported := p.download(ctx, args)
	image := o.image
	if image == "" {
		if image, err = e.image(ctx, p.goVersion, e.servers(imported)); err != nil {
			return err
		}
	}

	ctx, interrupt := context.WithCancel(ctx)
	defer interrupt()
	fetcher, err := p.startFetcher(ctx, interrupt)
	if err != nil {
		return err
	}
	defer func() { err = cmp.Or(fetcher.stop(), err) }()

	args = p.arguments(args)
	env := p.variables(os.Environ(), o.variables)
	env[variables.HostDir] = requestsMount + "/" + requestsName
	host, err := json.Marshal(Host{Chdir: chdirTo(p.dir), Flags: o.flags()})
	if err != nil {
		return err
	}
	env[hostVariable] = string(host)
	if shell.Current() == shell.PowerShell {
		env[shell.PowerShellVariable] = "1"
	}
	cmd := e.runCommand(ctx, p.mounts.add(p.dir), env)

	copies, err := os.MkdirTemp("", "seedbed-container-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(copies)
	volumes, err := p.volumes(copies)
	if err != nil {
		return err
	}
	volumes = append(volumes, "--volume", fetcher.dir+":"+requestsMount)
	inside := []string{"--entrypoint", "/bin/sh", image, "-c", script(goflags.Select(args, "mod", "modfile")), "simtest"}
	cmd.Args = slices.Concat(cmd.Args, volumes, inside, args)
	return attach(cmd, p.mounts)
}

// runCommand returns the beginning of the command that runs the container in a directory.
func (e *engine) runCommand(ctx context.Context, dir string, env map[string]string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, e.command, "run", "--rm", "--interactive", "--init",
		"--user", fmt.Sprintf("%d:%d", e.uid, e.gid),
		"--security-opt", "label=disable", // or SELinux would need other labels on the user's files
		"--volume", fmt.Sprintf("seedbed-cache-%d:%s", e.uid, volumePlace),
		"--env", "HOME="+volumePlace+"/seedbed-home", "--env", "PWD="+dir, "--workdir", dir)
	cmd.Env = os.Environ()
	for _, name := range slices.Sorted(maps.Keys(env)) {
		setting := name + "=" + env[name]
		if among("HOME PATH TMPDIR", name) || strings.HasPrefix(name, "XDG_") { // the client needs its own
			cmd.Args = append(cmd.Args, "--env", setting)
			continue
		}
		// Other users can see arguments, and the address of a fleet or a proxy may have a password.
		cmd.Args = append(cmd.Args, "--env", name)
		cmd.Env = append(cmd.Env, setting)
	}
	return cmd
}

// volumes returns the flags that share the project. It writes the rewritten files to a directory.
func (p *project) volumes(copies string) ([]string, error) {
	flags, err := p.mounts.flags()
	if err != nil {
		return nil, err
	}
	for i, place := range slices.Sorted(maps.Keys(p.rewritten)) {
		file := filepath.Join(copies, fmt.Sprint(i))
		if err := os.WriteFile(file, []byte(p.rewritten[place]), 0o644); err != nil {
			return nil, err
		}
		flags = append(flags, "--volume", file+":"+place+":ro")
	}
	return flags, nil
}

// attach runs the client of the engine, and prints its output.
func attach(cmd *exec.Cmd, m mounts) error {
	input, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	cmd.Cancel, cmd.WaitDelay = input.Close, 15*time.Second // longer than the script waits
	stdout, stderr := m.translator(os.Stdout), m.translator(os.Stderr)
	cmd.Stdout, cmd.Stderr = stdout, stderr
	err = cmd.Run()
	return errors.Join(err, stdout.flush(), stderr.flush())
}
