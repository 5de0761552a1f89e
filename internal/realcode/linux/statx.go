//go:build linux && (amd64 || arm64)

package linux

import "syscall"

var _ = register(table{"statx": partly((*Kernel).statx, "It has the basic fields, without the time of birth.")})

// A statxTime is a struct statx_timestamp.
type statxTime struct {
	seconds        int64
	nanoseconds, _ uint32
}

// A statxAnswer is a struct statx.
type statxAnswer struct {
	mask, blockSize                uint32
	_                              uint64
	links, user, group             uint32
	mode, _                        uint16
	inode, size, blocks, _         uint64
	accessed, _, changed, modified statxTime
	major, minor, _, diskMinor     uint32
	_                              [14]uint64
}

func (k *Kernel) statx(c *Call) (uintptr, syscall.Errno) {
	const basicFields, reserved = 0x7ff, 1 << 31
	if c.Int(2)&atSync == atSync || c.Args[3]&reserved != 0 {
		return 0, syscall.EINVAL
	}
	var s syscall.Stat_t
	if errno := k.statAt(c.Int(0), c.statPath(c.Int(2)), c.Int(2), &s); errno != 0 {
		return 0, errno
	}
	convert := func(t syscall.Timespec) statxTime { return statxTime{seconds: t.Sec, nanoseconds: uint32(t.Nsec)} }
	*value[statxAnswer](c, 4) = statxAnswer{
		mask: basicFields, blockSize: uint32(s.Blksize), links: uint32(s.Nlink), user: s.Uid, group: s.Gid,
		mode: uint16(s.Mode), inode: s.Ino, size: uint64(s.Size), blocks: uint64(s.Blocks),
		accessed: convert(s.Atim), changed: convert(s.Ctim), modified: convert(s.Mtim),
		major: uint32(s.Rdev >> 8), minor: uint32(s.Rdev & 0xff), diskMinor: uint32(s.Dev),
	}
	return 0, 0
}
