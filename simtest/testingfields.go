package simtest

import (
	"flag"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"testing"
)

// Package testing has no API for the things in this file, so they use its unexported fields. With a version of Go
// that lacks a field, they do without it.

// fieldOf returns a field of a struct in a form that can be read and set. The struct must be addressable.
func fieldOf(v reflect.Value, name string, kind reflect.Kind) (field reflect.Value, ok bool) {
	field = v.FieldByName(name)
	if field.Kind() != kind {
		return reflect.Value{}, false
	}
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem(), true
}

// withoutLock returns a function that reads a flag of a test, as a method such as Failed does, but without the test's
// lock. A machine that calls t.Error or t.Helper must never wait for a goroutine outside of its world: the run would end
// meanwhile, and leave the lock taken for good.
func withoutLock(t testing.TB, name string, method func() bool) func() bool {
	switch t.(type) {
	case *testing.T, *testing.F, *testing.B:
	default: // SameRun takes any implementation
		return method
	}
	field, ok := fieldOf(reflect.ValueOf(t).Elem(), name, reflect.Bool)
	if !ok {
		return method
	}
	flag := field.Addr().Interface().(*bool)
	return func() bool { return peek(flag) }
}

// peek reads a flag that a concurrent run may set. That race is harmless: the flag is never cleared, and the worker of
// that run looks at it afterwards.
//
//go:norace
//go:noinline
func peek(flag *bool) bool { return *flag }

type failer interface{ Failed() bool }

// topLevel returns the outermost test that encloses t, which may be t. It has failed if any test within it has.
func topLevel(t failer) failer {
	parent := parentOf(t)
	if parent == nil || parentOf(parent) == nil { // the last one stands for the whole binary
		return t
	}
	return topLevel(parent)
}

func parentOf(t failer) failer {
	field, ok := fieldOf(reflect.ValueOf(t).Elem(), "parent", reflect.Pointer)
	if !ok || field.IsNil() {
		return nil
	}
	parent, _ := field.Interface().(failer)
	return parent
}

// subtestsOf returns the full names with which a test has called t.Run so far, also those that -run, -skip or -failfast
// have left out. It reports false if it can't tell. Any test of the binary can be asked.
func subtestsOf(asked *testing.T, test string) (names []string, ok bool) {
	state, ok := fieldOf(reflect.ValueOf(asked).Elem(), "tstate", reflect.Pointer)
	if !ok || state.IsNil() {
		return nil, false
	}
	matcher, ok := fieldOf(state.Elem(), "match", reflect.Pointer)
	if !ok || matcher.IsNil() {
		return nil, false
	}
	lockField, hasLock := fieldOf(matcher.Elem(), "mu", reflect.Struct)
	countsField, hasCounts := fieldOf(matcher.Elem(), "subNames", reflect.Map)
	if !hasLock || !hasCounts {
		return nil, false
	}
	lock, hasLock := lockField.Addr().Interface().(sync.Locker)
	counts, hasCounts := countsField.Interface().(map[string]int32)
	if !hasLock || !hasCounts {
		return nil, false
	}

	lock.Lock()
	defer lock.Unlock()
	for name, count := range counts {
		if !strings.HasPrefix(name, test+"/") {
			continue
		}
		names = append(names, name)
		for i := range count { // package testing numbers a name that is empty or repeated
			if i > 0 || name == test+"/" {
				names = append(names, fmt.Sprintf("%s#%02d", name, i))
			}
		}
	}
	return names, true
}

// allowInTarget lets the methods of f be called during the current call of its fuzz target. Package testing makes them
// panic there, even Helper, which libraries call for each assertion that holds. But a [World] has no other test to use.
func allowInTarget(f *testing.F) {
	outer := reflect.ValueOf(f).Elem()
	inner, ok := fieldOf(outer, "common", reflect.Struct)
	if !ok {
		return
	}
	for _, v := range []reflect.Value{outer, inner} {
		if forbidden, ok := fieldOf(v, "inFuzzFn", reflect.Bool); ok {
			forbidden.SetBool(false)
		}
	}
}

// flagValue returns the value of a flag of go test or of rapid, or "" if the program has no such flag.
func flagValue(name string) string {
	f := flag.Lookup(name)
	if f == nil {
		return ""
	}
	return f.Value.String()
}
