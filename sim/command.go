package sim

import (
	"cmp"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"seedbed.example/internal/guest/assertion"
)

// A Command is a main package or an installed program, and how it is built and started.
type Command struct {
	// Package is the main package as the go command takes it: a directory such as "./cmd/server", the import path of a
	// package of this module or of a dependency, or "path@version" for a released version.
	Package string
	// Dir is the directory in which the go command runs, for example a checkout of another version. The default is
	// the directory of the test.
	Dir string
	// Tags and LDFlags are the flags -tags and -ldflags of the go command.
	Tags, LDFlags string

	// Args are the arguments, without the name of the program.
	Args []string
	// Env is the environment, as "NAME=value". The program has nothing of the test's.
	Env []string
	// Files are copied to the root directory of the machine's disk before the first start. Another command on the
	// same machine replaces only those that differ from what was copied last.
	Files fs.FS
	// Stdin is what the program reads from its standard input after each start.
	Stdin string
	// Stdout receives what the program writes to its standard output. The trace has it too.
	Stdout io.Writer

	// CGOEnabled is "0" to build the package without cgo, and "1" to build it with cgo. By default, a package that has
	// C code is built as go build would do it.
	CGOEnabled string
	// Executable takes the place of Package for a program that is not written in Go. It is the path of an executable or a
	// script, or a name in the PATH of the test, such as "redis-server". A relative path begins in Dir. Such programs
	// need linux/amd64 and a C compiler.
	Executable string
}

// program returns what a command runs, as the user has named it.
func (c *Command) program() string { return cmp.Or(c.Executable, c.Package) }

// command returns the command that an actor starts next, nil if it has none.
func (a *actor) command() *Command {
	if len(a.commands) == 0 {
		return nil
	}
	return &a.commands[a.version]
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

// check ends the run if Linux would not start a command. It also keeps it for [friendWorld.WriteInputs].
func (w *World) check(name string, c *Command) {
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
