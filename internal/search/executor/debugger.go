package executor

import (
	"io/fs"
	"os"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
)

var (
	tracerLine   = regexp.MustCompile(`(?m)^TracerPid:\s*(\d+)$`)
	debuggerName = regexp.MustCompile(`^(dlv|gdb|lldb)`)
)

// UnderDebugger reports whether a debugger controls this process.
func UnderDebugger() bool { return underDebugger(os.DirFS("/proc")) }

// underDebugger tells that by the files of /proc.
func underDebugger(proc fs.FS) bool {
	status, _ := fs.ReadFile(proc, "self/status")
	tracer := tracerLine.FindSubmatch(status)
	if tracer == nil { // only Linux has that file
		return builtForDebugger()
	}
	// Other tracers, such as strace and some sandboxes, don't wait for a person.
	name, _ := fs.ReadFile(proc, string(tracer[1])+"/comm")
	return debuggerName.Match(name)
}

// builtForDebugger reports whether all of this program was compiled without optimizations, as Delve and editors do it.
func builtForDebugger() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.ContainsFunc(info.Settings, func(s debug.BuildSetting) bool {
		return s.Key == "-gcflags" && strings.Contains(s.Value, "all=-N")
	})
}
