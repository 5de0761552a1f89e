package sim

import (
	"io"
	"io/fs"
)

// A Command is a main package, and how it is built and started.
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
	// Files are copied to the root directory of the machine's disk before the first start of this command.
	Files fs.FS
	// Stdin is what the program reads from its standard input after each start.
	Stdin string
	// Stdout receives what the program writes to its standard output. The trace has it too.
	Stdout io.Writer
}

// command returns the command that an actor starts next, nil if it has none.
func (a *actor) command() *Command {
	if len(a.commands) == 0 {
		return nil
	}
	return &a.commands[a.version]
}
