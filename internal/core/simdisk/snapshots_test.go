package simdisk_test

import (
	"io/fs"
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

type instantHost struct{}

func (instantHost) Spend(time.Duration) {}

func TestSnapshotPutsBackFilesNamesAndSpace(t *testing.T) {
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	disk := simdisk.New(choice.Seed(1), "node 1", instantHost{})
	disk.SetConditions(storage.Conditions{Lose: choice.Always})
	directory := disk.NewInode(simdisk.Attributes{Mode: fs.ModeDir | 0o755})
	file := disk.NewInode(simdisk.Attributes{Mode: 0o600})
	must(nil, disk.Root().Link("data", directory))
	must(nil, directory.Link("log", file))
	must(nil, disk.Root().Link("alias", file))
	const far = 1 << 30
	must(file.WriteAt([]byte("old"), far)) // and it is not synced
	used := disk.Used()

	restore := disk.Snapshot()
	must(file.WriteAt([]byte("newer"), far))
	must(nil, directory.Remove("log"))
	must(storage.ReplaceFile(disk, "later", []byte("x")))
	restore()
	disk.Crash()

	if names := disk.Root().Names(); !slices.Equal(names, []string{"alias", "data"}) {
		t.Fatalf("the root has %q", names)
	}
	directory = disk.Root().Entry("data")
	file = directory.Entry("log")
	if file != disk.Root().Entry("alias") || directory.Parent() != disk.Root() {
		t.Fatal("the names lead to other files")
	}
	text := make([]byte, 3)
	must(file.ReadAt(text, far))
	if string(text) != "old" || file.Size() != far+3 || file.Mode != 0o600 || disk.Used() != used {
		t.Errorf("got %q, size %d, mode %v and space %v, want the space %v", text, file.Size(), file.Mode, disk.Used(), used)
	}
}
