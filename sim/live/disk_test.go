package live

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

type idle struct{}

func (idle) Spend(time.Duration) {}

// Any sequence of operations has the same results as on a simulated disk without faults.
func TestDiskBehavesLikeTheSimulatedOne(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		dir, err := os.MkdirTemp("", "disk")
		if err != nil {
			t.Fatal(err)
		}
		defer os.RemoveAll(dir)
		actual, err := openDisk(dir)
		if err != nil {
			t.Fatal(err)
		}
		defer actual.close()
		disks := [2]storage.Disk{actual, simdisk.New(choice.Zero{}, "", idle{})}
		for range rapid.IntRange(1, 30).Draw(t, "operations") {
			operation := operations[rapid.IntRange(0, len(operations)-1).Draw(t, "operation")]
			name, other := rapid.SampledFrom(names).Draw(t, "name"), rapid.SampledFrom(names).Draw(t, "other")
			offset := rapid.Int64Range(0, 20).Draw(t, "offset")
			got, want := operation(disks[0], name, other, offset), operation(disks[1], name, other, offset)
			if got != want {
				t.Fatalf("got %s, want %s", got, want)
			}
		}
	})
}

var names = []string{"a", "b", "c"}

// onFile returns an operation on an open file.
func onFile(f func(file storage.File, offset int64) string) func(d storage.Disk, name, _ string, offset int64) string {
	return func(d storage.Disk, name, _ string, offset int64) string {
		file, err := d.Open(name)
		if err != nil {
			return fmt.Sprint("open: ", err)
		}
		return f(file, offset)
	}
}

var operations = []func(d storage.Disk, name, other string, offset int64) string{
	func(d storage.Disk, name, _ string, _ int64) string {
		_, err := d.Create(name)
		return fmt.Sprint("create: ", err)
	},
	func(d storage.Disk, name, other string, _ int64) string {
		return fmt.Sprint("rename: ", d.Rename(name, other))
	},
	func(d storage.Disk, name, _ string, _ int64) string { return fmt.Sprint("remove: ", d.Remove(name)) },
	func(d storage.Disk, _, _ string, _ int64) string {
		list, err := d.List()
		return fmt.Sprint("list: ", list, err)
	},
	func(d storage.Disk, name, other string, _ int64) string {
		file, err := storage.ReplaceFile(d, name, []byte(other))
		if err == nil {
			_, err = file.Write([]byte("!"))
		}
		return fmt.Sprint("replace: ", err)
	},
	onFile(func(file storage.File, _ int64) string {
		n, err := file.Write([]byte("hello"))
		return fmt.Sprint("write: ", n, err)
	}),
	onFile(func(file storage.File, offset int64) string {
		n, err := file.WriteAt([]byte("world"), offset)
		return fmt.Sprint("write at: ", n, err)
	}),
	onFile(func(file storage.File, offset int64) string {
		data := make([]byte, 10)
		n, err := file.ReadAt(data, offset)
		return fmt.Sprintf("read at: %q %v", data[:n], err)
	}),
	onFile(func(file storage.File, offset int64) string { return fmt.Sprint("truncate: ", file.Truncate(offset)) }),
	onFile(func(file storage.File, _ int64) string {
		data, err := storage.ReadAll(file)
		return fmt.Sprintf("read: %q %v", data, err)
	}),
}

func TestDiskStaysInItsDirectory(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "secret"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	inner := filepath.Join(dir, "inner")
	if err := errors.Join(os.Mkdir(inner, 0o700), os.Symlink("../secret", filepath.Join(inner, "link"))); err != nil {
		t.Fatal(err)
	}
	d, err := openDisk(inner)
	if err != nil {
		t.Fatal(err)
	}
	defer d.close()
	if _, err := d.Create("inside"); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"../secret", "../new", filepath.Join(dir, "secret"), "link", "..", ".", ""} {
		if _, err := d.Open(name); err == nil {
			t.Errorf("%q can be opened", name)
		}
		if _, err := d.Create(name); err == nil {
			t.Errorf("%q can be created", name)
		}
		if name != "link" && (d.Rename("inside", name) == nil || d.Remove(name) == nil) {
			t.Errorf("%q can be replaced or removed", name)
		}
	}
	if left, _ := os.ReadDir(dir); len(left) != 2 {
		t.Errorf("the parent directory has %v", left)
	}
	if list, err := d.List(); err != nil || !slices.Equal(list, []string{"inside"}) {
		t.Errorf("the disk lists %v, %v; want only regular files", list, err)
	}
}
