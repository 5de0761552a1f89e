package machine

import (
	"fmt"
	"math"
	"runtime"
	"sync"
	"sync/atomic"
	"unsafe"
)

// isolation is the part of toolchain that keeps programs apart. Package runtime has the same type, and describes it.
type isolation struct {
	uses   func(address uintptr, how byte) bool
	filter *filter
	loads  bool
	woken  bool

	adopt    func(object uintptr, roots []uintptr) (kind int, more []uintptr)
	arm      func(timer uintptr)
	mark     func(object unsafe.Pointer)
	locks    func(machine unsafe.Pointer) []lock
	classify func(own, except []string)
	others   func(found []goroutine) []goroutine
	hold     func(on bool) (awake bool)
	mappings func(found []mapping) (all []mapping, version uint64)
}

// A filter has a bit for each line of 64 bytes that may belong to a region.
type filter [1 << 14]uint64

func (f *filter) add(p *piece) {
	for line := p.address >> 6; line <= (p.end()-1)>>6; line++ {
		f[line>>6%uintptr(len(f))] |= 1 << (line & 63)
	}
}

// allAddresses returns the filter for the time in which the regions are not known yet.
var allAddresses = sync.OnceValue(func() *filter {
	f := new(filter)
	for i := range f {
		f[i] = math.MaxUint64
	}
	return f
})

// The ways in which a program uses an address, and in which other goroutines wait.
const (
	writes   = 'w'
	loads    = 'r'
	waits    = 'm'
	signals  = 'c'
	sends    = 'S'
	receives = 'R'
	expects  = 't'
	watches  = 'T'
	isFile   = 'f'
	faults   = 'x'
	debugs   = 'g'
	stalls   = 'b'
)

// uses is called before the running program uses an address. It reports whether each program has that memory for
// itself, and ends the run if the program needs something of the test.
func (v *images) uses(address uintptr, how byte) bool {
	o := &v.outside
	switch how {
	case stalls:
		v.checkStall(address)
	case debugs:
		running.changedGODEBUG()
	case isFile:
		v.usesFile(address)
	case faults:
		if name := o.mappings.protectedAt(address); name != "" {
			refuse("changes a mapping of the test", "writes to %s, which is shared or too large to be copied", name)
		}
	case expects:
		refuse("uses a timer of the test", "waits for a timer%s that was started on the real clock", v.where(address))
	case watches:
		o.doubts("the channel of a timer or ticker that was started outside of machines, on the real clock")
	case sends, receives:
		v.usesChannel(address, how)
	default:
		return v.usesMemory(address, how)
	}
	return false
}

// usesFile lets a write go on to the simulated kernel, which does not know the descriptor. It is usually that of a
// logger, which ignores the error. Other operations could wait in the poller of the real computer.
func (v *images) usesFile(address uintptr) {
	const what = "a file, listener or connection%s that was opened outside of it, on the real computer"
	var stack [16]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack[:])])
	for more := true; more; {
		var f runtime.Frame
		if f, more = frames.Next(); f.Function == "os.(*File).write" {
			if v.outside.doubt == "" {
				v.outside.doubt = "a machine has failed to write to " + fmt.Sprintf(what, v.where(address))
			}
			return
		}
	}
	refuse("uses a file of the test", "uses "+what, v.where(address))
}

func (v *images) usesChannel(address uintptr, how byte) {
	o := &v.outside
	variable := v.nameOf(address)
	o.uses(variable)
	if variable == "" {
		if g, ok := o.partners[waiter{address, how}]; ok {
			o.doubts("a channel at which the goroutine of %s waits", g)
		}
	} else if g, ok := o.waiters[waiter{address, how}]; ok {
		refuse(needsGoroutine, "uses a channel%s at which the goroutine of %s waits. %s", v.where(address), g, notHere)
	}
}

func (v *images) usesMemory(address uintptr, how byte) bool {
	p, region := v.find(address)
	if p == nil {
		return false
	}
	o := &v.outside
	o.uses(p.variable)
	switch how {
	case loads:
		return true
	case signals:
		if g, ok := o.waiters[waiter{address, signals}]; ok {
			refuse(needsGoroutine, "uses a sync.Cond%s at which the goroutine of %s waits. %s",
				v.where(address), g, notHere)
		}
	case waits:
		const state, locked = 4, 1 // the word before the semaphore of a mutex, and its bit
		if q, i := v.find(address - state); q != nil {
			if *(*uint32)(unsafe.Add(v.regions[i].snapshot, q.place+address-state-q.address))&locked != 0 {
				o.doubts("a mutex%s that was locked before the machine started", v.where(address))
			}
		}
	}
	v.willChange(p, region)
	return true
}

const (
	needsGoroutine = "needs a goroutine of the test"
	notHere        = "That goroutine was started outside of machines, and does not run on them"
)

// refuse ends the run, in a goroutine of the running program.
func refuse(kind, format string, args ...any) {
	running.system.Shares(kind, fmt.Sprintf(format, args...))
	Leave()
}

// nameOf returns the variable that leads to an address, or "".
func (v *images) nameOf(address uintptr) string {
	for _, r := range v.regions {
		if name := r.handles[address]; name != "" {
			return name
		}
	}
	if p, _ := v.find(address); p != nil {
		return p.variable
	}
	return ""
}

// where returns words that name the variable of an address, or "".
func (v *images) where(address uintptr) string {
	if name := v.nameOf(address); name != "" {
		return " in the variable " + name
	}
	return ""
}

// A lock is a mutex that a program holds. Package runtime has the same type.
type lock struct {
	mutex unsafe.Pointer
	kind  byte // 'm' for a Mutex; 'r' or 'w' for an RWMutex

	// Only the runtime reads these fields, which say who holds the mutex. They keep the size of both types the same.
	_ uint8
	_ uint64
	_ [5]uintptr
}

// checkStall is called before the simulation waits at the semaphore of a mutex. It panics if a program holds that
// mutex, since no program runs meanwhile.
func (v *images) checkStall(semaphore uintptr) {
	if p, _ := v.find(semaphore); p != nil {
		return
	}
	sizes := map[byte]uintptr{'m': unsafe.Sizeof(sync.Mutex{}), 'r': unsafe.Sizeof(sync.RWMutex{})}
	sizes['w'] = sizes['r']
	for _, p := range v.programs {
		for _, l := range toolchain.isolation.locks(p.bubble) {
			if semaphore-uintptr(l.mutex) < sizes[l.kind] {
				v.outside.doubt = "a machine holds a mutex for which the test waits, and can't run meanwhile. " +
					"Share atomic variables instead"
				panic("the test waits for a mutex that a machine holds")
			}
		}
	}
}

// unlock unlocks what a killed program has held outside of its variables. The mutex may be one of the test or of a
// shared package, for which others would wait forever.
func unlock(locks []lock) {
	from, to := toolchain.data()
	for i := len(locks) - 1; i >= 0; i-- {
		address := uintptr(locks[i].mutex)
		p, _ := variables.find(address)
		if base, _ := toolchain.object(address); p != nil || base == 0 && (address < from || address >= to) {
			continue
		}
		// It may have been overwritten or unlocked by somebody else, and unlocking it then would be fatal.
		if locks[i].kind == 'm' {
			const locked = 1 // TryLock also fails while a starving mutex is being handed to a waiter
			if (*atomic.Int32)(locks[i].mutex).Load()&locked != 0 {
				(*sync.Mutex)(locks[i].mutex).Unlock()
			}
			continue
		}
		switch rw := (*sync.RWMutex)(locks[i].mutex); {
		case locks[i].kind == 'r' && !rw.TryLock(), locks[i].kind == 'w' && rw.TryRLock():
			rw.RUnlock()
		default:
			rw.Unlock()
		}
	}
}
