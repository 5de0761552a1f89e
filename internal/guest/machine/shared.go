package machine

import (
	"runtime"
	"slices"
	"strings"
)

// shared are packages with one set of variables for all programs and the simulation: those of
// the Go runtime, those that test and simulate, and those with tables that never change.
var shared = []string{
	"runtime", "internal", "sync", "syscall", "os", "time", "testing", "flag", "reflect", "unique", "weak", "iter", "unicode", "vendor", "crypto",
	"math/big", "debug", "compress", "go", "type", "encoding/json", "strconv", "hash", "errors", "context", "bufio", "sort", "slices",
	"seedbed.example", "github.com/anishathalye/porcupine", "pgregory.net/rapid",
}

// locking are those of the shared packages that lock something in package variables and call others
// meanwhile.
var locking = []string{
	"encoding/json.", "reflect.", "unique.", "crypto/", "compress/", "time.", "internal/godebug.", "internal/sync.(*HashTrieMap",
}

// holdsSharedLock reports whether the current goroutine may hold a lock that all programs share. If its
// machine crashed then, it would stay locked.
func holdsSharedLock() bool {
	var returns [100]uintptr
	n := toolchain.calls(returns[:])
	if n < len(returns) && !slices.ContainsFunc(returns[:n], func(pc uintptr) bool { return !harmless[pc] }) {
		return false
	}
	var stack [1000]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack[:])])
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		if slices.ContainsFunc(locking, func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) }) {
			return true
		}
	}
	if n < len(returns) {
		for _, pc := range returns[:n] {
			harmless[pc] = true
		}
	}
	return false
}

// harmless has the return addresses of calls that were made while no such lock was held. Names of functions take long to
// find.
var harmless = make(map[uintptr]bool)

// exchanged are packages below shared ones with variables that programs change.
var exchanged = []string{
	"flag", "os/user", "seedbed.example/examples", "seedbed.example/integrations", "seedbed.example/sim/machinetest",
}

// exchangedVariables are such variables of other shared packages.
var exchangedVariables = []string{
	"os.Args", "os.Stdin", "os.Stdout", "os.Stderr", "syscall.env", "syscall.envs", "syscall.envOnce", "time.Local", "time.localLoc", "time.localOnce",
	"crypto/x509.once", "crypto/x509.systemRootsMu", "crypto/x509.systemRoots", "crypto/x509.systemRootsErr", "crypto/x509.fallbacksSet",
}

func isShared(symbol string) bool {
	slash := strings.LastIndexByte(symbol, '/') + 1
	dot := strings.IndexByte(symbol[slash:], '.')
	if dot < 0 || strings.HasPrefix(symbol, "go:") || strings.HasPrefix(symbol, "type:") {
		return true
	}
	if slices.Contains(exchangedVariables, symbol) {
		return false
	}
	// The runtime fills the caches of type assertions and type switches at random moments.
	if rest := symbol[slash+dot:]; strings.HasPrefix(rest, "..typeAssert.") || strings.HasPrefix(rest, "..interfaceSwitch.") {
		return true
	}
	within := func(dirs []string) bool {
		return slices.ContainsFunc(dirs, func(dir string) bool {
			rest, ok := strings.CutPrefix(symbol[:slash+dot], dir)
			return ok && (rest == "" || rest[0] == '/' || rest[0] == '_')
		})
	}
	return within(shared) && !within(exchanged)
}
