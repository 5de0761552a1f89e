package simdisk_test

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"runtime"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// newFile returns a file with a durable name.
func newFile(d *simdisk.Disk) *simdisk.Inode {
	n := d.NewInode(simdisk.Attributes{Mode: 0o644})
	d.Root().Install("file", n)
	return n
}

func bytesOf(t interface{ Fatalf(string, ...any) }, n *simdisk.Inode) []byte {
	p := make([]byte, n.Size()+1)
	read, err := n.ReadAt(p, 0)
	if !errors.Is(err, io.EOF) {
		t.Fatalf("read %d bytes, %v", read, err)
	}
	return p[:read]
}

// memory is a simdisk.Memory.
type memory []byte

// upTo returns the memory, at least size bytes of it.
func (m *memory) upTo(size int) []byte {
	if size > len(*m) {
		*m = append(*m, make([]byte, size-len(*m))...)
	}
	return *m
}

func (m *memory) ReadAt(p []byte, offset int) { copy(p, m.upTo(offset + len(p))[offset:]) }

func (m *memory) WriteAt(p []byte, offset int) { copy(m.upTo(offset + len(p))[offset:], p) }

func (m *memory) Used(offset int) (from, to int) { return offset, max(offset+1, len(*m)) }

func (m *memory) Clear(from, to int) { clear(m.upTo(to)[from:to]) }

// A file has the contents that a slice would have, whatever its size, and whether it is mapped. A
// crash that loses everything leaves those of the last sync, and one that loses nothing leaves
// them as they are.
func TestFilesHoldWhatWasWritten(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		d := newDisk(choice.Seed(rapid.Uint64().Draw(rt, "seed")), storage.Conditions{})
		n := newFile(d)
		offset := rapid.OneOf(rapid.IntRange(0, 2000), rapid.IntRange(60<<10, 80<<10), rapid.IntRange(0, 2<<20))
		var live, durable []byte
		var mapped *memory
		check := func(what string, want []byte) {
			if got := bytesOf(rt, n); !bytes.Equal(got, want) {
				rt.Fatalf("%s: the file has %d bytes, want %d; they differ at %d", what, len(got), len(want), difference(got, want))
			}
		}
		for range rapid.IntRange(1, 30).Draw(rt, "operations") {
			switch rapid.SampledFrom([]string{"write", "write", "write", "append", "truncate", "truncate", "sync", "read", "map", "store", "store", "unmap", "lose", "keep"}).Draw(rt, "operation") {
			case "write", "append":
				at := offset.Draw(rt, "offset")
				p := bytes.Repeat([]byte{byte(rapid.IntRange(1, 255).Draw(rt, "byte"))}, rapid.SampledFrom([]int{1, 100, 512, 5000, 300 << 10}).Draw(rt, "length"))
				live = append(live, make([]byte, max(0, at+len(p)-len(live)))...)
				copy(live[at:], p)
				if _, err := n.WriteAt(p, int64(at)); err != nil {
					rt.Fatal(err)
				}
			case "truncate":
				size := offset.Draw(rt, "size")
				live = append(live, make([]byte, max(0, size-len(live)))...)[:size]
				if err := n.Truncate(int64(size)); err != nil {
					rt.Fatal(err)
				}
			case "sync":
				if err := n.Sync(); err != nil {
					rt.Fatal(err)
				}
				durable = bytes.Clone(live)
			case "read":
				check("read", live)
			case "map":
				if mapped == nil {
					mapped = new(memory)
					n.Map(mapped)
				}
			case "store":
				if at := offset.Draw(rt, "offset"); mapped != nil && at < len(live) {
					live[at]++
					mapped.upTo(len(live))[at]++
				}
			case "unmap":
				if mapped != nil {
					n.Unmap()
					mapped = nil
				}
			case "lose":
				d.SetConditions(storage.Conditions{Lose: choice.Always})
				d.Crash()
				d.SetConditions(storage.Conditions{})
				live, mapped = bytes.Clone(durable), nil
				check("after losing all", live)
			case "keep":
				d.Crash()
				durable, mapped = bytes.Clone(live), nil
				check("after losing nothing", live)
			}
		}
		check("at the end", live)
	})
}

// difference returns where a and b begin to differ.
func difference(a, b []byte) int {
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			return i
		}
	}
	return min(len(a), len(b))
}

// A preallocated log takes only the space of what was written.
func TestSparseFilesTakeLittleSpace(t *testing.T) {
	d := newDisk(choice.Zero{}, storage.Conditions{})
	n := newFile(d)
	check(t, n.Truncate(1<<40))
	for _, offset := range []int64{0, 1 << 20, 1 << 39, 1<<40 - 1} {
		_, err := n.WriteAt([]byte("x"), offset)
		check(t, err)
	}
	check(t, n.Sync())
	if n.Size() != 1<<40 || n.Stored() > 16<<10 {
		t.Errorf("%d bytes of a file of %d bytes take space", n.Stored(), n.Size())
	}
	p := make([]byte, 3)
	if _, err := n.ReadAt(p, 1<<39-1); err != nil || string(p) != "\x00x\x00" {
		t.Errorf("got %q, %v", p, err)
	}
}

func TestRemovedFilesCanBeUsed(t *testing.T) {
	d := newDisk(choice.Zero{}, storage.Conditions{})
	n := newFile(d)
	check(t, d.Root().Remove("file"))
	_, _, err := n.Write([]byte("still here"), -1)
	check(t, err)
	check(t, n.Sync())
	if got := bytesOf(t, n); string(got) != "still here" || n.Links() != 0 {
		t.Errorf("got %q with %d names", got, n.Links())
	}
}

// The keys of choices and the reports name a file by its path from the root, as the Disk does.
func TestInodesAreReportedByTheirPaths(t *testing.T) {
	d := newDisk(choice.Zero{}, storage.Conditions{})
	newDirectory := func(parent *simdisk.Inode, name string) *simdisk.Inode {
		n := d.NewInode(simdisk.Attributes{Mode: fs.ModeDir | 0o755})
		check(t, parent.Link(name, n))
		return n
	}
	outer := newDirectory(d.Root(), "outer")
	inner := newDirectory(outer, "inner")
	n := d.NewInode(simdisk.Attributes{})
	check(t, inner.Link("file", n))
	var seen string
	d.Observe(func(op, file string, _ int, _ error) { seen = op + " " + file })
	for _, c := range []struct {
		do   func() error
		want string
	}{
		{n.Sync, "sync /outer/inner/file"},
		{inner.Sync, "sync /outer/inner/"},
		{d.Root().Sync, "sync directory"},
		{func() error { return d.Root().Rename("outer", d.Root(), "moved") }, "rename outer to moved"},
		{n.Sync, "sync /moved/inner/file"},
		{func() error { return inner.Rename("file", d.Root(), "top") }, "rename /moved/inner/file to top"},
		{n.Sync, "sync top"},
		{func() error { return outer.Remove("inner") }, "remove /moved/inner"},
	} {
		check(t, c.do())
		if seen != c.want {
			t.Errorf("got %q, want %q", seen, c.want)
		}
	}
}

func TestDirectoriesRefuseWhatCannotBe(t *testing.T) {
	d := newDisk(choice.Zero{}, storage.Conditions{})
	root, directory := d.Root(), d.NewInode(simdisk.Attributes{Mode: fs.ModeDir})
	n := newFile(d)
	check(t, root.Link("directory", directory))
	check(t, directory.Link("second", n))
	removed := d.NewInode(simdisk.Attributes{Mode: fs.ModeDir})
	check(t, root.Link("removed", removed))
	check(t, root.Remove("removed"))
	for what, c := range map[string]struct{ got, want error }{
		"a name that exists":            {root.Link("file", n), simdisk.ErrExist},
		"a file in a removed directory": {removed.Link("file", n), storage.ErrNotExist},
		"moving into it":                {root.Rename("file", removed, "file"), storage.ErrNotExist},
		"removing a full directory":     {root.Remove("directory"), simdisk.ErrNotEmpty},
		"replacing it":                  {root.Rename("file", root, "directory"), simdisk.ErrNotEmpty},
		"moving what does not exist":    {root.Rename("missing", directory, "file"), storage.ErrNotExist},
	} {
		if !errors.Is(c.got, c.want) {
			t.Errorf("%s: got error %v, want %v", what, c.got, c.want)
		}
	}
}

// A busyHost lets others do something while an operation waits for the disk.
type busyHost struct{ meanwhile func() }

func (h *busyHost) Spend(time.Duration) {
	if f := h.meanwhile; f != nil {
		h.meanwhile = nil
		f()
	}
}

// What others write or create while a sync waits for the disk may be lost.
func TestASyncIncludesOnlyWhatWasBefore(t *testing.T) {
	var host busyHost
	d := simdisk.New(choice.Seed(1), "node 1", &host)
	n := newFile(d)
	d.SetConditions(storage.Conditions{Lose: choice.Always})
	for _, text := range []string{"a", "b", "c"} {
		_, _, err := n.Write([]byte(text), -1)
		check(t, err)
		host.meanwhile = func() {
			_, _, err := n.Write([]byte(text+"2"), -1)
			check(t, err)
			check(t, d.Root().Link(text, d.NewInode(simdisk.Attributes{})))
		}
		check(t, n.Sync())
	}
	check(t, d.Root().Sync())
	host.meanwhile = func() { check(t, d.Root().Link("late", d.NewInode(simdisk.Attributes{}))) }
	check(t, d.Root().Sync())
	d.Crash()
	if got := string(bytesOf(t, n)); got != "aa2bb2c" {
		t.Errorf("the file has %q", got)
	}
	if got := d.Root().Names(); !slices.Equal(got, []string{"a", "b", "c", "file"}) {
		t.Errorf("the names are %v", got)
	}
}

// While others write all the time, what a sync has made durable takes no more memory.
func TestSyncedWritesAreForgotten(t *testing.T) {
	var host busyHost
	d := simdisk.New(choice.Seed(1), "node 1", &host)
	n := newFile(d)
	var data [1000]byte
	overwrite := func() {
		_, err := n.WriteAt(data[:], 0)
		check(t, err)
	}
	round := func() {
		overwrite()
		host.meanwhile = overwrite
		check(t, n.Sync())
	}
	const rounds = 10_000
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range rounds {
		round()
	}
	runtime.ReadMemStats(&after)
	if allocated := (after.TotalAlloc - before.TotalAlloc) / rounds; allocated > 100 {
		t.Errorf("a write of 1,000 bytes and a sync allocate %d bytes", allocated)
	}
}

func TestMappedFilesRot(t *testing.T) {
	d := newDisk(choice.Seed(1), storage.Conditions{BitRot: choice.Always})
	n := newFile(d)
	_, err := n.WriteAt(make([]byte, 100*storage.SectorSize), 0)
	check(t, err)
	var mapped memory
	n.Map(&mapped)
	for sector := range 100 {
		if bytes.Count(mapped[sector*storage.SectorSize:][:storage.SectorSize], []byte{0}) != storage.SectorSize-1 {
			t.Fatalf("sector %d has not exactly one rotten byte", sector)
		}
	}
}
