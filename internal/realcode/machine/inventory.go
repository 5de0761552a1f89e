package machine

import (
	"cmp"
	"debug/elf"
	"fmt"
	"os"
	"runtime"
	"slices"
	"sort"
	"strings"
	"unsafe"

	"seedbed.example/internal/base/sorted"
)

// An inventory knows the package variables of the binary, and finds what they lead to.
type inventory struct {
	symbols []elf.Symbol // of the variables that are not shared, by address
	gaps    []piece      // values without symbols
	curves  []uintptr    // those of them that are shared
	file    string       // see cacheFile

	environment uintptr // the address of the list of settings in package syscall
	settingOf   uintptr // that of its index by name
	settingLock uintptr // and that of their sync.RWMutex, which is shared

	// Programs have other objects for their standard files than the test, which may write while one runs: package
	// testing prints the progress of tests, for example.
	files    [3]*os.File
	standard map[*os.File]int // those that the test has or had, with their descriptors
}

func takeInventory() *inventory {
	executable, err := elf.Open("/proc/self/exe")
	if err != nil {
		panic(err)
	}
	defer executable.Close()
	symbols, err := executable.Symbols()
	if err != nil {
		panic(fmt.Sprintf("machine: the binary has no symbols (build it with -ldflags=-s=false): %v", err))
	}
	within := func(s elf.Symbol, section func() (from, to uintptr)) bool {
		from, to := section()
		return from <= uintptr(s.Value) && uintptr(s.Value) < to
	}
	symbols = slices.DeleteFunc(symbols, func(s elf.Symbol) bool { return !within(s, toolchain.data) })
	sort.Slice(symbols, func(i, j int) bool { return symbols[i].Value < symbols[j].Value })

	v := &inventory{file: cacheFile(executable), standard: make(map[*os.File]int)}
	from, _ := toolchain.data()
	v.gaps, v.curves = divideGaps(gaps(symbols, from), symbols)
	addressOf := func(name string) uintptr {
		return uintptr(symbols[slices.IndexFunc(symbols, func(s elf.Symbol) bool { return s.Name == name })].Value)
	}
	v.environment, v.settingOf, v.settingLock = addressOf("syscall.envs"), addressOf("syscall.env"), addressOf("syscall.envLock")
	v.symbols = slices.Clone(slices.DeleteFunc(symbols, func(s elf.Symbol) bool {
		return s.Size == 0 || isShared(s.Name) || within(s, toolchain.counters)
	}))
	for i, name := range standardFiles {
		v.files[i] = os.NewFile(uintptr(i), "/dev/"+strings.ToLower(strings.TrimPrefix(name, "os.")))
	}
	return v
}

// standardFiles are the variables with the descriptors 0 to 2.
var standardFiles = []string{"os.Stdin", "os.Stdout", "os.Stderr"}

// variableAt returns the name of the variable at an address, or "".
func (v *inventory) variableAt(address uintptr) string {
	i := sort.Search(len(v.symbols), func(i int) bool { return v.symbols[i].Value+v.symbols[i].Size > uint64(address) })
	if i == len(v.symbols) || v.symbols[i].Value > uint64(address) {
		return ""
	}
	return v.symbols[i].Name
}

// gaps returns the memory that no symbol has: values such as T{} in "var x = &T{}".
func gaps(symbols []elf.Symbol, from uintptr) (found []piece) {
	for _, s := range symbols {
		start, end := (from+7)&^7, uintptr(s.Value)&^7
		if end > start {
			found = append(found, piece{address: start, size: end - start})
		}
		from = max(from, uintptr(s.Value)+uintptr(s.Size))
	}
	return found
}

// divideGaps divides the memory without symbols into the values to which variables point. It also returns the addresses of
// those that belong to packages below crypto, such as elliptic curves: these packages complete them when they are first
// used, and remember that in variables which all programs share.
func divideGaps(gaps []piece, symbols []elf.Symbol) (values []piece, curves []uintptr) {
	var starts []uintptr
	var found []uintptr
	for _, s := range symbols {
		if s.Value%8 != 0 || s.Size%8 != 0 || s.Size == 0 {
			continue
		}
		found = toolchain.pointers(uintptr(s.Value), uintptr(s.Size), found[:0])
		for _, a := range found {
			target := pointer(a)
			if i := sort.Search(len(gaps), func(i int) bool { return gaps[i].address+gaps[i].size > target }); i == len(gaps) || gaps[i].address > target {
				continue
			}
			starts = append(starts, target&^7)
			if strings.HasPrefix(s.Name, "crypto/") {
				curves = append(curves, target&^7)
			}
		}
	}
	sorted.Func(starts, cmp.Compare)
	starts = slices.Compact(starts)
	for _, g := range gaps {
		end := g.address + g.size
		for from := g.address; from < end; {
			next := end
			if i := sort.Search(len(starts), func(i int) bool { return starts[i] > from }); i < len(starts) {
				next = min(next, starts[i])
			}
			values = append(values, piece{address: from, size: next - from})
			from = next
		}
	}
	return values, curves
}

// objectAt returns the object to which an address points, on the heap or in a gap. Its base is 0 if there is
// none.
func objectAt(target uintptr, gaps []piece) (base, size uintptr) {
	base, size = toolchain.object(target)
	if base == 0 {
		g := sort.Search(len(gaps), func(i int) bool { return gaps[i].address+gaps[i].size > target })
		if g < len(gaps) && gaps[g].address <= target {
			base, size = gaps[g].address, gaps[g].size
		}
	}
	return base, size
}

// pointer returns the pointer at an address.
func pointer(address uintptr) uintptr { return **(**uintptr)(unsafe.Pointer(&address)) }

// A walk finds the objects that variables lead to.
type walk struct {
	*inventory
	known  *region  // what it has is left out; may be nil
	makers []string // the functions that build the world

	kinds   map[uintptr]int // of the objects seen so far
	found   []part
	handles map[uintptr]string // the channels and timers, with their variables
	timers  []uintptr
}

// Kinds of objects. Package runtime has the first four too.
const (
	data = iota
	channel
	timer
	world // or a test
	foreign
)

func (v *inventory) newWalk(known *region, makers []string) *walk {
	w := &walk{inventory: v, known: known, makers: makers}
	w.kinds, w.handles = make(map[uintptr]int), make(map[uintptr]string)
	for _, address := range slices.Concat(v.curves, toolchain.internals()) {
		w.kinds[address] = foreign
	}
	for file := range v.standard {
		w.kinds[uintptr(unsafe.Pointer(file))] = foreign
	}
	return w
}

// addVariables adds all variables, and the standard files of programs.
func (w *walk) addVariables() {
	for _, s := range w.symbols {
		whole := piece{address: uintptr(s.Value), size: uintptr(s.Size)}
		w.found = append(w.found, part{piece: whole, variable: s.Name})
	}
	for i, file := range w.files {
		w.add(uintptr(unsafe.Pointer(file)), standardFiles[i])
	}
}

// add adds the object at an address, unless the walk has seen it. It returns its kind.
func (w *walk) add(address uintptr, variable string) int {
	base, size := objectAt(address, w.gaps)
	if base == 0 {
		return data
	}
	kind, seen := w.kinds[base]
	if seen || w.known != nil && w.known.find(base) != nil {
		return kind
	}
	kind, roots := toolchain.isolation.adopt(base, nil)
	if kind == data && w.isClosureOfTest(base) {
		kind = foreign
	}
	w.kinds[base] = kind
	switch kind {
	case data:
		w.found = append(w.found, part{piece: piece{address: base, size: size}, variable: variable, indirect: true})
	case timer:
		w.timers = append(w.timers, base)
		fallthrough
	case channel:
		w.handles[base] = variable
	}
	for _, root := range roots {
		w.add(root, variable)
	}
	return kind
}

// isClosureOfTest reports whether an object is a closure of a function that builds the world. Its variables are how
// machines and the test communicate, even if it is a hook in a package variable.
func (w *walk) isClosureOfTest(object uintptr) bool {
	if variables, _ := toolchain.data(); object%8 != 0 || pointer(object) >= variables { // code lies before them
		return false
	}
	f := runtime.FuncForPC(pointer(object))
	return f != nil && f.Entry() == pointer(object) && slices.Contains(w.makers, outermost(f.Name()))
}

// follow adds the objects to which a part points. It reports whether one of them is a world or a test.
func (w *walk) follow(p *part) (ofWorld bool) {
	for _, at := range p.pointerFields() {
		ofWorld = w.add(pointer(at), p.variable) == world || ofWorld
	}
	return ofWorld
}

// finish adds all that the parts found so far lead to, and returns the parts by address.
func (w *walk) finish() []part {
	var parts []part
	for i := 0; i < len(w.found); i++ {
		p, before := w.found[i], len(w.found)
		if w.follow(&p) && p.indirect { // such as a node or a process, which the simulation changes in a program's turn
			for _, q := range w.found[before:] {
				delete(w.kinds, q.address)
			}
			w.found = w.found[:before]
			continue
		}
		parts = append(parts, p)
	}
	sorted.Func(parts, func(a, b part) int { return cmp.Compare(a.address, b.address) })
	return parts
}
