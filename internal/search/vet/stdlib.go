package vet

import (
	"go/types"
	"slices"
	"strings"
)

// A ban is a set of objects of a package that simulated code must not use.
type ban struct {
	reason reason
	names  []string // functions, variables, and methods as Type.Method; "*" means all
	except []string // exceptions from "*"
}

// bans has the banned objects of each package of the standard library.
var bans = map[string][]ban{
	"time": {
		{reason: realClock, names: []string{"Now", "Since", "Until", "Sleep", "After", "Tick", "NewTimer", "NewTicker", "AfterFunc"}},
		{reason: machine, names: []string{"Local", "Time.Local"}},
	},
	"context": {{reason: realClock, names: []string{"WithTimeout", "WithTimeoutCause", "WithDeadline", "WithDeadlineCause"}},
		{reason: scheduling, names: []string{"AfterFunc"}}},
	"math/rand": {{reason: randomness, names: []string{"Seed", "Int", "Intn", "Int31", "Int31n", "Int63", "Int63n",
		"Uint32", "Uint64", "Float32", "Float64", "ExpFloat64", "NormFloat64", "Perm", "Shuffle", "Read"}}},
	"math/rand/v2": {{reason: randomness, names: []string{"Int", "IntN", "Int32", "Int32N", "Int64", "Int64N",
		"Uint", "UintN", "Uint32", "Uint32N", "Uint64", "Uint64N", "N", "Float32", "Float64", "ExpFloat64", "NormFloat64", "Perm", "Shuffle"}}},
	"crypto/rand":  {{reason: randomness, names: []string{"*"}}},
	"hash/maphash": {{reason: randomness, names: []string{"MakeSeed", "Hash.Seed", "Hash.Sum64", "Hash.Sum"}}},
	"sync": {{reason: scheduling, names: []string{"WaitGroup.Go", "WaitGroup.Wait", "Cond.Wait"}},
		{reason: sharedState, names: []string{"*"}}},
	"sync/atomic": {{reason: sharedState, names: []string{"*"}}},
	"runtime": {{reason: machine, names: []string{"NumCPU", "GOMAXPROCS", "NumGoroutine", "ReadMemStats"}},
		{reason: scheduling, names: []string{"Gosched", "SetFinalizer", "AddCleanup"}}},
	"os": {{reason: setting, names: []string{"DirFS", "Getenv", "LookupEnv"}}, {reason: realIO, names: []string{"*"}, except: []string{
		"IsExist", "IsNotExist", "IsPermission", "IsTimeout", "IsPathSeparator", "NewSyscallError",
		"ErrInvalid", "ErrPermission", "ErrExist", "ErrNotExist", "ErrClosed", "ErrNoDeadline", "ErrDeadlineExceeded", "ErrProcessDone",
		"SyscallError.Error", "SyscallError.Unwrap", "SyscallError.Timeout", "LinkError.Error", "LinkError.Unwrap", "Expand", "DevNull"}}},
	"os/exec":   {{reason: realIO, names: []string{"*"}, except: []string{"ErrDot", "ErrNotFound", "ErrWaitDelay", "Error.Error", "Error.Unwrap", "ExitError.Error"}}},
	"os/signal": {{reason: realIO, names: []string{"*"}}},
	"os/user":   {{reason: realIO, names: []string{"*"}}},
	"io/ioutil": {{reason: realIO, names: []string{"*"}, except: []string{"ReadAll", "NopCloser", "Discard"}}},
	"syscall":   {{reason: realIO, names: []string{"*"}, except: []string{"Errno.Error", "Errno.Is", "Errno.Temporary", "Errno.Timeout", "Signal.String", "Signal.Signal"}}},
	"net": {{reason: realIO, names: []string{"Dial", "DialTimeout", "DialTCP", "DialUDP", "DialIP", "DialUnix",
		"Listen", "ListenPacket", "ListenTCP", "ListenUDP", "ListenIP", "ListenUnix", "ListenUnixgram", "ListenMulticastUDP",
		"LookupAddr", "LookupCNAME", "LookupHost", "LookupIP", "LookupMX", "LookupNS", "LookupPort", "LookupSRV", "LookupTXT",
		"ResolveTCPAddr", "ResolveUDPAddr", "ResolveIPAddr", "Interfaces", "InterfaceAddrs", "InterfaceByIndex", "InterfaceByName",
		"FileConn", "FileListener", "FilePacketConn", "DefaultResolver",
		"Dialer.Dial", "Dialer.DialContext", "ListenConfig.Listen", "ListenConfig.ListenPacket"}},
		{reason: scheduling, names: []string{"Pipe"}}},
	// The methods of http.Client do what its transport does, which may be simulated.
	"net/http": {{reason: realIO, names: []string{"Get", "Head", "Post", "PostForm", "ListenAndServe", "ListenAndServeTLS", "Serve", "ServeTLS",
		"DefaultClient", "DefaultTransport",
		"Server.ListenAndServe", "Server.ListenAndServeTLS", "Server.Serve", "Server.ServeTLS", "Transport.RoundTrip"}}},
	"net/rpc":       {{reason: realIO, names: []string{"*"}}},
	"net/smtp":      {{reason: realIO, names: []string{"*"}}},
	"path/filepath": {{reason: realIO, names: []string{"Abs", "EvalSymlinks", "Glob", "Walk", "WalkDir"}}},
	"fmt":           {{reason: realIO, names: []string{"Scan", "Scanf", "Scanln"}}},
	"reflect":       {{reason: addressValue, names: []string{"Value.Pointer", "Value.UnsafeAddr", "Value.UnsafePointer"}}},
}

// banned reports whether simulated code must not use an object, its name and
// why.
func banned(object types.Object) (name string, why reason, ok bool) {
	if object == nil || object.Pkg() == nil {
		return "", "", false
	}
	name, ok = nameInPackage(object)
	if !ok {
		return "", "", false
	}
	for _, b := range bans[object.Pkg().Path()] {
		if slices.Contains(b.names, name) || b.names[0] == "*" && !slices.Contains(b.except, name) {
			return object.Pkg().Name() + "." + name, b.reason, true
		}
	}
	return "", "", false
}

// nameInPackage returns the name of a function or package variable, or
// Type.Method. It reports false for other objects, such as types and fields.
func nameInPackage(object types.Object) (string, bool) {
	switch o := object.(type) {
	case *types.Var:
		return o.Name(), o.Parent() == o.Pkg().Scope()
	case *types.Func:
		receiver := o.Signature().Recv()
		if receiver == nil {
			return o.Name(), true
		}
		if types.IsInterface(receiver.Type()) {
			return "", false
		}
		return typeName(receiver.Type()) + "." + o.Name(), true
	}
	return "", false
}

// typeName returns the name of a type, or of the type that it points to.
func typeName(t types.Type) string {
	if p, ok := types.Unalias(t).(*types.Pointer); ok {
		t = p.Elem()
	}
	if n, ok := types.Unalias(t).(*types.Named); ok {
		return n.Obj().Name()
	}
	return strings.TrimPrefix(t.String(), "*")
}
