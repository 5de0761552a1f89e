//go:build slow && linux && (amd64 || arm64)

package linux_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"unsafe"
)

const (
	block     = 4096
	imageSize = 2048 * block // the least that has a journal
)

// An ext4 is a real file system on a loop device. Its image is on a tmpfs of its own, whose size can make writes fail.
// The loop device detaches itself when it is unmounted, at the latest with the mount namespace of the test.
type ext4 struct {
	t                    *testing.T
	backing, live, other string // mount points: of the tmpfs, the image, and a copy of it
	image                string
	mapped               []byte // the image as it is
	empty, last          []byte // the image after mkfs, and at the last snapshot
}

func newExt4(t *testing.T) *ext4 {
	directory := t.TempDir()
	e := &ext4{t: t, backing: directory + "/backing", live: directory + "/live", other: directory + "/other"}
	e.image = e.backing + "/image"
	for _, point := range []string{e.backing, e.live, e.other} {
		e.must(os.Mkdir(point, 0o755))
	}
	e.must(syscall.Mount("none", e.backing, "tmpfs", 0, "size=64m"))
	t.Cleanup(func() {
		for _, point := range []string{e.other, e.live, e.backing} {
			_ = syscall.Unmount(point, syscall.MNT_DETACH) // the first two are mounted only after a failure
		}
	})
	e.must(os.WriteFile(e.image, make([]byte, imageSize), 0o600))
	e.command("mkfs.ext4", "-q", "-b", "4096", "-I", "256", "-N", "64", "-m", "0",
		"-E", "nodiscard,lazy_itable_init=0,lazy_journal_init=0", e.image)
	image, err := os.Open(e.image)
	e.must(err)
	defer image.Close()
	e.mapped, err = syscall.Mmap(int(image.Fd()), 0, imageSize, syscall.PROT_READ, syscall.MAP_SHARED)
	e.must(err)
	e.empty = e.snapshot()
	return e
}

func (e *ext4) must(err error) {
	e.t.Helper()
	if err != nil {
		e.t.Fatal(err)
	}
}

func (e *ext4) command(name string, arguments ...string) {
	e.t.Helper()
	if output, err := exec.Command(name, arguments...).CombinedOutput(); err != nil {
		e.t.Fatalf("%s %v: %v\n%s", name, arguments, err, output)
	}
}

// begin mounts an empty file system, and makes it the working directory. Its journal commits only when it has to.
func (e *ext4) begin() {
	image, err := os.OpenFile(e.image, os.O_WRONLY, 0) // without truncating it, since it is mapped
	e.must(err)
	_, err = image.Write(e.empty)
	e.must(errors.Join(err, image.Close()))
	e.command("mount", "-n", "-t", "ext4", "-o", "loop,commit=600", e.image, e.live)
	e.must(os.Mkdir(e.live+"/data", 0o755))
	e.must(os.Chdir(e.live + "/data"))
}

func (e *ext4) end() {
	e.must(os.Chdir("/"))
	e.must(syscall.Unmount(e.live, 0))
}

// snapshot returns the image at a moment when nothing was being written to it.
func (e *ext4) snapshot() []byte {
	if !bytes.Equal(e.last, e.mapped) {
		for e.last = bytes.Clone(e.mapped); !bytes.Equal(e.last, e.mapped); {
			copy(e.last, e.mapped)
		}
	}
	return e.last
}

// recovered returns the files of a snapshot after its journal was replayed, as after a power failure.
func (e *ext4) recovered(snapshot []byte) files {
	name := e.backing + "/copy"
	e.must(os.WriteFile(name, snapshot, 0o600))
	e.command("mount", "-n", "-t", "ext4", "-o", "loop", name, e.other)
	found := e.files(e.other + "/data")
	e.must(syscall.Unmount(e.other, 0))
	e.must(os.Remove(name))
	return found
}

// readPages returns the contents of a file, with question marks for the pages that can't be read.
func readPages(file io.ReaderAt, size int64) []byte {
	contents := make([]byte, 0, size)
	for offset := int64(0); offset < size; offset += block {
		page := contents[offset:min(offset+block, size)]
		if _, err := file.ReadAt(page, offset); err != nil {
			copy(page, bytes.Repeat([]byte("?"), block))
		}
	}
	return contents[:size]
}

func (e *ext4) files(root string) files {
	found := files{}
	e.must(fs.WalkDir(os.DirFS(root), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".":
		case entry.IsDir():
			found[name+"/"] = nil
		default:
			file, err := os.Open(filepath.Join(root, name))
			e.must(err)
			defer file.Close()
			info, err := file.Stat()
			e.must(err)
			found[name] = readPages(file, info.Size())
		}
		return err
	}))
	return found
}

// failing calls f while the device can write only the spared blocks. Afterwards the others are as they were.
func (e *ext4) failing(spared []int64, f func()) {
	const punch = 3 // FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE
	before := e.snapshot()
	image, err := os.OpenFile(e.image, os.O_RDWR, 0)
	e.must(err)
	defer image.Close()
	e.must(syscall.Fallocate(int(image.Fd()), punch, 0, imageSize))
	restore := func(n int64) {
		_, err := image.WriteAt(before[n*block:][:block], n*block)
		e.must(err)
	}
	for _, n := range spared {
		restore(n)
	}
	// A size of 0 would be no limit, so one page is taken by another file.
	e.must(os.WriteFile(e.backing+"/page", []byte{1}, 0o600))
	e.must(syscall.Mount("", e.backing, "", syscall.MS_REMOUNT, fmt.Sprint("size=", (len(spared)+1)*block)))
	f()
	e.must(syscall.Mount("", e.backing, "", syscall.MS_REMOUNT, "size=64m"))
	for n := range int64(imageSize / block) {
		if !slices.Contains(spared, n) {
			restore(n)
		}
	}
}

// blockOf returns the block of the device that has a page of an open file, if it has one.
func (e *ext4) blockOf(descriptor int, page int) []int64 {
	const fiemap, delayed = 0xc020660b, 4
	var m struct {
		start, length              uint64
		flags, mapped, count, _    uint32
		logical, physical, _, _, _ uint64
		extentFlags, _, _, _       uint32
	}
	m.start, m.length, m.count = uint64(page)*block, block, 1
	_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, uintptr(descriptor), fiemap, uintptr(unsafe.Pointer(&m)))
	if errno != 0 {
		e.t.Fatal("FIEMAP: ", errno)
	}
	if m.mapped == 0 || m.extentFlags&delayed != 0 {
		return nil
	}
	return []int64{int64(m.physical+m.start-m.logical) / block}
}

// leave fills the file system until only some blocks, or inodes, are free.
func (e *ext4) leave(unit string, free int) {
	var s syscall.Statfs_t
	filler, err := os.Create(e.live + "/filler")
	e.must(err)
	defer filler.Close()
	for n := int64(0); ; {
		e.sync()
		e.must(syscall.Statfs(e.live, &s))
		left := int64(s.Bavail)
		if unit == "inodes" {
			left = int64(s.Ffree)
		}
		switch {
		case left == int64(free):
			return
		case left < int64(free):
			e.must(errors.New("the filler took too much"))
		case unit == "inodes":
			for range left - int64(free) {
				n++
				e.must(os.WriteFile(fmt.Sprint(e.live, "/filler", n), nil, 0o644))
			}
		default:
			more := max(left-int64(free)-1, 1) // its tree of extents may take one
			e.must(syscall.Fallocate(int(filler.Fd()), 0, n*block, more*block))
			n += more
		}
	}
}

// sync makes all of the file system durable, and no other.
func (e *ext4) sync() {
	directory, err := os.Open(e.live)
	e.must(err)
	defer directory.Close()
	if _, _, errno := syscall.Syscall(syncfs, directory.Fd(), 0, 0); errno != 0 {
		e.t.Fatal("syncfs: ", errno)
	}
}
