package machine

import (
	"os"
	"strings"
	"sync"
	"unsafe"
)

// The environment is a package variable, but the runtime and the standard library keep what GODEBUG says in variables
// that everybody shares. So they are told the value of a program when its turn begins, if that differs.

// godebug has values of GODEBUG.
var godebug struct {
	initial string // with which the programs of this world start
	applied string // that the runtime was told last, or initial
}

// runtimeSetenv tells the runtime of a setting, without a change of the environment.
//
//go:linkname runtimeSetenv syscall.runtimeSetenv
func runtimeSetenv(key, value string)

// beginGODEBUG is called when the first program of a world starts.
func beginGODEBUG() {
	godebug.initial = os.Getenv("GODEBUG")
	godebug.applied = godebug.initial
}

// applyGODEBUG puts the value of the program into effect.
func (p *Program) applyGODEBUG() {
	if godebug.applied != p.godebug {
		godebug.applied = p.godebug
		runtimeSetenv("GODEBUG", p.godebug)
	}
}

// restoreGODEBUG puts the value of the test into effect, when its variables are in place.
func restoreGODEBUG() {
	if godebug.applied != godebug.initial {
		godebug.applied = godebug.initial
		runtimeSetenv("GODEBUG", os.Getenv("GODEBUG"))
	}
}

// SetEnvironment replaces the environment of the program, whose goroutine must call it.
//
//go:nocheckptr
func (p *Program) SetEnvironment(settings []string) {
	// The lock tells the race detector how this is ordered with the test's own use of the environment. But this goroutine
	// must not wait for it: if another worker held the lock, the run could end meanwhile, and leave it locked.
	lock := *(**sync.RWMutex)(unsafe.Pointer(&variables.settingLock))
	if lock.TryLock() {
		defer lock.Unlock()
	}
	list, index := []string{}, make(map[string]int)
	for _, setting := range settings {
		name, _, _ := strings.Cut(setting, "=")
		i, repeated := index[name]
		if repeated {
			list[i] = setting
			continue
		}
		index[name] = len(list)
		list = append(list, setting)
	}
	**(**[]string)(unsafe.Pointer(&variables.environment)) = list
	**(**map[string]int)(unsafe.Pointer(&variables.settingOf)) = index
	runtimeSetenv("GODEBUG", "") // on a machine, this only calls changedGODEBUG
}

// changedGODEBUG is called when the program has set or unset the variable. It holds the lock of the environment, so
// os.Getenv would wait forever.
//
//go:nocheckptr
func (p *Program) changedGODEBUG() {
	p.godebug = ""
	for _, setting := range **(**[]string)(unsafe.Pointer(&variables.environment)) {
		if value, ok := strings.CutPrefix(setting, "GODEBUG="); ok {
			p.godebug = value
		}
	}
	p.applyGODEBUG()
}
