//go:build linux && (amd64 || arm64)

package linux_test

import (
	"encoding/binary"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
	"unsafe"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/tcp"
	"seedbed.example/sim/choice"
)

// A diskHost is the host of a kernel that uses its disk. One goroutine at a time is in the kernel.
type diskHost struct {
	sync.Mutex
	disk    *simdisk.Disk
	now     time.Duration
	points  []string
	output  strings.Builder
	blocked chan struct{} // if not nil, gets a value for each call that blocks
}

func newDiskHost(source choice.Source) *diskHost {
	m := &diskHost{}
	m.disk = simdisk.New(source, "node 1", m)
	m.disk.SetClock(m.Elapsed)
	return m
}

func (m *diskHost) Spend(d time.Duration)           { m.now += d }
func (m *diskHost) Send(int, any)                   {}
func (m *diskHost) KeepsConnections() bool          { return false }
func (m *diskHost) NewTimer(func()) tcp.Timer       { return nil }
func (m *diskHost) Now() time.Time                  { return time.Unix(15e8, 0).Add(m.now) }
func (m *diskHost) Elapsed() time.Duration          { return m.now }
func (m *diskHost) Disk() *simdisk.Disk             { return m.disk }
func (m *diskHost) Nodes() []string                 { return []string{"", "one", "two"} }
func (m *diskHost) Point(name string)               { m.points = append(m.points, name) }
func (m *diskHost) Output(descriptor int, p []byte) { fmt.Fprintf(&m.output, "%d:%s", descriptor, p) }
func (m *diskHost) Random(p []byte)                 { clear(p) }
func (m *diskHost) Sleep(d time.Duration)           { m.now += d }
func (m *diskHost) Wake(w *linux.Waiter)            { close(w.Goroutine.(chan struct{})) }
func (m *diskHost) Block(w *linux.Waiter) {
	awake := make(chan struct{})
	w.Goroutine = awake
	m.Unlock()
	if m.blocked != nil {
		m.blocked <- struct{}{}
	}
	<-awake
	m.Lock()
}

// A caller makes system calls, of the real kernel or of a simulated one.
type caller func(number uintptr, args [6]uintptr) (uintptr, syscall.Errno)

// realKernel repeats a call that a signal has interrupted. The Go runtime sends those at any time.
func realKernel(number uintptr, a [6]uintptr) (uintptr, syscall.Errno) {
	for {
		r, _, errno := syscall.Syscall6(number, a[0], a[1], a[2], a[3], a[4], a[5])
		if errno != syscall.EINTR {
			return r, errno
		}
	}
}

func simulated(m *diskHost) caller {
	k := linux.New(m, 1)
	return func(number uintptr, args [6]uintptr) (uintptr, syscall.Errno) {
		m.Lock()
		defer m.Unlock()
		return k.Call(&linux.Call{Number: number, Args: args})
	}
}

// signatures are the calls that a script can make, and what their arguments are: a descriptor, a
// number, a string, the data to write, or where the answer goes.
var signatures = map[string]signature{
	"openat":      {syscall.SYS_OPENAT, "fd string int int"},
	"close":       {syscall.SYS_CLOSE, "fd"},
	"read":        {syscall.SYS_READ, "fd buffer"},
	"write":       {syscall.SYS_WRITE, "fd data"},
	"pread":       {syscall.SYS_PREAD64, "fd buffer int"},
	"pwrite":      {syscall.SYS_PWRITE64, "fd data int"},
	"readv":       {syscall.SYS_READV, "fd vectors int"},
	"writev":      {syscall.SYS_WRITEV, "fd vectors int"},
	"preadv":      {syscall.SYS_PREADV, "fd vectors int int"},
	"pwritev":     {syscall.SYS_PWRITEV, "fd vectors int int"},
	"lseek":       {syscall.SYS_LSEEK, "fd int int"},
	"fstat":       {syscall.SYS_FSTAT, "fd stat"},
	"fstatat":     {fstatat, "fd string stat int"},
	"faccessat":   {syscall.SYS_FACCESSAT, "fd string int"},
	"faccessat2":  {439, "fd string int int"},
	"fsync":       {syscall.SYS_FSYNC, "fd"},
	"sync":        {syscall.SYS_SYNC, ""},
	"sleep":       {syscall.SYS_NANOSLEEP, "duration none"},
	"fdatasync":   {syscall.SYS_FDATASYNC, "fd"},
	"syncrange":   {syscall.SYS_SYNC_FILE_RANGE, "fd int int int"},
	"ftruncate":   {syscall.SYS_FTRUNCATE, "fd int"},
	"truncate":    {syscall.SYS_TRUNCATE, "string int"},
	"fallocate":   {syscall.SYS_FALLOCATE, "fd int int int"},
	"flock":       {syscall.SYS_FLOCK, "fd int"},
	"fcntl":       {syscall.SYS_FCNTL, "fd int int"},
	"lock":        {syscall.SYS_FCNTL, "fd int flock"},
	"dup":         {syscall.SYS_DUP, "fd"},
	"dup3":        {syscall.SYS_DUP3, "fd fd int"},
	"getdents":    {syscall.SYS_GETDENTS64, "fd entries"},
	"mkdirat":     {syscall.SYS_MKDIRAT, "fd string int"},
	"unlinkat":    {syscall.SYS_UNLINKAT, "fd string int"},
	"renameat":    {syscall.SYS_RENAMEAT, "fd string fd string"},
	"renameat2":   {renameat2, "fd string fd string int"},
	"linkat":      {syscall.SYS_LINKAT, "fd string fd string int"},
	"symlinkat":   {syscall.SYS_SYMLINKAT, "string fd string"},
	"readlinkat":  {syscall.SYS_READLINKAT, "fd string buffer"},
	"fchmod":      {syscall.SYS_FCHMOD, "fd int"},
	"fchmodat":    {syscall.SYS_FCHMODAT, "fd string int"},
	"fchown":      {syscall.SYS_FCHOWN, "fd int int"},
	"fchownat":    {syscall.SYS_FCHOWNAT, "fd string int int int"},
	"utimensat":   {syscall.SYS_UTIMENSAT, "fd string times int"},
	"getcwd":      {syscall.SYS_GETCWD, "buffer"},
	"chdir":       {syscall.SYS_CHDIR, "string"},
	"fchdir":      {syscall.SYS_FCHDIR, "fd"},
	"statfs":      {syscall.SYS_STATFS, "string statfs"},
	"fstatfs":     {syscall.SYS_FSTATFS, "fd statfs"},
	"mmap":        {syscall.SYS_MMAP, "none int int int fd int"},
	"munmap":      {syscall.SYS_MUNMAP, "address int"},
	"mremap":      {syscall.SYS_MREMAP, "address int int int"},
	"msync":       {syscall.SYS_MSYNC, "address int int"},
	"mprotect":    {syscall.SYS_MPROTECT, "address int int"},
	"madvise":     {syscall.SYS_MADVISE, "address int int"},
	"ioctlint":    {syscall.SYS_IOCTL, "fd int offset"},
	"close_range": {436, "fd fd int"},
	"mknodat":     {syscall.SYS_MKNODAT, "fd string int int"},
	"statx":       {statx, "fd string int int statx"},
	"syncfs":      {syncfs, "fd"},
	"fadvise":     {syscall.SYS_FADVISE64, "fd int int int"},
	"readahead":   {syscall.SYS_READAHEAD, "fd int int"},
	"sendfile":    {syscall.SYS_SENDFILE, "fd fd offset int"},
	"copyrange":   {copyRange, "fd offset fd offset int int"},
	"preadv2":     {preadv2, "fd vectors int int none int"},
	"setxattr":    {syscall.SYS_SETXATTR, "string string data int"},
	"lsetxattr":   {syscall.SYS_LSETXATTR, "string string data int"},
	"getxattr":    {syscall.SYS_GETXATTR, "string string buffer"},
	"fgetxattr":   {syscall.SYS_FGETXATTR, "fd string buffer"},
	"listxattr":   {syscall.SYS_LISTXATTR, "string buffer"},
	"removexattr": {syscall.SYS_REMOVEXATTR, "string string"},
	"umask":       {syscall.SYS_UMASK, "int"},
	"ioctl":       {syscall.SYS_IOCTL, "fd int buffer"},
}

type signature struct {
	number uintptr
	args   string
}

// constants are the names that scripts use for numbers.
var constants = map[string]int{
	"O_RDONLY": syscall.O_RDONLY, "O_WRONLY": syscall.O_WRONLY, "O_RDWR": syscall.O_RDWR, "O_CREAT": syscall.O_CREAT,
	"O_EXCL": syscall.O_EXCL, "O_TRUNC": syscall.O_TRUNC, "O_APPEND": syscall.O_APPEND, "O_DIRECTORY": syscall.O_DIRECTORY,
	"O_NOFOLLOW": syscall.O_NOFOLLOW, "O_SYNC": syscall.O_SYNC, "O_DSYNC": syscall.O_DSYNC, "O_CLOEXEC": syscall.O_CLOEXEC,
	"O_NONBLOCK": syscall.O_NONBLOCK, "O_PATH": 0x200000,
	"AT_REMOVEDIR": 0x200, "AT_SYMLINK_NOFOLLOW": 0x100, "AT_SYMLINK_FOLLOW": 0x400, "AT_EMPTY_PATH": 0x1000,
	"SEEK_SET": 0, "SEEK_CUR": 1, "SEEK_END": 2, "SEEK_DATA": 3, "SEEK_HOLE": 4,
	"LOCK_SH": syscall.LOCK_SH, "LOCK_EX": syscall.LOCK_EX, "LOCK_UN": syscall.LOCK_UN, "LOCK_NB": syscall.LOCK_NB,
	"F_GETFL": syscall.F_GETFL, "F_SETFL": syscall.F_SETFL, "F_GETFD": syscall.F_GETFD, "F_SETFD": syscall.F_SETFD,
	"F_DUPFD": syscall.F_DUPFD, "F_DUPFD_CLOEXEC": syscall.F_DUPFD_CLOEXEC,
	"F_GETLK": syscall.F_GETLK, "F_SETLK": syscall.F_SETLK, "F_OFD_GETLK": 36, "F_OFD_SETLK": 37, "F_SETLKW": syscall.F_SETLKW, "F_OFD_SETLKW": 38,
	"F_RDLCK": syscall.F_RDLCK, "F_WRLCK": syscall.F_WRLCK, "F_UNLCK": syscall.F_UNLCK,
	"UTIME_NOW": 1<<30 - 1, "UTIME_OMIT": 1<<30 - 2, "NOREPLACE": 1, "KEEP_SIZE": 1, "PUNCH_HOLE": 2,
	"PROT_READ": syscall.PROT_READ, "PROT_WRITE": syscall.PROT_WRITE, "MAP_SHARED": syscall.MAP_SHARED,
	"MAP_PRIVATE": syscall.MAP_PRIVATE, "MAP_ANON": syscall.MAP_ANON, "MREMAP_MAYMOVE": 1, "MS_SYNC": 4, "MS_ASYNC": 1,
	"MADV_RANDOM": 1, "MADV_REMOVE": 9, "EXCHANGE": 2, "ZERO_RANGE": 0x10, "O_TMPFILE": 0x400000 | syscall.O_DIRECTORY,
	"FIONREAD": 0x541b, "FIONBIO": 0x5421, "FIONCLEX": 0x5450, "XATTR_CREATE": 1, "XATTR_REPLACE": 2,
	"TCGETS": syscall.TCGETS, "AT": -100, "BAD": 999999,
}

// A script is a sequence of calls that is run by one kernel.
type script struct {
	call    caller
	real    bool           // the kernel is that of this computer
	names   map[string]int // of descriptors
	keep    []any          // memory that calls use
	results []func(result int) string
	words   []string
	opened  []uintptr // descriptors
	mapped  []uintptr // addresses
}

// mappedLength is how much memory reset unmaps.
const mappedLength = 400000

// reset closes all descriptors and mappings.
func (s *script) reset() {
	for _, number := range s.opened {
		s.call(syscall.SYS_CLOSE, [6]uintptr{number})
	}
	for _, address := range s.mapped {
		s.call(syscall.SYS_MUNMAP, [6]uintptr{address, mappedLength})
	}
	s.opened, s.mapped = nil, nil
}

// run makes the call of a line, such as "f = openat AT log O_RDWR|O_CREAT 0644", and returns the
// answer.
func (s *script) run(line string) string {
	name, rest, named := strings.Cut(line, " = ")
	if !named {
		rest = line
	}
	s.words = splitWords(rest)
	call := s.words[0]
	s.words, s.results, s.keep = s.words[1:], nil, nil
	if call == "load" || call == "store" {
		return s.memory(call == "store")
	}
	signature, ok := signatures[call]
	if !ok {
		panic("unknown call: " + line)
	}
	var args []uintptr
	for _, kind := range strings.Fields(signature.args) {
		args = append(args, s.argument(kind)...)
	}
	if len(s.words) > 0 {
		panic("too many arguments: " + line)
	}
	var all [6]uintptr
	copy(all[:], args)
	result, errno := s.call(signature.number, all)
	defer runtime.KeepAlive(s.keep)
	if errno != 0 {
		if named {
			s.names[name] = -1
		}
		return errno.Error()
	}
	if call == "close" { // another file may get the number
		for name, number := range s.names {
			if number == int(args[0]) {
				s.names[name] = -1
			}
		}
	}
	var answer []string
	if named {
		s.names[name] = int(result)
		if call == "mmap" {
			s.mapped = append(s.mapped, result)
		} else {
			s.opened = append(s.opened, result)
		}
	} else {
		answer = append(answer, fmt.Sprint(int(result)))
	}
	for _, r := range s.results {
		answer = append(answer, r(int(result)))
	}
	return strings.Join(answer, " ")
}

// memory reads or writes memory that was mapped: "load m 10 5" reads 5 bytes at offset 10 of m.
func (s *script) memory(write bool) string {
	mapped, offset := s.names[s.next()], s.number()
	if mapped <= 0 {
		return "not mapped"
	}
	address := uintptr(mapped + offset)
	start := *(**byte)(unsafe.Pointer(&address))
	if !write {
		return summary(unsafe.Slice(start, s.number()))
	}
	text := s.text()
	copy(unsafe.Slice(start, len(text)), text)
	return ""
}

// splitWords splits a line at spaces outside quotes.
func splitWords(line string) (words []string) {
	for line = strings.TrimSpace(line); line != ""; line = strings.TrimSpace(line) {
		if line[0] == '"' {
			quoted, _ := strconv.QuotedPrefix(line)
			words, line = append(words, quoted), line[len(quoted):]
			continue
		}
		word, rest, _ := strings.Cut(line, " ")
		words, line = append(words, word), rest
	}
	return words
}

func (s *script) next() string {
	if len(s.words) == 0 {
		return "0"
	}
	word := s.words[0]
	s.words = s.words[1:]
	return word
}

// number returns the value of a word like "12", "0644" or "O_RDWR|O_CREAT".
func (s *script) number() int {
	n := 0
	for name := range strings.SplitSeq(s.next(), "|") {
		if value, ok := constants[name]; ok {
			n |= value
			continue
		}
		value, err := strconv.ParseInt(name, 0, 64)
		if err != nil {
			panic(err)
		}
		n |= int(value)
	}
	return n
}

// text returns a string. "x*5000" is repeated.
func (s *script) text() string {
	word := s.next()
	if text, err := strconv.Unquote(word); err == nil {
		return text
	}
	if text, count, ok := strings.Cut(word, "*"); ok {
		n, _ := strconv.Atoi(count)
		return strings.Repeat(text, n)
	}
	return word
}

// address returns the address of memory for a call.
func address[T any](s *script, p *T) uintptr {
	s.keep = append(s.keep, p)
	return uintptr(unsafe.Pointer(p))
}

func (s *script) bytes(p []byte) uintptr {
	s.keep = append(s.keep, p)
	return uintptr(unsafe.Pointer(unsafe.SliceData(p)))
}

func (s *script) answer(f func(result int) string) { s.results = append(s.results, f) }

// argument returns what a call gets for the next words of the line.
func (s *script) argument(kind string) []uintptr {
	switch kind {
	case "none":
		return []uintptr{0}
	case "fd":
		if number, ok := s.names[s.words[0]]; ok {
			s.next()
			return []uintptr{uintptr(number)}
		}
		return []uintptr{uintptr(s.number())}
	case "address":
		return []uintptr{uintptr(s.names[s.next()] + s.number())}
	case "int":
		return []uintptr{uintptr(s.number())}
	case "string":
		return []uintptr{s.bytes([]byte(s.text() + "\x00"))}
	case "data":
		p := []byte(s.text())
		return []uintptr{s.bytes(p), uintptr(len(p))}
	case "buffer":
		p := make([]byte, s.number())
		s.answer(func(n int) string { return summary(p[:min(n, len(p))]) })
		return []uintptr{s.bytes(p), uintptr(len(p))}
	case "vectors":
		return s.vectors()
	case "entries":
		p := make([]byte, s.number())
		s.answer(func(n int) string { return entries(p[:n]) })
		return []uintptr{s.bytes(p), uintptr(len(p))}
	case "stat":
		st := new(syscall.Stat_t)
		s.answer(func(int) string { return s.describe(st) })
		return []uintptr{address(s, st)}
	case "statx":
		p := make([]byte, 256)
		s.answer(func(int) string {
			owner := s.owner(binary.NativeEndian.Uint32(p[20:]), binary.NativeEndian.Uint32(p[24:]))
			return fmt.Sprintf("links %x owner %s mode %x size %x", p[16:20], owner, p[28:30], p[40:48])
		})
		return []uintptr{s.bytes(p)}
	case "offset": // a number that the call may change; "none" for nil
		if s.words[0] == "none" {
			s.next()
			return []uintptr{0}
		}
		n := new(int64(s.number()))
		s.answer(func(int) string { return fmt.Sprint("at ", *n) })
		return []uintptr{address(s, n)}
	case "statfs":
		st := new(syscall.Statfs_t)
		s.answer(func(int) string { return fmt.Sprint(st.Namelen, st.Bsize, st.Blocks >= st.Bfree) })
		return []uintptr{address(s, st)}
	case "times":
		t := &[2]syscall.Timespec{{Sec: 1e9, Nsec: int64(s.number())}, {Sec: 2e9, Nsec: int64(s.number())}}
		return []uintptr{address(s, t)}
	case "duration":
		return []uintptr{address(s, &syscall.Timespec{Sec: int64(s.number())})}
	case "flock":
		l := &syscall.Flock_t{Type: int16(s.number()), Whence: int16(s.number()), Start: int64(s.number()), Len: int64(s.number())}
		s.answer(func(int) string { return fmt.Sprint(l.Type, l.Whence, l.Start, l.Len, l.Pid > 0, l.Pid < 0) })
		return []uintptr{address(s, l)}
	}
	panic("unknown kind of argument: " + kind)
}

// vectors returns struct iovecs for all remaining strings of the line up to one that is a number.
func (s *script) vectors() []uintptr {
	var vectors []syscall.Iovec
	var parts [][]byte
	for len(s.words) > 0 && s.words[0][0] == '"' {
		p := []byte(s.text())
		v := syscall.Iovec{Base: unsafe.SliceData(p)}
		v.SetLen(len(p))
		vectors, parts = append(vectors, v), append(parts, p)
	}
	s.answer(func(int) string { return fmt.Sprintf("%q", parts) })
	s.keep = append(s.keep, vectors)
	return []uintptr{uintptr(unsafe.Pointer(unsafe.SliceData(vectors))), uintptr(len(vectors))}
}

// summary shows data. Many equal bytes are shown as one and their number.
func summary(p []byte) string {
	var parts []string
	begin := 0 // of the bytes that are not shown yet
	show := func(end int) {
		if end > begin {
			parts = append(parts, strings.ReplaceAll(strings.Trim(strconv.Quote(string(p[begin:end])), `"`), " ", "_"))
		}
	}
	for i := 0; i < len(p); {
		n := 1
		for i+n < len(p) && p[i+n] == p[i] {
			n++
		}
		if i += n; n > 3 {
			show(i - n)
			parts = append(parts, fmt.Sprintf("%q*%d", p[i-1], n))
			begin = i
		}
	}
	show(len(p))
	return strings.Join(parts, "+")
}

// describe returns what is the same for all file systems. Directories have different sizes.
func (s *script) describe(st *syscall.Stat_t) string {
	size, links := st.Size, uint64(st.Nlink)
	if st.Mode&syscall.S_IFMT == syscall.S_IFDIR {
		size, links = 0, 0
	}
	times := ""
	for _, t := range []syscall.Timespec{st.Atim, st.Mtim} {
		if t.Sec == 1e9 || t.Sec == 2e9 { // set by utimensat
			times += fmt.Sprint(" ", t.Sec, " ", t.Nsec)
		}
	}
	return fmt.Sprintf("mode %o size %d links %d owner %s%s", st.Mode, size, links, s.owner(st.Uid, st.Gid), times)
}

// owner describes that of a file. The simulated process is root, so the user of the real one counts as root too.
func (s *script) owner(uid, gid uint32) string {
	const unmapped = 65534 // a user namespace shows this for root, who owns the devices
	own := int(uid) == syscall.Geteuid() && int(gid) == syscall.Getegid()
	if s.real && (own || uid == unmapped) {
		return "0 0"
	}
	return fmt.Sprint(uid, gid)
}

// entries returns the names and types in a list of directory entries, sorted.
func entries(p []byte) string {
	var names []string
	for len(p) > 0 {
		length := binary.NativeEndian.Uint16(p[16:])
		name, _, _ := strings.Cut(string(p[19:length]), "\x00")
		names = append(names, fmt.Sprint(name, ":", p[18]))
		p = p[length:]
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}
