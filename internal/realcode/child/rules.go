//go:build linux && (amd64 || arm64)

package child

import (
	"syscall"
	"unsafe"

	"seedbed.example/internal/realcode/linux"
)

// A rule says which memory the child attaches to a call. Rules only save round trips: the parent asks for what is missing.
type rule struct{ kind, arg, size uint16 }

const (
	fixedRule   = 1 + iota // size is a number of bytes
	stringRule             // the memory ends with a zero byte
	countedRule            // size is the argument that has the number of bytes
	vectorRule             // a list of struct iovec; size is the argument that has their number
	answersRule            // no memory: size says what the call does. It is the last rule of a call.
	flockRule              // as fixedRule, if the command of fcntl is one for locks
)

// What a call does, for the child.
const (
	reads = 1 + iota
	writes
	closes
	controls
	tunes
	blocks
)

var rules = func() (all [512][3]rule) {
	fixed := func(arg uint16, size uintptr) rule { return rule{fixedRule, arg, uint16(size)} }
	path := func(arg uint16) rule { return rule{stringRule, arg, 0} }
	counted := func(arg uint16) rule { return rule{countedRule, arg, arg + 1} }
	answers := func(what uint16) rule { return rule{answersRule, 0, what} }
	stat := unsafe.Sizeof(syscall.Stat_t{})
	for number, list := range map[uintptr][3]rule{
		syscall.SYS_READ:        {2: answers(reads)},
		syscall.SYS_WRITE:       {counted(1), 2: answers(writes)},
		syscall.SYS_CLOSE:       {2: answers(closes)},
		syscall.SYS_FCNTL:       {{flockRule, 2, uint16(unsafe.Sizeof(syscall.Flock_t{}))}, 2: answers(controls)},
		syscall.SYS_FSYNC:       {2: answers(blocks)},
		syscall.SYS_FDATASYNC:   {2: answers(blocks)},
		syscall.SYS_PRLIMIT64:   {fixed(2, 16), fixed(3, 16)},
		syscall.SYS_PWRITE64:    {counted(1)},
		syscall.SYS_WRITEV:      {{vectorRule, 1, 2}},
		syscall.SYS_CONNECT:     {counted(1)},
		syscall.SYS_BIND:        {counted(1)},
		syscall.SYS_SENDTO:      {counted(1), counted(4)},
		syscall.SYS_RECVFROM:    {fixed(5, 4)},
		syscall.SYS_GETSOCKNAME: {fixed(2, 4)},
		syscall.SYS_GETPEERNAME: {fixed(2, 4)},
		syscall.SYS_ACCEPT4:     {fixed(2, 4)},
		syscall.SYS_SETSOCKOPT:  {counted(3), 2: answers(tunes)},
		syscall.SYS_GETSOCKOPT:  {fixed(4, 4)},
		syscall.SYS_SENDMSG:     {fixed(1, syscall.SizeofMsghdr)},
		syscall.SYS_RECVMSG:     {fixed(1, syscall.SizeofMsghdr)},
		syscall.SYS_FSTAT:       {fixed(1, stat)},
		numberFstatat:           {path(1), fixed(2, stat)},
		syscall.SYS_OPENAT:      {path(1)},
		syscall.SYS_MKDIRAT:     {path(1)},
		syscall.SYS_UNLINKAT:    {path(1)},
		syscall.SYS_READLINKAT:  {path(1)},
		syscall.SYS_RENAMEAT:    {path(1), path(3)},
	} {
		all[number] = list
	}
	// C libraries use calls that Go does not, some of which only amd64 has.
	byName := map[string][3]rule{
		"accept":    {fixed(2, 4)},
		"access":    {path(0)},
		"epoll_ctl": {fixed(3, unsafe.Sizeof(syscall.EpollEvent{}))},
		"lstat":     {path(0), fixed(1, stat)},
		"open":      {path(0)},
		"rename":    {path(0), path(1)},
		"stat":      {path(0), fixed(1, stat)},
		"statx":     {path(1), fixed(4, 256)},
		"unlink":    {path(0)},
	}
	for name, list := range byName {
		if number, ok := linux.NumberOf(name); ok {
			all[number] = list
		}
	}
	return all
}()
