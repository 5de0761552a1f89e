package machine

import (
	"runtime"
	"slices"
	"strings"
	"sync"

	"seedbed.example/internal/base/module"
)

// shared are packages with one set of variables for all programs and the simulation: those of
// the Go runtime, those that test and simulate, and those with tables that never change.
var shared = []string{
	"runtime", "internal", "sync", "syscall", "os", "time", "testing", "flag", "reflect", "unique", "weak", "iter", "unicode", "vendor", "crypto",
	"math/big", "debug", "compress", "go", "type", "encoding/json", "strconv", "hash", "errors", "context", "bufio", "sort", "slices",
	"fmt", "seedbed.example", "github.com/anishathalye/porcupine", "pgregory.net/rapid",
}

// locking are those of the shared packages that lock something in package variables and call others
// meanwhile.
var locking = []string{
	"encoding/json.", "reflect.", "unique.", "crypto/", "compress/", "time.", "internal/godebug.", "internal/sync.(*HashTrieMap",
	"testing.",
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
	"os.Args", "os.Stdin", "os.Stdout", "os.Stderr", "syscall.env", "syscall.envs", "syscall.envOnce", "time.Local",
	"crypto/x509.once", "crypto/x509.systemRootsMu", "crypto/x509.systemRoots", "crypto/x509.systemRootsErr", "crypto/x509.fallbacksSet",
	"syscall.mapper",
}

// ofTheHost are variables in which the standard library keeps what it has found out about the computer. Programs start
// with their zero values.
var ofTheHost = []string{
	"net.resolvConf", "net.nssConfig", "net.hosts",
	"net.ipStackCaps", "net.listenerBacklogCache", "net.mptcpOnce", "net.mptcpAvailable", "net.hasSOLMPTCP",
	"net/http.envProxyOnce", "net/http.envProxyFuncValue", "os/user.cache",
}

// simulationFunctions returns prefixes of the functions whose goroutines may run while the variables of a program are
// in place, and exceptions.
func simulationFunctions() (own, except []string) {
	own = []string{"runtime.", "runtime/", "testing.", "os/signal.", "os/exec.", "context.", "iter.",
		"pgregory.net/rapid.", "github.com/anishathalye/porcupine.", module.Path + "/"}
	except = []string{"runtime.runFinalizers", "runtime.runCleanups"}
	for _, dir := range exchanged {
		except = append(except, dir+".", dir+"/", dir+"_test.")
	}
	return own, except
}

// packageOf returns the import path in the name of a function or variable.
func packageOf(symbol string) string {
	symbol, _, _ = strings.Cut(symbol, "[")
	slash := strings.LastIndexByte(symbol, '/') + 1
	name, _, _ := strings.Cut(symbol[slash:], ".")
	return symbol[:slash] + strings.ReplaceAll(name, "%2e", ".")
}

var testedModule = sync.OnceValue(func() string { return module.Info().Main.Path })

// isTested reports whether a variable is one of the module under test.
func isTested(variable string) bool {
	path := strings.TrimSuffix(packageOf(variable), "_test")
	rest, ok := strings.CutPrefix(path, testedModule())
	return path == "main" || path == "command-line-arguments" || ok && (rest == "" || rest[0] == '/')
}

// isStandard reports whether a variable is one of the standard library.
func isStandard(variable string) bool {
	first, _, _ := strings.Cut(packageOf(variable), "/")
	return !strings.Contains(first, ".") && !isTested(variable)
}

// outermost returns the name of the declared function that a function literal is in.
func outermost(function string) string {
	for _, literal := range []string{".func", ".gowrap", "-range"} {
		function, _, _ = strings.Cut(function, literal)
	}
	return function
}

// makers returns the declared functions that have called this one, except those of shared packages.
func makers() (names []string) {
	var stack [64]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack[:])])
	for more := true; more; {
		var f runtime.Frame
		if f, more = frames.Next(); !isShared(f.Function) {
			names = append(names, outermost(f.Function))
		}
	}
	return names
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
	if strings.HasSuffix(symbol, "..inittask") {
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
