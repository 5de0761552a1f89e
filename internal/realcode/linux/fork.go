//go:build linux && (amd64 || arm64)

package linux

import (
	"maps"
	"slices"
	"syscall"
)

// relatives are the place of a process among the others.
type relatives struct {
	id, group, session int
	parent             *Kernel // nil if that is init, which collects its children at once

	ended  bool
	status syscall.WaitStatus
}

// The IDs of forks. The stub puts the number of a thread into the bits above them.
const firstForkID, lastForkID = 1000, 1<<14 - 1

const onlyNative = "Only a native program has children. They are never stopped, and their use of resources is 0."

var _ = register(table{
	"getppid": full((*Kernel).getppid),
	"getpgrp": full(func(k *Kernel, _ *Call) (uintptr, syscall.Errno) { return uintptr(k.relatives.group), 0 }),
	"getpgid": full(ofRelatives(func(r *relatives) int { return r.group })),
	"getsid":  full(ofRelatives(func(r *relatives) int { return r.session })),
	"setsid":  full((*Kernel).setsid),
	"setpgid": full((*Kernel).setpgid),
	"wait4":   partly((*Kernel).wait4, onlyNative),
	"waitid":  partly((*Kernel).waitid, onlyNative),
})

// ID returns the ID of the process.
func (k *Kernel) ID() int { return k.relatives.id }

// Fork returns a copy of the process, or nil if there are too many.
func (k *Kernel) Fork() *Kernel {
	const most = 256 // each is a real process
	if len(k.processes) >= most {
		return nil
	}
	child := &Kernel{
		system:      k.system,
		process:     k.process,
		relatives:   relatives{id: k.nextForkID(), group: k.relatives.group, session: k.relatives.session, parent: k},
		descriptors: k.descriptors,
		working:     k.current(),
		mappings:    slices.Clone(k.mappings),
		mapped:      slices.Clone(k.mapped),
		signals:     signals{native: true, actions: maps.Clone(k.signals.actions)},
	}
	child.process.started, child.process.seesProc = k.elapsed(), false
	child.process.unnamed = slices.Clone(k.process.unnamed)
	child.descriptors.others = slices.Clone(k.descriptors.others)
	for _, number := range k.descriptors.numbers() {
		k.descriptor(number).copies++
	}
	for _, d := range k.mapped {
		d.copies++
	}
	k.processes = append(k.processes, child)
	return child
}

func (k *Kernel) nextForkID() int {
	for {
		k.lastFork++
		if k.lastFork < firstForkID || k.lastFork > lastForkID {
			k.lastFork = firstForkID
		}
		if k.processWithID(k.lastFork) == nil {
			return k.lastFork
		}
	}
}

// EndFork is called when a process from [Kernel.Fork] has ended.
func (k *Kernel) EndFork(status syscall.WaitStatus) {
	k.closeAll()
	k.unmapAll()
	k.locks.wanted = slices.DeleteFunc(k.locks.wanted, func(l *lock) bool { return l.process == k.relatives.id })
	k.deliver()
	r := &k.relatives
	r.ended, r.status = true, status
	for _, p := range k.processes {
		if p.relatives.parent == k {
			p.relatives.parent = nil
		}
	}
	parent := r.parent
	if parent != nil {
		parent.sendSignal(Signal{Number: syscall.SIGCHLD, Sender: r.id, Ended: true, Status: status})
		parent.signalsChanged() // for those who wait
		if parent.signals.action(syscall.SIGCHLD).handler == handlerIgnore {
			r.parent = nil
		}
	}
	k.processes = slices.DeleteFunc(k.processes, func(p *Kernel) bool {
		return p.relatives.ended && p.relatives.parent == nil
	})
}

// processWithID returns a process, or nil. The ID 0 means this one.
func (k *Kernel) processWithID(id int) *Kernel {
	for _, p := range k.processes {
		if p.relatives.id == id || id == 0 && p == k {
			return p
		}
	}
	return nil
}

// selects reports whether an ID as kill and wait4 take it includes a process. 0 is the caller's group, -1 all
// processes, and another negative number a group.
func (k *Kernel) selects(id int, p *Kernel) bool {
	switch id {
	case 0:
		return p.relatives.group == k.relatives.group
	case -1:
		return true
	}
	return p.relatives.id == id || p.relatives.group == -id
}

func ofRelatives(field func(*relatives) int) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		p := k.processWithID(c.Int(0))
		if p == nil {
			return 0, syscall.ESRCH
		}
		return uintptr(field(&p.relatives)), 0
	}
}

func (k *Kernel) getppid(*Call) (uintptr, syscall.Errno) {
	if k.relatives.parent == nil {
		return 1, 0
	}
	return k.relatives.parent.processID(), 0
}

func (k *Kernel) setsid(*Call) (uintptr, syscall.Errno) {
	r := &k.relatives
	if slices.ContainsFunc(k.processes, func(p *Kernel) bool { return p.relatives.group == r.id }) {
		return 0, syscall.EPERM
	}
	r.group, r.session = r.id, r.id
	return uintptr(r.id), 0
}

func (k *Kernel) setpgid(c *Call) (uintptr, syscall.Errno) {
	p, group := k.processWithID(c.Int(0)), c.Int(1)
	switch {
	case group < 0:
		return 0, syscall.EINVAL
	case p == nil || p != k && p.relatives.parent != k:
		return 0, syscall.ESRCH
	case group == 0:
		group = p.relatives.id
	}
	r := &p.relatives
	exists := slices.ContainsFunc(k.processes, func(member *Kernel) bool {
		return member.relatives.group == group && member.relatives.session == r.session
	})
	if r.session == r.id || r.session != k.relatives.session || group != r.id && !exists {
		return 0, syscall.EPERM
	}
	r.group = group
	return 0, 0
}
