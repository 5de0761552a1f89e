//go:build linux && (amd64 || arm64)

//seedbed:allow a run that a real file can have changed ends here, as unknown

package host

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"

	"seedbed.example/internal/realcode/assertion"
	"seedbed.example/internal/realcode/machine"
)

// checkInitialReads ends the run if a package has read something of the real computer that the command of a machine gives
// differently. The machine would go on with what was read, so the run would not test what the command says.
func (p *inProcess) checkInitialReads() {
	c := p.command()
	if c == nil {
		return
	}
	for _, read := range machine.InitialReads() {
		what := c.contradiction(read, p.Name)
		if what != "" {
			p.host.Unsupported("has read another setting", "%s does not get its command's settings: the initialization of package "+
				"%s has %s. Packages are initialized once, in the test's process, before any machine starts. Read the setting "+
				"in the machine's function, or use World.Program, whose packages are initialized at each start.",
				p.Name, read.Package, what)
			return
		}
	}
}

// appliedLater are the variables that take effect on each machine, although libraries read them in init too: see
// [inProcess.connectSDK] and [machine.Program.SetEnvironment].
var appliedLater = []string{assertion.Variable, "GODEBUG"}

// contradiction says how a read differs from what the command gives to a machine, or returns "". It quotes no value.
func (c *Command) contradiction(read machine.Read, host string) string {
	if read.File != "" && c.givesOtherFile(read.File) {
		return fmt.Sprintf("read the file %s of the real computer, and not that of Command.Files", read.File)
	}
	for _, setting := range c.environment(host) {
		name, given, _ := strings.Cut(setting, "=")
		value, seen := read.Value(name)
		if seen && value != given && c.sets(name) && !slices.Contains(appliedLater, name) {
			return fmt.Sprintf("read %s from the test's environment, and Command.Env sets it to something else", name)
		}
	}
	return ""
}

// sets reports whether Env has a variable.
func (c *Command) sets(name string) bool {
	return slices.ContainsFunc(c.Env, func(setting string) bool { return strings.HasPrefix(setting, name+"=") })
}

// givesOtherFile reports whether Files has a file with this name, and the real computer has none or another one.
func (c *Command) givesOtherFile(name string) bool {
	if c.Files == nil {
		return false
	}
	given, err := fs.ReadFile(c.Files, path.Join("/", name)[1:]) // a machine starts in the root
	if err != nil {
		return false
	}
	found, err := os.ReadFile(name)
	return err != nil || !bytes.Equal(found, given)
}
