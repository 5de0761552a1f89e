package machine

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"
)

// A goroutine is one that init, TestMain or a test has started. Package runtime has the same type.
type goroutine struct {
	origin  uintptr
	address uintptr // at which it waits
	state   byte    // how; 0 if it runs
}

func (g goroutine) String() string {
	f := runtime.FuncForPC(g.origin)
	if f == nil {
		return "an unknown function"
	}
	file, line := f.FileLine(g.origin)
	name, _, _ := strings.Cut(f.Name(), ".gowrap")
	return fmt.Sprintf("%s (%s:%d)", name, file[strings.LastIndexByte(file, '/')+1:], line)
}

// A waiter is a use of an address that a goroutine waits for.
type waiter struct {
	address uintptr
	how     byte
}

// outside is what the process has besides the simulation. Its goroutines are held while the variables of a program are
// in place. No program has a copy of them, so one that needs them can't be tested.
type outside struct {
	holding  bool
	restless string // a goroutine that could not be held; "" if all could
	filter   filter
	mappings mappings

	waiters  map[waiter]goroutine // in this world
	partners map[waiter]goroutine // in any world
	periodic map[string]goroutine // the variables of goroutines that go on by themselves
	code     map[uintptr][]string // the variables that the code of a goroutine mentions
	doubt    string
}

// patience is how long a goroutine may take to block.
const patience = 10 * time.Second

// await waits until done returns true, and reports whether it has.
func (o *outside) await(done func() bool) bool {
	if done() {
		return true
	}
	for began := time.Now(); o.restless == "" && time.Since(began) < patience; {
		if time.Sleep(20 * time.Microsecond); done() {
			return true
		}
	}
	return false
}

// begin waits until the other goroutines are blocked, notes what they wait for, and holds them.
func (o *outside) begin() {
	var all []goroutine
	runs := func(g goroutine) bool { return g.state == 0 }
	if o.await(func() bool { all = toolchain.isolation.others(all[:0]); return !slices.ContainsFunc(all, runs) }) {
		o.restless = ""
	} else {
		o.restless = all[slices.IndexFunc(all, runs)].String()
	}
	o.hold()

	// Seedbed's own goroutines are not held, and another worker may be finishing its run. If it put an object into a pool
	// now, the snapshot would follow it there. The runtime keeps the pools empty that the filter has.
	toolchain.isolation.filter = allAddresses()

	if o.partners == nil {
		o.partners, o.code = make(map[waiter]goroutine), make(map[uintptr][]string)
	}
	o.waiters, o.periodic, o.doubt = make(map[waiter]goroutine), make(map[string]goroutine), ""
	for _, g := range all {
		if how, ok := map[byte]byte{sends: receives, receives: sends, signals: signals}[g.state]; ok {
			o.waiters[waiter{g.address, how}], o.partners[waiter{g.address, how}] = g, g
		}
		if g.state != expects {
			continue
		}
		if _, ok := o.code[g.origin]; !ok {
			o.code[g.origin] = variables.mentionedBy(g.origin)
		}
		for _, variable := range o.code[g.origin] {
			o.periodic[variable] = g
		}
	}
}

// watch makes the runtime report what programs use, once the regions are complete.
func (o *outside) watch() {
	toolchain.isolation.filter, toolchain.isolation.loads = &o.filter, len(o.periodic) > 0
	o.release()
}

func (o *outside) end() {
	toolchain.isolation.filter, toolchain.isolation.loads, o.doubt = nil, false, ""
	o.release()
}

func (o *outside) setFilter(regions [2]*region) {
	clear(o.filter[:])
	for _, r := range regions {
		for i := 0; r != nil && i < len(r.parts); i++ {
			o.filter.add(&r.parts[i].piece)
		}
	}
}

// hold keeps the other goroutines from running.
func (o *outside) hold() {
	if o.holding {
		return
	}
	o.holding = true
	if !o.await(func() bool { return !toolchain.isolation.hold(true) }) && o.restless == "" {
		o.restless = "an unknown function"
		for _, g := range toolchain.isolation.others(nil) {
			if g.state == 0 {
				o.restless = g.String()
			}
		}
	}
	o.mappings.protect(true)
}

func (o *outside) release() {
	if o.holding {
		o.holding = false
		o.mappings.protect(false)
		toolchain.isolation.hold(false)
	}
}

// uses is called when a program synchronizes by way of a variable.
func (o *outside) uses(variable string) {
	if g, ok := o.periodic[variable]; ok {
		o.doubts("the variable %s, which the goroutine of %s uses too", variable, g)
	}
}

func (o *outside) doubts(format string, args ...any) {
	if o.doubt == "" {
		o.doubt = "a machine has used " + fmt.Sprintf(format, args...) +
			". What was started outside of machines does not run on them, which may explain the failure"
	}
}

// Advice ends each message about what programs in the test's process can't do.
const Advice = "Seedbed can't test this with machines in the test's process. " +
	"Use World.Program, which gives each program a process of its own."

// Doubt returns why a failure of the current world proves nothing, or "": a program has used something that may not
// work without a goroutine of the test.
func Doubt(failure string) string {
	if variables.outside.doubt == "" {
		return ""
	}
	return fmt.Sprintf("%s.\n%s\nThe failure: %s", variables.outside.doubt, Advice, failure)
}
