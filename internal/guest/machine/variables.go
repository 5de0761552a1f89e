package machine

import (
	"fmt"
	"os"
	"sync"
	"time"
	"unsafe"

	"seedbed.example/internal/base/garbage"
)

// Each program has package variables of its own, as each process has. They are at the same addresses
// as those of the other programs and of the simulation, so their contents are exchanged when
// another program runs: [Program.Run] puts those of the program in place, and [Restore] those
// of the simulation.
//
// A binary has thousands of package variables and objects that they point to, but only a few
// ever change. Only these are exchanged. The first run of a binary exchanges all and finds them.
// At the end of each other run, all are compared with what they were at its beginning.

// A piece is a piece of memory that belongs to package variables, and its place in images. Package
// runtime has the same type.
type piece struct {
	address, size, place uintptr
	pointers             bool
}

// memory returns the contents of the piece. A stretch can have several objects of the heap, which the race detector's check of
// pointers would refuse.
//
//go:nocheckptr
func (p *piece) memory() []byte {
	return unsafe.Slice(*(**byte)(unsafe.Pointer(&p.address)), p.size)
}

// end returns the address behind the piece.
func (p *piece) end() uintptr { return p.address + p.size }

var variables images

// images exchange the package variables of programs.
type images struct {
	world sync.Mutex // held by the run whose programs use the variables
	all   *inventory
	runs  int // of this process

	*selection
	simulation unsafe.Pointer // image of the simulation's variables; nil between runs
	current    unsafe.Pointer // the image whose contents are in place
	steps      int            // of programs in this run, while changes are searched
	missed     bool           // a program has seen a variable of another one
}

// Begin is called before the first program of a run starts. It waits until the programs of other
// runs have ended: call [End] for each run.
func Begin() {
	v := &variables
	if !v.world.TryLock() {
		warning := time.AfterFunc(10*time.Second, func() {
			fmt.Fprintln(os.Stderr, "seedbed: a world with machines waits until another one in this process is closed")
		})
		v.world.Lock()
		warning.Stop()
	}
	if v.all == nil {
		v.all = takeInventory()
		garbage.CollectRarely()
	}
	if v.selection == nil {
		v.selection = v.all.choose()
	}
	v.simulation = v.image()
	v.current = v.simulation
	v.all.begin()
}

// End is called after the last program of a run has ended. It reports whether the run must be
// repeated: programs have changed variables that were not exchanged, or it was the first run of
// the process. What a sync.Once or a cache does only once happens in that run.
func End() (again bool) {
	Restore()
	v := &variables
	defer v.world.Unlock()
	v.free, v.simulation, v.current = append(v.free, v.simulation), nil, nil
	v.runs++
	if v.all.end(v.missed) {
		v.selection, v.missed, v.steps = nil, false, 0
		return true
	}
	return v.runs == 1
}

// initial returns an image for a program that starts.
func (v *images) initial() unsafe.Pointer {
	image := v.image()
	toolchain.exchange(image, nil, v.first)
	return image
}

// drop is called when a program has ended.
func (v *images) drop(image unsafe.Pointer) {
	if v.current == image {
		if len(v.all.suspects) > 0 {
			toolchain.exchange(image, nil, v.pieces)
		}
		v.current = nil // nobody needs what is in place
	}
	v.all.searchImage(image)
	v.free = append(v.free, image)
}

// use puts the contents of an image in place.
func (v *images) use(image unsafe.Pointer) {
	if v.current == image {
		return
	}
	toolchain.exchange(v.current, image, v.pieces)
	v.current = image
}

// Restore puts the package variables of the simulation in place. Call it before code runs that may
// use them.
func Restore() {
	if v := &variables; v.simulation != nil {
		v.use(v.simulation)
	}
}

// ran is called when a program has run. It compares the suspects, which may be changed only for this moment, as a mutex is. If all
// pieces are suspects, it does so less often: nearly all that ever changes does so at the beginning, and what a program leaves
// behind is compared when it has ended.
func (v *images) ran() {
	const beginning, often = 1000, 100
	if v.steps++; len(v.all.suspects) < len(v.all.pieces) || v.steps < beginning || v.steps%often == 0 {
		v.all.search()
	}
}
