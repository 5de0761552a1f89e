package container

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

func engineNames() []string { return []string{"docker", "podman"} }

// An engine is a running Docker or Podman.
type engine struct {
	command  string
	uid, gid int // with which a container writes files that belong to the user
}

// findEngine returns the chosen engine, or else the first that answers.
func findEngine(ctx context.Context, chosen string) (*engine, error) {
	names := engineNames()
	if chosen != "" {
		names = []string{chosen}
	}
	var problems error
	for _, name := range names {
		e, err := askEngine(ctx, name)
		if err == nil {
			return e, nil
		}
		problems = errors.Join(problems, err)
	}
	return nil, fmt.Errorf("-container needs Docker or Podman: install one, and start it\n%w", problems)
}

func askEngine(ctx context.Context, name string) (*engine, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	info, err := output(exec.CommandContext(ctx, name, "info", "--format", "{{json .}}"))
	if ctx.Err() != nil {
		return nil, fmt.Errorf("%s info: no answer within a minute", name)
	}
	if err != nil {
		return nil, err
	}
	return engineOf(name, info, os.Getuid(), os.Getgid())
}

// engineOf reads what an engine says about itself. Either command may talk to either engine.
func engineOf(name string, info []byte, uid, gid int) (*engine, error) {
	// Some versions of docker exit with 0 although they reach no engine.
	failure := regexp.MustCompile(`"ServerErrors":\s*\["(.*?)"\]`).FindSubmatch(info)
	if failure != nil {
		return nil, fmt.Errorf("%s info: %s", name, failure[1])
	}
	if regexp.MustCompile(`"OSType":\s*"windows"`).Match(info) {
		return nil, fmt.Errorf("%s runs Windows containers: switch it to Linux containers", name)
	}
	rootIsUser := regexp.MustCompile(`"name=rootless"|"rootless":\s*true|"OperatingSystem":\s*"Docker Desktop`).Match(info)
	if rootIsUser || uid < 0 { // Windows has no such IDs
		return &engine{command: name}, nil
	}
	return &engine{name, uid, gid}, nil
}

// image returns the official image of a version of Go, with more packages of Debian. It builds such an image once.
func (e *engine) image(ctx context.Context, goVersion string, packages []string) (string, error) {
	tag := strings.TrimPrefix(goVersion, "go")
	official := "docker.io/library/golang:" + tag
	if len(packages) == 0 {
		return official, nil
	}
	name := "localhost/seedbed:" + strings.Join(slices.Concat([]string{tag}, packages), "-")
	if err := exec.CommandContext(ctx, e.command, "image", "inspect", name).Run(); err == nil {
		return name, nil
	}

	dir, err := os.MkdirTemp("", "seedbed-image-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	recipe := "FROM " + official + "\nRUN apt-get update && DEBIAN_FRONTEND=noninteractive " +
		"apt-get install -y --no-install-recommends " + strings.Join(packages, " ") + "\n"
	if err := os.WriteFile(filepath.Join(dir, "Dockerfile"), []byte(recipe), 0o666); err != nil {
		return "", err
	}
	fmt.Fprintf(os.Stderr, "simtest: building the image %s. This happens once.\n", name)
	build := exec.CommandContext(ctx, e.command, "build", "--tag", name, dir)
	build.Stdout, build.Stderr = os.Stderr, os.Stderr
	if err := build.Run(); err != nil {
		// The error is not wrapped, or its exit code would pass for that of the tests.
		return "", fmt.Errorf("%s build: %v. To use an image of your own, name it with -container-image", e.command, err)
	}
	return name, nil
}

// output runs a command that has a subcommand. Its error has what the command has said, and no exit code.
func output(cmd *exec.Cmd) ([]byte, error) {
	cmd.WaitDelay = time.Second
	text, err := cmd.Output()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return nil, fmt.Errorf("%s %s: %v: %s", cmd.Args[0], cmd.Args[1], err, strings.TrimSpace(string(exit.Stderr)))
	}
	return text, err
}
