//go:build linux && (amd64 || arm64)

package machine

import (
	"slices"
	"strings"
)

// The flags of the go command that decide what is in a binary, except -tags. A binary records only some of them.
var (
	switches   = strings.Fields("asan cover msan race trimpath linkshared buildvcs")
	withValues = strings.Fields("asmflags buildmode covermode coverpkg gcflags installsuffix ldflags mod modfile " +
		"overlay pgo pkgdir toolexec")
)

// otherValues are the other flags of go run that take a value. Its own arguments end at the package.
var otherValues = strings.Fields("C compiler exec gccgoflags p tags")

// parseCommand returns the build flags of a go command, each as -name=value, and the Go files that it names.
func parseCommand(args []string) (flags, files []string) {
	test := args[0] == "test"
	for i := 1; i < len(args); i++ {
		arg := args[i]
		name, value, hasValue := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		switch {
		case !strings.HasPrefix(arg, "-") && strings.HasSuffix(arg, ".go"):
			files = append(files, arg)
		case !test && (len(files) > 0 || !strings.HasPrefix(arg, "-")), arg == "--", arg == "-args", arg == "--args":
			return flags, files // the rest is for the binary
		case !strings.HasPrefix(arg, "-"):
		case slices.Contains(switches, name):
			if !hasValue {
				value = "true"
			}
			flags = append(flags, "-"+name+"="+value)
		case slices.Contains(withValues, name), slices.Contains(otherValues, name):
			if !hasValue && i+1 < len(args) {
				i++
				value = args[i]
			}
			if slices.Contains(withValues, name) {
				flags = append(flags, "-"+name+"="+value)
			}
		}
	}
	return flags, files
}

// buildFlags returns the build flags in a list of flags, each as -name=value.
func buildFlags(all []string) []string {
	flags, _ := parseCommand(append([]string{"test"}, all...))
	return flags
}

// withSymbols returns the flags, changed so that the linker keeps the symbols.
func withSymbols(flags []string) []string {
	flags = slices.Clone(flags)
	for i, flag := range flags {
		if strings.HasPrefix(flag, "-ldflags=") {
			flags[i] += " -s=false"
		}
	}
	return flags
}
