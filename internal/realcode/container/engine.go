package container

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"time"
)

func engineNames() []string { return []string{"docker", "podman"} }

// An engine is a running Docker or Podman.
type engine struct {
	command  string
	uid, gid int  // with which a container writes files that belong to the user
	arm64    bool // its containers have that architecture, which need not be the one of this command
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
	e := &engine{command: name}
	e.arm64 = regexp.MustCompile(`"(Architecture|arch)":\s*"(aarch64|arm64)"`).Match(info)
	rootIsUser := regexp.MustCompile(`"name=rootless"|"rootless":\s*true|"OperatingSystem":\s*"Docker Desktop`).Match(info)
	if !rootIsUser && uid >= 0 { // Windows has no such IDs
		e.uid, e.gid = uid, gid
	}
	return e, nil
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
