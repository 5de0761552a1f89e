package machine

import (
	"cmp"
	"debug/elf"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"sort"
	"strings"
	"unsafe"
)

// An inventory is a list of all package variables of the binary, and of the objects on the heap that
// they point to, in pieces.
type inventory struct {
	pieces   []piece
	names    []string // unique, and the same in each process of the binary
	parts    []int    // which part of its object each piece is, from 0
	order    []int    // the numbers of the pieces by address
	initial  unsafe.Pointer
	mask     []byte    // which words of the initial contents are pointers
	changes  []bool    // a program has changed the piece
	own      []bool    // only the simulation changes it
	suspects []suspect // by address
	watched  []stretch // has all pieces that are not exchanged, except own ones
	before   []byte    // the contents of watched when the run began
	file     string
}

// takeInventory lists the variables and saves their contents.
func takeInventory() *inventory {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	executable, err := elf.Open("/proc/self/exe")
	if err != nil {
		panic(err)
	}
	defer executable.Close()
	symbols, err := executable.Symbols()
	if err != nil {
		panic(fmt.Sprintf("machine: the binary has no symbols (build it with -ldflags=-s=false): %v", err))
	}
	from, to := toolchain.data()
	symbols = slices.DeleteFunc(symbols, func(s elf.Symbol) bool { return uintptr(s.Value) < from || uintptr(s.Value) >= to })
	sort.Slice(symbols, func(i, j int) bool { return symbols[i].Value < symbols[j].Value })

	v := &inventory{file: cacheFile(executable)}
	for _, s := range symbols {
		if s.Size > 0 && !isShared(s.Name) {
			v.pieces = append(v.pieces, piece{address: uintptr(s.Value), size: uintptr(s.Size)})
			v.names = append(v.names, s.Name)
		}
	}
	simulation := []*os.File{os.Stdin, os.Stdout, os.Stderr}
	programs := []*os.File{os.NewFile(0, os.Stdin.Name()), os.NewFile(1, os.Stdout.Name()), os.NewFile(2, os.Stderr.Name())}
	os.Stdin, os.Stdout, os.Stderr = programs[0], programs[1], programs[2]
	toolchain.emptyPools() // otherwise an object of a pool would be in the pools of all programs, and in use twice
	values, others := divideGaps(gaps(symbols, from), symbols)
	for _, file := range simulation {
		others = append(others, uintptr(unsafe.Pointer(file)))
	}
	v.reach(values, others)
	size := uintptr(len(v.mask)) * 64
	v.initial = toolchain.newImage(size, v.mask, new(unsafe.Pointer))
	toolchain.exchange(v.initial, nil, v.pieces)
	os.Stdin, os.Stdout, os.Stderr = simulation[0], simulation[1], simulation[2]
	v.separateFiles(simulation, programs)
	v.divide()
	v.number()
	v.sort()
	v.changes, v.own = make([]bool, len(v.pieces)), make([]bool, len(v.pieces))
	if !v.read() {
		v.suspectAll()
	}
	for i := range v.pieces {
		if !same(v.pieces[i].memory(), v.initially(i)) {
			v.changes[i] = true // another standard file
		}
	}
	return v
}

// separateFiles gives programs other objects for their standard files than the simulation has, in all variables that point to
// them. The simulation may write while a program runs: package testing prints the progress of tests, for example.
func (v *inventory) separateFiles(simulation, programs []*os.File) {
	for _, p := range v.pieces {
		for at := p.place; p.pointers && at < p.place+p.size; at += 8 {
			if !v.pointerAt(at) {
				continue
			}
			field := (*unsafe.Pointer)(unsafe.Add(v.initial, at))
			if i := slices.IndexFunc(simulation, func(f *os.File) bool { return unsafe.Pointer(f) == *field }); i >= 0 {
				*field = unsafe.Pointer(programs[i])
			}
		}
	}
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
	slices.Sort(starts)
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

// reach adds what can be reached from the variables, except others, gives each piece its place, and notes where
// the pointers are.
func (v *inventory) reach(gaps []piece, others []uintptr) {
	seen := make(map[uintptr]bool)
	for _, address := range others {
		seen[address] = true
	}
	for _, address := range toolchain.internals() {
		seen[address] = true
	}
	place := uintptr(0)
	var found []uintptr
	for i := 0; i < len(v.pieces); i++ {
		p := &v.pieces[i]
		p.place = place
		place += (p.size + 7) &^ 7
		v.mask = append(v.mask, make([]byte, int(place/64)+1-len(v.mask))...)
		if p.address%8 != 0 || p.size%8 != 0 {
			continue
		}
		found = toolchain.pointers(p.address, p.size, found[:0])
		p.pointers = len(found) > 0
		address, at := p.address, p.place
		for _, a := range found {
			word := (a - address + at) / 8
			v.mask[word/8] |= 1 << (word % 8)
			if base, size := objectAt(pointer(a), gaps); base != 0 && !seen[base] {
				seen[base] = true
				v.pieces = append(v.pieces, piece{address: base, size: size})
				v.names = append(v.names, v.names[i]+" >")
			}
		}
	}
}

// divide cuts large pieces, which change only in few places, into parts.
func (v *inventory) divide() {
	const large, part = 1024, 128
	var pieces []piece
	var names []string
	for i, p := range v.pieces {
		number := 0
		step := p.size
		if step > large {
			step = part
		}
		for at := uintptr(0); at < p.size; at += step {
			x := piece{address: p.address + at, size: min(step, p.size-at), place: p.place + at}
			if p.pointers {
				x.pointers = v.pointersIn(&x)
			}
			pieces, names, v.parts = append(pieces, x), append(names, v.names[i]), append(v.parts, number)
			number++
		}
	}
	v.pieces, v.names = pieces, names
}

func (v *inventory) pointerAt(place uintptr) bool {
	word := place / 8
	return v.mask[word/8]&(1<<(word%8)) != 0
}

func (v *inventory) pointersIn(p *piece) bool {
	for at := p.place; at < p.place+p.size; at += 8 {
		if v.pointerAt(at) {
			return true
		}
	}
	return false
}

// number makes the names unique. Objects on the heap differ a little from process to process.
func (v *inventory) number() {
	times := make(map[string]int)
	for i, name := range v.names {
		times[name]++
		v.names[i] = fmt.Sprintf("%s %d %d", name, times[name], v.pieces[i].size)
	}
}

// sort sets order.
func (v *inventory) sort() {
	v.order = make([]int, len(v.pieces))
	for i := range v.order {
		v.order[i] = i
	}
	slices.SortFunc(v.order, func(a, b int) int { return cmp.Compare(v.pieces[a].address, v.pieces[b].address) })
}
