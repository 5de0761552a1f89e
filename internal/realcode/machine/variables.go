package machine

import (
	"math"
	"slices"
	"sync"
	"time"
	"unsafe"
)

// Each program has package variables of its own, as each process has. They are at the same addresses
// as those of the other programs and of the simulation, so their contents are exchanged when
// another program runs: [Program.Run] puts those of the program in place, and [Restore] those
// of the simulation.
//
// A binary has thousands of package variables and objects that they point to, but only a few ever change. Only these
// are exchanged, and exchanging more never changes a run. The others are the same for everybody, which is checked:
//
//   - The runtime tells before a program locks a mutex or changes an atomic variable.
//   - The near parts are compared with the snapshot before another program runs.
//   - So are all parts at the beginning of a run, and throughout a thorough one.
//
// What is found in one of these ways is exchanged from then on, and nobody else has seen the change. If the comparison
// at the end of a run finds more, the run is repeated as a thorough one.

var variables images

// An image has the contents of the exchanged parts, for each region.
type image [2]unsafe.Pointer

// images exchange the package variables of programs.
type images struct {
	world sync.Mutex // held by the run whose programs use the variables
	runs  int        // of this process, with programs

	*inventory
	// The first region has the variables and what they led to in the first run. The second has what the test has added
	// since, and its mappings.
	regions [2]*region
	hints   hints
	outside outside

	makers     []string                // the functions that build this world
	objects    func() []unsafe.Pointer // see Begin
	programs   []*Program              // that have not been killed
	simulation *image                  // nil until the first program starts
	first      *image                  // with which programs start
	live       []*image                // these two, and those of programs
	current    *image                  // whose contents are in place; nil if that program has ended

	credit   int  // for how many more switches all parts are compared
	repeated bool // this run repeats one in which a change was found too late
	missed   bool // that has happened in this run

	finds     uint64    // how often parts have become exchanged
	isolation Isolation // of this run
}

// The credit of a run, and how much it gets in addition if it is the first of the process, or a change is found.
const someCredit, firstCredit, moreCredit = 16, 1000, 200

// Begin is called before the first program of a run starts. It waits until the programs of other
// runs have ended: call [End] for each run. Objects returns the world and its processes, which programs share
// even if a package variable points to them.
// In a thorough run, no change of a variable is found too late.
func Begin(claim *Claim, thorough bool, objects func() []unsafe.Pointer) {
	v := &variables
	if !v.world.TryLock() {
		claim.waits.Store(true)
		before := builds.Load()
		warning := time.AfterFunc(10*time.Second, func() {
			if mayBeLeftOpen(before) {
				warnOfWaiting()
			}
		})
		v.world.Lock()
		warning.Stop()
		claim.waits.Store(false)
	}
	claim.stuck.Store(nil) // it may have been given up while it waited
	holder.Store(claim)
	v.makers, v.objects = makers(), objects
	v.isolation = Isolation{}
	switch {
	case v.repeated || thorough:
		v.credit = math.MaxInt / 2
	case v.runs == 0:
		v.credit = firstCredit
	default:
		v.credit = someCredit
	}
}

// End is called after the last program of a run has ended. The run is unsettled if
// programs may have seen changes of each other, or it was the first run of
// the process. What a sync.Once or a cache does only once happens in that run.
func End() Isolation {
	v := &variables
	defer v.world.Unlock()
	defer holder.Store(nil)
	v.objects = nil
	if v.simulation == nil {
		return Isolation{}
	}
	v.outside.hold()
	var late []*part
	if v.credit == 0 {
		v.compare(false)
		for i, r := range v.regions {
			changed := r.changed(true)
			v.exchange(i, changed)
			late = append(late, changed...)
		}
	}
	v.load(v.simulation)
	v.repeated = v.missed || len(late) > 0
	if v.repeated {
		v.rollBack(slices.ContainsFunc(late, func(p *part) bool { return isTested(p.variable) }))
	}
	restoreGODEBUG()
	for len(v.live) > 0 {
		v.drop(v.live[0])
	}
	v.simulation, v.missed = nil, false
	v.outside.end()
	v.hints.write(v.file, v.regions[0])
	v.runs++
	v.isolation.Leaked, v.isolation.Unsettled, v.isolation.finds = v.repeated, v.repeated || v.runs == 1, v.finds
	return v.isolation
}

// rollBack gives the simulation the contents of the snapshot, since nobody knows who has changed some of its parts.
// Those that it has changed itself go back too, or they would not fit the others. That spares the variables of the
// module under test if possible.
func (v *images) rollBack(tested bool) {
	for _, r := range v.regions {
		for i := range r.parts {
			if p := &r.parts[i]; p.exchanged && (tested || !p.near || !isTested(p.variable)) {
				toolchain.exchange(nil, r.snapshot, []piece{p.piece})
			}
		}
	}
}

// initial returns an image for a program that starts.
func (v *images) initial() *image {
	if v.simulation == nil {
		v.takeSnapshot()
	}
	m := v.newImage()
	for i, r := range v.regions {
		toolchain.exchange(m[i], nil, []piece{{uintptr(v.first[i]), r.images.size, 0, true}})
	}
	return m
}

// newImage returns an image with any contents.
func (v *images) newImage() *image {
	m := &image{v.regions[0].image(), v.regions[1].image()}
	v.live = append(v.live, m)
	return m
}

// drop is called when an image is no longer needed.
func (v *images) drop(m *image) {
	if v.current == m {
		v.current = nil // nobody needs what is in place
	}
	v.live = slices.DeleteFunc(v.live, func(other *image) bool { return other == m })
	for i, r := range v.regions {
		r.free = append(r.free, m[i])
	}
}

// exchange makes parts of a region exchanged. What is in place belongs to the current image.
func (v *images) exchange(region int, parts []*part) {
	if len(parts) == 0 {
		return
	}
	v.finds++
	var all []*unsafe.Pointer
	for _, m := range v.live {
		all = append(all, &m[region])
	}
	v.regions[region].exchange(parts, all)
}

// compare finds what has changed since the current image was put in place.
func (v *images) compare(all bool) {
	for i, r := range v.regions {
		if changed := r.changed(all); len(changed) > 0 {
			v.exchange(i, changed)
			if all {
				v.credit = max(v.credit, moreCredit)
			}
		}
	}
}

// load puts the contents of an image in place.
func (v *images) load(m *image) {
	if v.credit == 0 && !v.isolation.unwatched {
		v.isolation.unwatched, v.isolation.findsWhileWatched = true, v.finds
	}
	v.compare(v.credit > 0)
	v.credit = max(v.credit-1, 0)
	for i, r := range v.regions {
		var save unsafe.Pointer
		if v.current != nil {
			save = v.current[i]
		}
		if len(r.exchanged) > 0 && v.current != m {
			toolchain.exchange(save, m[i], r.exchanged)
		}
	}
	v.current = m
}

// use puts the variables of a program in place. It reports false if another goroutine prevents that.
func (v *images) use(m *image) bool {
	if v.current == m {
		return true
	}
	if v.outside.hold(); v.outside.restless != "" {
		v.outside.release()
		return false
	}
	v.load(m)
	return true
}

// Restore puts the package variables of the simulation in place. Call it before code runs that may
// use them.
func Restore() {
	if v := &variables; v.simulation != nil && v.current != v.simulation {
		v.load(v.simulation)
		restoreGODEBUG()
		v.outside.release()
	}
}

// find returns the part at an address and the number of its region. The part is nil if there is none.
func (v *images) find(address uintptr) (*part, int) {
	if p := v.regions[0].find(address); p != nil {
		return p, 0
	}
	return v.regions[1].find(address), 1
}

// willChange is called before the running program changes a part.
func (v *images) willChange(p *part, region int) {
	if p.exchanged {
		return
	}
	if !p.near && v.credit == 0 && !p.isIn(v.regions[region].snapshot) {
		v.missed = true
	}
	v.exchange(region, []*part{p})
}
