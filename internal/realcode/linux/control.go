//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"syscall"
)

// A control is a control message: a struct cmsghdr and its data.
type control struct {
	level, kind int
	data        []byte
}

// mostControl is how many bytes of control messages a call can send: optmem_max.
const mostControl = 128 << 10

// aligned rounds the size of a control message up to where the next one begins.
func aligned(size int) int { return (size + 7) &^ 7 }

func decodeControls(b []byte) (controls []control, errno syscall.Errno) {
	for len(b) >= syscall.SizeofCmsghdr {
		size := binary.NativeEndian.Uint64(b)
		if size < syscall.SizeofCmsghdr || size > uint64(len(b)) {
			return nil, syscall.EINVAL
		}
		controls = append(controls, control{int32At(b[8:]), int32At(b[12:]), b[syscall.SizeofCmsghdr:size]})
		b = b[min(aligned(int(size)), len(b)):]
	}
	return controls, 0
}

// encodeControls returns the control messages that were received with m, as far as they fit in some bytes. It opens
// the descriptors that were sent, and closes those that do not fit or are over the limit of the process.
func (k *Kernel) encodeControls(m *message, room int) (b []byte) {
	add := func(c control) {
		size := min(syscall.SizeofCmsghdr+len(c.data), room-len(b))
		if size < syscall.SizeofCmsghdr+len(c.data) {
			m.result |= syscall.MSG_CTRUNC
		}
		if size >= syscall.SizeofCmsghdr {
			end := min(len(b)+aligned(size), room)
			b = append(binary.NativeEndian.AppendUint64(b, uint64(size)), int32s(c.level, c.kind)...)
			b = append(b, c.data[:size-syscall.SizeofCmsghdr]...)
			b = append(b, make([]byte, end-len(b))...)
		}
	}
	for _, c := range m.controls {
		add(c)
	}
	var numbers []int
	for _, d := range m.rights {
		if len(b)+syscall.SizeofCmsghdr+4*(len(numbers)+1) > room || !k.possible(k.descriptors.lowestFree(0)) {
			m.result |= syscall.MSG_CTRUNC
			break
		}
		number := int(k.open(d))
		k.descriptors.slot(number).inherited = m.flags&syscall.MSG_CMSG_CLOEXEC == 0
		numbers = append(numbers, number)
	}
	if len(numbers) > 0 {
		add(control{solSocket, syscall.SCM_RIGHTS, int32s(numbers...)})
	}
	k.releaseAll(m.rights)
	return b
}

// An attachment is what travels over a Unix socket beside the data.
type attachment struct {
	rights      []*descriptor // each counts as a copy
	credentials syscall.Ucred
}

// attachmentOf returns what the control messages of a Unix socket send.
func (k *Kernel) attachmentOf(controls []control) (a attachment, errno syscall.Errno) {
	const mostRights = 253 // SCM_MAX_FD
	a.credentials = syscall.Ucred{Pid: int32(k.processID()), Uid: k.process.user.real, Gid: k.process.group.real}
	for _, c := range controls {
		switch {
		case c.level != solSocket:
		case c.kind == syscall.SCM_RIGHTS && len(a.rights)+len(c.data)/4 <= mostRights:
			for b := c.data; len(b) >= 4; b = b[4:] {
				d := k.descriptor(int32At(b))
				if d == nil {
					return attachment{}, syscall.EBADF
				}
				a.rights = append(a.rights, d)
			}
		case c.kind == syscall.SCM_CREDENTIALS && len(c.data) == syscall.SizeofUcred:
			a.credentials = syscall.Ucred{
				Pid: int32(int32At(c.data)), Uid: uint32(int32At(c.data[4:])), Gid: uint32(int32At(c.data[8:])),
			}
			if errno := k.mayClaim(a.credentials); errno != 0 {
				return attachment{}, errno
			}
		default:
			return attachment{}, syscall.EINVAL
		}
	}
	holdAll(a.rights)
	return a, 0
}

func holdAll(rights []*descriptor) {
	for _, d := range rights {
		d.copies++
	}
}

func (k *Kernel) releaseAll(rights []*descriptor) {
	for _, d := range rights {
		k.release(d)
	}
}

// unknownToInternet reports whether TCP and UDP refuse a control message. Like Linux they skip those of Unix sockets.
func (c control) unknownToInternet() bool {
	return c.level == solSocket && c.kind != syscall.SCM_RIGHTS && c.kind != syscall.SCM_CREDENTIALS
}
