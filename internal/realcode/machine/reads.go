package machine

import (
	"runtime"
	"slices"
	"strings"
	"sync"
)

// Packages are initialized once, in the test's process. This file says what they have read of the real computer then.

// A rawRead is an access as the runtime has noted it. Package runtime has the same type.
type rawRead struct {
	kind   byte
	name   string
	values []string
	stack  []uintptr
}

// The kinds of a rawRead.
const readsVariable, readsEnvironment, readsFile = 'v', 'e', 'f'

// A Read is something that a package has read while it was initialized.
type Read struct {
	Package string // whose initialization has made the call

	File string // its name, if a file was opened

	variable string // "" if the whole environment was read
	values   []string
}

// Value returns what the package has seen of a variable, which is "" if that was not set. It reports false if the read
// was of something else.
func (r Read) Value(variable string) (value string, seen bool) {
	switch {
	case r.File != "":
		return "", false
	case r.variable != "":
		return r.values[0], r.variable == variable
	}
	for _, setting := range r.values {
		if value, ok := strings.CutPrefix(setting, variable+"="); ok {
			return value, true
		}
	}
	return "", true
}

// InitialReads returns the reads of the tested code and its libraries, after [Start].
func InitialReads() []Read { return initialReads() }

var initialReads = sync.OnceValue(func() (reads []Read) {
	for _, raw := range toolchain.reads {
		callers := callersOf(raw.stack)
		// The standard library and Seedbed either read again on each machine, or read only what is meant for the test.
		if len(callers) == 0 || isShared(callers[0]) || isStandard(callers[0]) {
			continue
		}
		// Some libraries go through the whole environment for one setting of their own. That says nothing of the others.
		if raw.kind == readsEnvironment && !slices.ContainsFunc(callers, isTested) {
			continue
		}
		read := Read{Package: packageOf(callers[len(callers)-1]), values: raw.values}
		switch raw.kind {
		case readsVariable:
			read.variable = raw.name
		case readsFile:
			read.File = raw.name
		}
		if raw.kind == readsEnvironment || raw.name != "" {
			reads = append(reads, read)
		}
	}
	return reads
})

// messengers are the packages that read only what their caller asks for.
var messengers = []string{"runtime", "syscall", "internal/testlog", "os", "io/fs", "io/ioutil", "sync"}

// callersOf returns the functions of a stack, the innermost first, without those of the messengers.
func callersOf(stack []uintptr) (functions []string) {
	frames := runtime.CallersFrames(stack)
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		if !slices.Contains(messengers, packageOf(f.Function)) {
			functions = append(functions, f.Function)
		}
	}
	return functions
}
