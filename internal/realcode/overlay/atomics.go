package overlay

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// An atomicFunction is one of those in package sync/atomic, such as AddInt32.
type atomicFunction struct {
	operation, suffix string
	typ               string // of the variable
}

func (f atomicFunction) name() string { return f.operation + f.suffix }

// signature returns the parameters and the result, and the arguments with which a call passes those on.
func (f atomicFunction) signature() (signature, arguments string) {
	switch f.operation {
	case "Load":
		return fmt.Sprintf("(addr *%s) %[1]s", f.typ), "(addr)"
	case "Store":
		return fmt.Sprintf("(addr *%s, x %[1]s)", f.typ), "(addr, x)"
	case "CompareAndSwap":
		return fmt.Sprintf("(addr *%s, x, y %[1]s) bool", f.typ), "(addr, x, y)"
	}
	return fmt.Sprintf("(addr *%s, x %[1]s) %[1]s", f.typ), "(addr, x)"
}

// point returns the statement that makes the function a scheduling point of tests.
func (f atomicFunction) point() string {
	if f.operation == "Load" {
		return "runtime_seedbedFineLoad()"
	}
	if f.name() == "AddUint32" || f.name() == "StoreUint32" { // which the counters of coverage use
		return "runtime_seedbedFineWrite(uintptr(unsafe.Pointer(addr)))"
	}
	return finePoint
}

// body returns a statement that ends the function with a call.
func (f atomicFunction) body(call string) string {
	if f.operation == "Store" {
		return call
	}
	return "return " + call
}

// instruction returns a call of the runtime's function for the same, which the compiler turns into an instruction.
func (f atomicFunction) instruction() string {
	name := map[string]string{"Swap": "Xchg", "CompareAndSwap": "Cas", "Add": "Xadd"}[f.operation]
	if name == "" {
		name = f.operation
	}
	unsigned := "uint64" // the overlay is for 64 bits
	if strings.HasSuffix(f.typ, "32") {
		unsigned = "uint32"
	}
	if unsigned == "uint64" || name == "And" || name == "Or" {
		name += unsigned[len("uint"):]
	}
	x := unsigned + "(x)"
	call := fmt.Sprintf("runtime.%s((*%s)(unsafe.Pointer(addr))", name, unsigned)
	switch f.operation {
	case "Load":
		return f.typ + "(" + call + "))"
	case "Store":
		return call + ", " + x + ")"
	case "CompareAndSwap":
		return call + ", " + x + ", " + unsigned + "(y))"
	case "Add":
		x = x[len("u"):]
	}
	return f.typ + "(" + call + ", " + x + "))"
}

func atomicFunctions() (all []atomicFunction) {
	for _, operation := range []string{"Load", "Store", "Swap", "CompareAndSwap", "Add", "And", "Or"} {
		for _, suffix := range []string{"Int32", "Int64", "Uint32", "Uint64", "Uintptr"} {
			all = append(all, atomicFunction{operation, suffix, strings.ToLower(suffix)})
		}
		if !slices.Contains([]string{"Add", "And", "Or"}, operation) {
			all = append(all, atomicFunction{operation, "Pointer", "unsafe.Pointer"})
		}
	}
	return all
}

// atomicFiles returns the files that give the functions of package sync/atomic a scheduling point.
//
// Each gets a body and another symbol. The original keeps its own, to which the runtime and the race detector refer,
// and there is a version without a point whose name begins with Seedbed. See also [Toolchain.TestFlags].
func atomicFiles() map[string]string {
	const head = "package atomic\n\nimport \"unsafe\"\n"
	functions, race := head, "//go:build race\n\n"+head
	plain := "//go:build !race\n\n" + head + "import runtime \"internal/runtime/atomic\"\n"
	for _, f := range atomicFunctions() {
		signature, arguments := f.signature()
		name, raw := f.name(), "Seedbed"+f.name()
		original := func(as string) string {
			escapes := "//go:noescape\n"
			if f.suffix == "Pointer" {
				escapes = ""
			}
			return fmt.Sprintf("\n//go:linkname %s sync/atomic.%s\n%sfunc %[1]s%[4]s\n", as, name, escapes, signature)
		}
		functions += fmt.Sprintf("\n//go:linkname %s sync/atomic.seedbed%[1]s\nfunc %[1]s%s {\n	%s\n	%s\n}\n",
			name, signature, f.point(), f.body(raw+arguments))
		race += original(raw)
		switch {
		case f.suffix != "Pointer":
			plain += original("original"+name) + fmt.Sprintf("\nfunc %s%s { %s }\n", raw, signature,
				f.body(f.instruction()))
		case f.operation == "Load":
			plain += original("original"+name) +
				fmt.Sprintf("\nfunc %s%s { return runtime.Loadp(unsafe.Pointer(addr)) }\n", raw, signature)
		default: // the runtime implements it, with a write barrier
			plain += original(raw)
		}
	}
	return map[string]string{
		"sync/atomic/doc.go": functions, "sync/atomic/doc_64.go": plain, "sync/atomic/seedbed_race.go": race,
	}
}

// noIntrinsics keeps the compiler from replacing calls by instructions, which it does whatever the function's body is.
const noIntrinsics = "-d=ssa/intrinsics/off"

// TestFlags returns the flags with which the go command compiles those scheduling points into all packages but the
// standard library, whose runtime needs its instructions. Given are the user's values of -gcflags, which they replace.
func (t *Toolchain) TestFlags(given []string) []string {
	flags := append([]string{"-gcflags=all=" + noIntrinsics}, t.forLibrary("")...)
	for _, value := range given {
		pattern, rest, ok := strings.Cut(value, "=")
		if !ok || strings.HasPrefix(value, "-") {
			pattern, rest = "", value
		}
		first, _, _ := strings.Cut(pattern, "/")
		switch {
		case pattern == "all" || pattern == "...":
			flags = append(append(flags, "-gcflags=all="+rest+" "+noIntrinsics), t.forLibrary(rest)...)
		case pattern == "" || pattern == "work" || strings.Contains(first, "."):
			flags = append(flags, "-gcflags="+value+" "+noIntrinsics)
		default:
			flags = append(flags, "-gcflags="+value)
		}
	}
	return flags
}

// forLibrary returns flags that give the standard library other -gcflags. In Go 1.27 the pattern std misses the
// packages
// that only tests import, so there each directory is named too.
func (t *Toolchain) forLibrary(gcflags string) []string {
	flags := []string{"-gcflags=std=" + gcflags}
	entries, _ := os.ReadDir(filepath.Join(t.Root, "src")) // the overlay was made from it
	for _, entry := range entries {
		if t.Minor >= 27 && entry.IsDir() && entry.Name() != "cmd" {
			name := strings.Replace(entry.Name(), "vendor", "vendor/golang.org", 1) // "vendor/..." matches nothing
			flags = append(flags, "-gcflags="+name+"/...="+gcflags)
		}
	}
	return flags
}
