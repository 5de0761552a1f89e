package host

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/plugin/versions"
	"seedbed.example/internal/realcode/assertion"
)

// A Command is a main package or an installed program, and how it is built and started. Package sim has the details.
type Command struct {
	Package       string
	Dir           string
	Tags, LDFlags string
	Args          []string
	Env           []string
	Files         fs.FS
	Stdin         string
	Stdout        io.Writer
	CGOEnabled    string
	Executable    string
	Probe         func(ctx context.Context, host string) error
	StartsWithin  time.Duration
}

// program returns what a command runs, as the user has named it.
func (c *Command) program() string { return cmp.Or(c.Executable, c.Package) }

// command returns the command that an actor starts next, nil if it has none.
func (a *actor) command() *Command {
	if len(a.commands) == 0 {
		return nil
	}
	return &a.commands[versions.Next(a.host.World, a.ID())]
}

// environment returns the environment of a command on a machine: that of a container, and Env, which takes precedence.
func (c *Command) environment(host string) []string {
	all := append([]string{
		"HOME=/root", "HOSTNAME=" + host, "PATH=/usr/local/bin:/usr/bin:/bin", assertion.Variable + "=" + assertion.Path,
	}, c.Env...)
	var last []string
	for i, setting := range all {
		name, _, _ := strings.Cut(setting, "=")
		if !slices.ContainsFunc(all[i+1:], func(later string) bool { return strings.HasPrefix(later, name+"=") }) {
			last = append(last, setting)
		}
	}
	return last
}

// check ends the run if Linux would not start a command. It also keeps it for [Host.WriteInputs].
func (w *Host) check(name string, c *Command) {
	w.commands = append(w.commands, *c)
	if c.Executable != "" && c.Package+c.Tags+c.LDFlags+c.CGOEnabled != "" {
		w.cannotRun(fmt.Errorf("the command of %s has an Executable, which is not built: leave out Package, Tags, LDFlags "+
			"and CGOEnabled", name))
	}
	if c.CGOEnabled != "" && c.CGOEnabled != "0" && c.CGOEnabled != "1" {
		w.cannotRun(fmt.Errorf(`the CGOEnabled of %s is %q: want "0", "1" or nothing`, name, c.CGOEnabled))
	}
	const most = 1 << 20
	size := 0
	for _, text := range slices.Concat(c.Args, c.Env) {
		if size += len(text) + 16; strings.Contains(text, "\x00") {
			w.cannotRun(fmt.Errorf("the command of %s has a zero byte in %q, which no program can get", name, text))
		}
	}
	if size > most {
		w.cannotRun(fmt.Errorf("the Args and Env of %s have more than %d bytes: use Files or Stdin", name, most))
	}
	for _, setting := range c.Env {
		if strings.Index(setting, "=") < 1 {
			w.cannotRun(fmt.Errorf(`the Env of %s has %q: want "NAME=value"`, name, setting))
		}
	}
}
