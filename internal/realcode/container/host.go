package container

import (
	"encoding/json"
	"os"
	"path/filepath"
)

const hostVariable = "SEEDBED_INTERNAL_HOST"

// A Host is what a test in the container must know to print commands and paths that work outside of it.
type Host struct {
	Chdir string   // leads from the user's directory to that of the go command; "" if they are the same
	Flags []string // of the command simtest, for the same container
}

// HostOfTest returns the host if [Run] has started this process, and otherwise nil.
func HostOfTest() *Host {
	host := new(Host)
	if err := json.Unmarshal([]byte(os.Getenv(hostVariable)), host); err != nil {
		return nil
	}
	return host
}

// chdirTo returns Host.Chdir for a directory. The go command hides its own flag -C from its tools, so unless the
// shell is known to be in that directory, the result is an absolute path, which works anywhere.
func chdirTo(dir string) string {
	if os.Getenv("PWD") == dir {
		return ""
	}
	return filepath.ToSlash(dir)
}
