package machine

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/sha256"
	"debug/elf"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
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

// A stretch is memory with one or more pieces. It is compared in one step, since there are thousands of pieces, which
// rarely change. Its place is in the inventory's field before.
type stretch struct {
	piece
	pieces []int // by address
}

// A selection are the pieces that are exchanged, and images of them.
type selection struct {
	pieces []piece        // with their places in the images
	size   uintptr        // of an image
	mask   []byte         // where its pointers are
	typ    unsafe.Pointer // its type, made by the first call of newImage
	first  []piece        // the initial contents, as pieces of the inventory's image
	free   []unsafe.Pointer
}

// image returns an image with any contents.
func (s *selection) image() unsafe.Pointer {
	if n := len(s.free); n > 0 {
		image := s.free[n-1]
		s.free = s.free[:n-1]
		return image
	}
	return toolchain.newImage(s.size, s.mask, &s.typ)
}

// A suspect is a piece of which the current run finds out whether programs change it. So it is exchanged, and compared
// after each step of a program.
type suspect struct {
	piece   int
	place   uintptr // in images
	changed bool    // in a run that did not exchange it: by a program or by the simulation
	fresh   bool    // it had its initial contents when that run began
	left    []byte  // its contents when that run ended
}

// shared are packages with one set of variables for all programs and the simulation: those of
// the Go runtime, those that test and simulate, and those with tables that never change.
var shared = []string{
	"runtime", "internal", "sync", "syscall", "os", "time", "testing", "flag", "reflect", "unique", "weak", "iter", "unicode", "vendor", "crypto",
	"math/big", "debug", "compress", "go", "type", "encoding/json", "strconv", "hash", "errors", "context", "bufio", "sort", "slices",
	"seedbed.example", "github.com/anishathalye/porcupine", "pgregory.net/rapid",
}

// locking are those of the shared packages that lock something in package variables and call others
// meanwhile.
var locking = []string{
	"encoding/json.", "reflect.", "unique.", "crypto/", "compress/", "time.", "internal/godebug.", "internal/sync.(*HashTrieMap",
}

// holdsSharedLock reports whether the current goroutine may hold a lock that all programs share. If its
// machine crashed then, it would stay locked.
func holdsSharedLock() bool {
	var returns [100]uintptr
	n := toolchain.calls(returns[:])
	if n < len(returns) && !slices.ContainsFunc(returns[:n], func(pc uintptr) bool { return !harmless[pc] }) {
		return false
	}
	var stack [1000]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack[:])])
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		if slices.ContainsFunc(locking, func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) }) {
			return true
		}
	}
	if n < len(returns) {
		for _, pc := range returns[:n] {
			harmless[pc] = true
		}
	}
	return false
}

// harmless has the return addresses of calls that were made while no such lock was held. Names of functions take long to
// find.
var harmless = make(map[uintptr]bool)

// exchanged are packages below shared ones with variables that programs change.
var exchanged = []string{"flag", "seedbed.example/examples", "seedbed.example/integrations", "seedbed.example/sim/machinetest"}

// exchangedVariables are such variables of other shared packages.
var exchangedVariables = []string{
	"os.Args", "os.Stdin", "os.Stdout", "os.Stderr", "syscall.env", "syscall.envs", "syscall.envOnce", "time.Local", "time.localLoc", "time.localOnce",
	"crypto/x509.once", "crypto/x509.systemRootsMu", "crypto/x509.systemRoots", "crypto/x509.systemRootsErr", "crypto/x509.fallbacksSet",
}

func isShared(symbol string) bool {
	slash := strings.LastIndexByte(symbol, '/') + 1
	dot := strings.IndexByte(symbol[slash:], '.')
	if dot < 0 || strings.HasPrefix(symbol, "go:") || strings.HasPrefix(symbol, "type:") {
		return true
	}
	if slices.Contains(exchangedVariables, symbol) {
		return false
	}
	// The runtime fills the caches of type assertions and type switches at random moments.
	if rest := symbol[slash+dot:]; strings.HasPrefix(rest, "..typeAssert.") || strings.HasPrefix(rest, "..interfaceSwitch.") {
		return true
	}
	within := func(dirs []string) bool {
		return slices.ContainsFunc(dirs, func(dir string) bool {
			rest, ok := strings.CutPrefix(symbol[:slash+dot], dir)
			return ok && (rest == "" || rest[0] == '/' || rest[0] == '_')
		})
	}
	return within(shared) && !within(exchanged)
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

// suspectAll makes the next run find all pieces that programs change.
func (v *inventory) suspectAll() {
	known := v.suspects
	v.suspects = nil
	for _, i := range v.order {
		s := suspect{piece: i}
		if len(known) > 0 && known[0].piece == i {
			s, known = known[0], known[1:]
		}
		v.suspects = append(v.suspects, s)
	}
}

// watch adds a piece to watched. Pieces that are close to each other become one stretch.
func (v *inventory) watch(i int) {
	const near, longest = 64, 4096
	p := &v.pieces[i]
	place := uintptr(0)
	if n := len(v.watched); n > 0 {
		last := &v.watched[n-1]
		if p.address <= last.end()+near && p.end() <= last.address+longest {
			last.size = max(p.end(), last.end()) - last.address
			last.pieces = append(last.pieces, i)
			return
		}
		place = last.place + last.size
	}
	v.watched = append(v.watched, stretch{piece{address: p.address, size: p.size, place: place}, []int{i}})
}

// choose returns the pieces that are exchanged, and watches the others.
func (v *inventory) choose() *selection {
	s := &selection{size: 8}
	v.watched = nil
	suspects := v.suspects
	chosen := -1 // the last one
	for _, i := range v.order {
		p := v.pieces[i]
		if len(suspects) > 0 && suspects[0].piece == i {
			suspects[0].place = s.size
			suspects = suspects[1:]
		} else if !v.changes[i] {
			if !v.own[i] {
				v.watch(i)
			}
			continue
		}
		old := p.place
		p.place = s.size
		s.size += (p.size + 7) &^ 7
		s.mask = append(s.mask, make([]byte, int(s.size/64)+1-len(s.mask))...)
		for at := uintptr(0); p.pointers && at < p.size; at += 8 {
			if v.pointerAt(old + at) {
				word := (p.place + at) / 8
				s.mask[word/8] |= 1 << (word % 8)
			}
		}
		joins := i > 0 && v.parts[i] > 0 && chosen == i-1 // the one before is a part of the same object
		chosen = i
		s.pieces = add(s.pieces, p, joins)
		p.address = uintptr(v.initial) + old
		s.first = add(s.first, p, joins)
	}
	size := uintptr(0)
	if n := len(v.watched); n > 0 {
		size = v.watched[n-1].place + v.watched[n-1].size
	}
	v.before = make([]byte, size)
	return s
}

// add appends a piece, or makes the last one longer.
func add(pieces []piece, p piece, joins bool) []piece {
	if !joins {
		return append(pieces, p)
	}
	last := &pieces[len(pieces)-1]
	last.size += p.size
	last.pointers = last.pointers || p.pointers
	return pieces
}

// initially returns the contents that a piece had when the inventory was made.
func (v *inventory) initially(i int) []byte {
	return unsafe.Slice((*byte)(unsafe.Add(v.initial, v.pieces[i].place)), v.pieces[i].size)
}

// search notes which suspects the program has changed that has just run.
func (v *inventory) search() {
	for _, s := range v.suspects {
		v.compare(s.piece, v.pieces[s.piece].memory())
	}
}

// searchImage is search for a program whose variables are in an image.
func (v *inventory) searchImage(image unsafe.Pointer) {
	for _, s := range v.suspects {
		v.compare(s.piece, unsafe.Slice((*byte)(unsafe.Add(image, s.place)), v.pieces[s.piece].size))
	}
}

// compare notes whether a program has changed a piece, whose contents are now these.
func (v *inventory) compare(i int, now []byte) {
	if !v.changes[i] && !same(now, v.initially(i)) {
		v.changes[i] = true
	}
}

// begin notes the contents of the pieces that are not exchanged.
func (v *inventory) begin() {
	for i := range v.watched {
		s := &v.watched[i]
		keep(v.before[s.place:], s.memory())
	}
}

// end reports whether other pieces must be exchanged from now on. If a piece has changed that was
// not exchanged, or was missed, the next run finds out who changes it.
func (v *inventory) end(missed bool) bool {
	searched := len(v.suspects) > 0
	if searched {
		v.decide()
	}
	for i := range v.watched {
		s := &v.watched[i]
		all := v.before[s.place:][:s.size]
		if same(s.memory(), all) {
			continue
		}
		for _, n := range s.pieces {
			p := &v.pieces[n]
			if before := all[p.address-s.address:][:p.size]; !same(p.memory(), before) {
				left := make([]byte, p.size)
				keep(left, p.memory())
				v.suspects = append(v.suspects, suspect{piece: n, changed: true, fresh: bytes.Equal(before, v.initially(n)), left: left})
			}
		}
	}
	if missed && !searched {
		v.suspectAll()
	}
	return searched || len(v.suspects) > 0
}

// decide ends the search.
func (v *inventory) decide() {
	var pieces []int
	for _, s := range v.suspects {
		if s.changed {
			pieces = append(pieces, s.piece)
		}
	}
	v.completeVariables(pieces)
	// If programs have shared a piece, the run before may have taken another course than this one, and they may have changed
	// other pieces only there.
	disturbed := slices.ContainsFunc(pieces, func(i int) bool { return v.changes[i] })
	for _, s := range v.suspects {
		switch {
		case v.changes[s.piece]:
			if s.fresh { // the simulation should not see what a program has done to it
				toolchain.exchange(nil, v.initial, v.pieces[s.piece:s.piece+1])
			}
		case !s.changed:
		case disturbed && same(v.pieces[s.piece].memory(), s.left): // nobody has changed it again
			v.changes[s.piece] = true
		default:
			v.own[s.piece] = true
		}
	}
	v.suspects = nil
	v.write()
}

// completeVariables marks those of the pieces as changed by programs that belong to the same variable as another changed piece. Where a
// map, for example, has a new entry depends on those that it has already, so not each run changes each piece.
func (v *inventory) completeVariables(pieces []int) {
	variable := func(i int) string {
		name, _, _ := strings.Cut(v.names[i], " ")
		return name
	}
	changed := make(map[string]bool)
	for i := range v.pieces {
		if v.changes[i] {
			changed[variable(i)] = true
		}
	}
	for _, i := range pieces {
		if changed[variable(i)] {
			v.changes[i], v.own[i] = true, false
		}
	}
}

// cacheFile returns the path of the file with the names of the pieces that change, "" if there
// is no place for it. It has the build ID of the binary.
func cacheFile(executable *elf.File) string {
	dir, err := os.UserCacheDir()
	section := executable.Section(".note.go.buildid")
	if err != nil || section == nil {
		return ""
	}
	id, err := section.Data()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "seedbed", "variables", fmt.Sprintf("%x", sha256.Sum256(id))[:16])
}

// read reads the file of an earlier process. It reports whether there is one.
func (v *inventory) read() bool {
	text, err := os.ReadFile(v.file)
	if err != nil {
		return false
	}
	number := make(map[string]int, len(v.names))
	for i, name := range v.names {
		number[name] = i
	}
	for lines := bufio.NewScanner(bytes.NewReader(text)); lines.Scan(); {
		kind, name, _ := strings.Cut(lines.Text(), " ")
		if i, ok := number[name]; ok {
			v.changes[i], v.own[i] = kind == "program", kind == "simulation"
		}
	}
	var pieces []int
	for i, own := range v.own {
		if own {
			pieces = append(pieces, i)
		}
	}
	v.completeVariables(pieces)
	return true
}

// write writes the file for later processes. It is no failure if that is impossible.
func (v *inventory) write() {
	if v.file == "" {
		return
	}
	var text bytes.Buffer
	written := make(map[string]bool)
	for i, name := range v.names {
		if v.changes[i] {
			fmt.Fprintln(&text, "program", name)
		} else if v.own[i] {
			fmt.Fprintln(&text, "simulation", name)
		}
		written[name] = v.changes[i] || v.own[i]
	}
	// Objects on the heap may have other names in processes with another environment, which have noted them before.
	before, _ := os.ReadFile(v.file)
	for line := range strings.Lines(string(before)) {
		if _, name, _ := strings.Cut(strings.TrimSpace(line), " "); !written[name] {
			text.WriteString(line)
		}
	}
	if os.MkdirAll(filepath.Dir(v.file), 0o777) != nil {
		return
	}
	temporary := fmt.Sprintf("%s.%d", v.file, os.Getpid())
	if os.WriteFile(temporary, text.Bytes(), 0o666) == nil {
		_ = os.Rename(temporary, v.file)
	}
}
