//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"math"
	"slices"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

// A lock is a lock on a part of a file. Locks of flock and of fcntl do not see each other.
type lock struct {
	node      *simdisk.Inode
	owner     *descriptor // nil if a process owns it
	process   int         // the ID of that process, or else 0
	flock     bool
	exclusive bool
	from, to  int64
}

// conflicts reports whether two locks cannot exist at the same time.
func (l *lock) conflicts(other *lock) bool {
	return l.node == other.node && !l.sameOwner(other) && l.flock == other.flock &&
		(l.exclusive || other.exclusive) && l.from < other.to && other.from < l.to
}

// sameOwner reports whether two locks on a file belong together: one replaces the other.
func (l *lock) sameOwner(other *lock) bool {
	return l.node == other.node && l.owner == other.owner && l.process == other.process && l.flock == other.flock
}

// without returns the parts of a lock that are not in the range of another one.
func (l lock) without(other *lock) (parts []lock) {
	before, after := l, l
	before.to, after.from = min(l.to, other.from), max(l.from, other.to)
	for _, part := range []lock{before, after} {
		if part.from < part.to {
			parts = append(parts, part)
		}
	}
	return parts
}

// locks are all locks of a machine, and the goroutines that wait for one.
type locks struct {
	held    []lock // those of an owner on a file are together, in the order of the file
	waiters []*Waiter
	wanted  []*lock // by those

	ofOpenFiles bool // the program has used such locks, so one of its processes can be in its own way
}

// obstacle returns the first lock that conflicts with l, nil if there is none.
func (s *locks) obstacle(l *lock) *lock {
	if i := slices.IndexFunc(s.held, func(held lock) bool { return held.conflicts(l) }); i >= 0 {
		return &s.held[i]
	}
	return nil
}

// wouldDeadlock reports whether the process that wants a lock is one for which its holder waits, directly or not. As in
// Linux, that is asked only about the locks of processes.
func (s *locks) wouldDeadlock(l *lock) bool {
	next := l
	for range len(s.wanted) + 1 {
		held := s.obstacle(next)
		if held == nil || held.process == 0 {
			return false
		}
		if held.process == l.process {
			return true
		}
		i := slices.IndexFunc(s.wanted, func(w *lock) bool { return w.process == held.process })
		if i < 0 {
			return false
		}
		next = s.wanted[i]
	}
	return false
}

// set replaces what the owner of l has locked of the same bytes: by l, or by nothing.
func (s *locks) set(l lock, locked bool) {
	var others, own []lock
	place := -1 // of the owner's locks
	for _, held := range s.held {
		if !held.sameOwner(&l) {
			others = append(others, held)
			continue
		}
		if place < 0 {
			place = len(others)
		}
		if locked && held.exclusive == l.exclusive && held.from <= l.to && l.from <= held.to { // they become one
			l.from, l.to = min(l.from, held.from), max(l.to, held.to)
		} else {
			own = append(own, held.without(&l)...)
		}
	}
	if locked {
		own = append(own, l)
	}
	if place < 0 {
		place = len(others)
	}
	slices.SortFunc(own, func(a, b lock) int { return cmp.Compare(a.from, b.from) })
	s.held = slices.Insert(others, place, own...)
}

// acquire locks, or waits until that is possible.
func (k *Kernel) acquire(l lock, wait bool) syscall.Errno {
	if l.flock && !slices.Contains(k.locks.held, l) { // a lock that is to change is given up first
		k.unlock(l)
	}
	for k.locks.obstacle(&l) != nil {
		if !wait {
			return syscall.EAGAIN
		}
		if k.locks.wouldDeadlock(&l) {
			return syscall.EDEADLK
		}
		w := &Waiter{Interruptible: true}
		k.locks.waiters = append(k.locks.waiters, w)
		k.locks.wanted = append(k.locks.wanted, &l)
		k.host.Block(w)
		k.locks.wanted = slices.DeleteFunc(k.locks.wanted, func(other *lock) bool { return other == &l })
		if w.Interrupted {
			return restartable
		}
	}
	k.locks.set(l, true)
	k.wakeLockers() // the lock may be weaker than the one before
	return 0
}

func (k *Kernel) unlock(l lock) {
	k.locks.set(l, false)
	k.wakeLockers()
}

// wakeLockers lets all goroutines that wait for a lock try again.
func (k *Kernel) wakeLockers() {
	waiters := k.locks.waiters
	k.locks.waiters = nil
	for _, w := range waiters {
		k.host.Wake(w)
	}
}

// removeLocks releases the locks that end with a descriptor. Those of the process on a file end
// when any descriptor of the file is closed.
func (k *Kernel) removeLocks(ended func(*lock) bool) {
	before := len(k.locks.held)
	k.locks.held = slices.DeleteFunc(k.locks.held, func(l lock) bool { return ended(&l) })
	if len(k.locks.held) < before {
		k.wakeLockers()
	}
}

var _ = register(table{"flock": full(onFile(0, (*Kernel).flock))})

func (k *Kernel) flock(c *Call, d *descriptor, f *file) (uintptr, syscall.Errno) {
	l := lock{node: f.node, owner: d, flock: true, to: math.MaxInt64}
	switch how := c.Int(1); how &^ syscall.LOCK_NB {
	case syscall.LOCK_UN:
		k.unlock(l)
		return 0, 0
	case syscall.LOCK_SH, syscall.LOCK_EX:
		l.exclusive = how&syscall.LOCK_EX != 0
		return 0, k.acquire(l, how&syscall.LOCK_NB == 0)
	}
	return 0, syscall.EINVAL
}

// Commands of fcntl for locks that belong to an open file and not to the process.
const (
	getFileLock     = 36
	setFileLock     = 37
	setFileLockWait = 38
)

// LocksOpenFile reports whether a call is fcntl with one of those commands.
func (c *Call) LocksOpenFile() bool {
	return c.Number == syscall.SYS_FCNTL && getFileLock <= c.Int(1) && c.Int(1) <= setFileLockWait
}

var lockCommands = []int{syscall.F_GETLK, syscall.F_SETLK, syscall.F_SETLKW, getFileLock, setFileLock, setFileLockWait}

// lockRange does the commands of fcntl for locks.
func (k *Kernel) lockRange(c *Call, d *descriptor, command int) (uintptr, syscall.Errno) {
	f, ok := d.object.(*file)
	if !ok || d.flags&pathOnly != 0 {
		return 0, syscall.EBADF
	}
	argument := value[syscall.Flock_t](c, 2)
	l := lock{node: f.node, process: k.relatives.id, exclusive: argument.Type == syscall.F_WRLCK}
	if command >= getFileLock {
		if argument.Pid != 0 {
			return 0, syscall.EINVAL
		}
		l.owner, l.process = d, 0
		k.locks.ofOpenFiles = true
	}
	var errno syscall.Errno
	if l.from, l.to, errno = f.lockedRange(argument); errno != 0 {
		return 0, errno
	}
	if command == syscall.F_GETLK || command == getFileLock {
		return 0, k.describeObstacle(&l, argument)
	}
	switch {
	case argument.Type == syscall.F_UNLCK:
		k.unlock(l)
		return 0, 0
	case argument.Type == syscall.F_RDLCK && !d.readable() || argument.Type == syscall.F_WRLCK && !d.writable():
		return 0, syscall.EBADF
	case argument.Type != syscall.F_RDLCK && argument.Type != syscall.F_WRLCK:
		return 0, syscall.EINVAL
	}
	return 0, k.acquire(l, command == syscall.F_SETLKW || command == setFileLockWait)
}

// lockedRange returns the bytes that an argument of fcntl is about.
func (f *file) lockedRange(l *syscall.Flock_t) (from, to int64, errno syscall.Errno) {
	from = l.Start
	switch l.Whence {
	case 0:
	case 1:
		from += f.position
	case 2:
		from += f.node.Size()
	default:
		return 0, 0, syscall.EINVAL
	}
	to = from + l.Len
	switch {
	case l.Len == 0:
		to = math.MaxInt64
	case l.Len < 0:
		from, to = to, from
	}
	if from < 0 {
		return 0, 0, syscall.EINVAL
	}
	if to < from {
		return 0, 0, syscall.EOVERFLOW
	}
	return from, to, 0
}

// describeObstacle tells which lock is in the way of l.
func (k *Kernel) describeObstacle(l *lock, answer *syscall.Flock_t) syscall.Errno {
	if answer.Type != syscall.F_RDLCK && answer.Type != syscall.F_WRLCK {
		return syscall.EINVAL
	}
	held := k.locks.obstacle(l)
	if held == nil {
		answer.Type = syscall.F_UNLCK
		return 0
	}
	*answer = syscall.Flock_t{Type: syscall.F_RDLCK, Start: held.from, Len: held.to - held.from, Pid: int32(held.process)}
	if held.exclusive {
		answer.Type = syscall.F_WRLCK
	}
	if held.to == math.MaxInt64 {
		answer.Len = 0
	}
	if held.owner != nil {
		answer.Pid = -1
	}
	return 0
}
