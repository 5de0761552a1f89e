//seedbed:allow the SDK has one set of variables for the whole process

package assertion

import (
	"os"
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"unsafe"
)

// This file reaches into an SDK that is linked into this process. The SDK opens its file when it is initialized, and has no
// function that changes the file later. The linker makes each of these variables one with that of the SDK. In a binary
// without an SDK, or with one whose assertions do nothing, they stay zero.

//go:linkname handler github.com/antithesishq/antithesis-sdk-go/internal.handler
var handler interface{ output() }

// tracker is the first word of the variable [Tracker], whose type depends on the version.
//
//go:linkname tracker github.com/antithesishq/antithesis-sdk-go/assert.assertTracker
var tracker unsafe.Pointer

//go:linkname trackerMutex github.com/antithesishq/antithesis-sdk-go/assert.trackerMutex
var trackerMutex sync.Mutex

// Active reports whether this process has an SDK whose assertions are evaluated.
func Active() bool { return handler != nil }

// outputFile returns the SDK's variable for its file, or nil if the SDK writes in another way.
func outputFile() *atomic.Pointer[os.File] {
	h := reflect.ValueOf(handler)
	if h.Kind() != reflect.Pointer || h.Elem().Kind() != reflect.Struct {
		return nil
	}
	field := h.Elem().FieldByName("outputFile")
	if !field.IsValid() || field.Type() != reflect.TypeFor[*os.File]() {
		return nil
	}
	// The runtime of machines is told of an atomic store, and so gives each machine its own copy at once.
	return (*atomic.Pointer[os.File])(field.Addr().UnsafePointer())
}

// Redirect makes the SDK write to a file, or nowhere if that is nil. Call it only if [Listen] has succeeded.
func Redirect(file *os.File) { outputFile().Store(file) }

// knownTrackers matches the versions of the SDK whose tracker is a map from strings to pointers, or a sync.Map.
var knownTrackers = regexp.MustCompile(`^v0\.[3-9]\.`)

// IsKnown reports whether the type of the tracker is known for a version of the SDK.
func IsKnown(version string) bool { return knownTrackers.MatchString(version) }

// linkedVersion returns the version of the SDK in this process, or "" if that is from a vendor directory or the like. A test
// binary does not list its modules, so it comes from the path of a method of the handler.
func linkedVersion() string {
	type methodTable struct {
		_       [2]unsafe.Pointer
		_       uint32
		methods [5]uintptr // by name; output is at most the fifth, and the linker drops those that are never called
	}
	table := *(**methodTable)(unsafe.Pointer(&handler))
	for i := range table.methods {
		f := runtime.FuncForPC(table.methods[i])
		if f == nil || !strings.HasPrefix(f.Name(), Module) {
			continue
		}
		file, _ := f.FileLine(f.Entry())
		_, rest, _ := strings.Cut(file, Module+"@")
		version, _, _ := strings.Cut(rest, "/")
		return version
	}
	return ""
}

// Rearm makes the SDK write each assertion again when it is next evaluated. It writes only the first success and the first
// failure of each. No other goroutine may run meanwhile, as on a machine. Call it only if [Listen] has succeeded.
func Rearm() {
	// A sync.Map begins with a flag that is 1 once it has been used, and no pointer to a map does.
	switch atomic.LoadUint32((*uint32)(unsafe.Pointer(&tracker))) {
	case 0: // nothing was evaluated, or package assert is not even linked
	case 1:
		(*sync.Map)(unsafe.Pointer(&tracker)).Clear()
	default:
		clear(*(*map[string]*struct{})(unsafe.Pointer(&tracker)))
	}
}
