//go:build linux && (amd64 || arm64)

package linux_test

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// tree lists the files in a directory and below, with their contents.
func tree(directory *simdisk.Inode, path string) string {
	var list []string
	for _, name := range directory.Names() {
		switch n := directory.Entry(name); n.Mode.Type() {
		case fs.ModeDir:
			list = append(list, path+name+"/", tree(n, path+name+"/"))
		case fs.ModeSymlink:
			list = append(list, path+name+"->"+n.Target)
		default:
			p := make([]byte, n.Size())
			_, _ = n.ReadAt(p, 0)
			list = append(list, fmt.Sprintf("%s%s=%s", path, name, summary(p)))
		}
	}
	return strings.Join(slices.DeleteFunc(list, func(s string) bool { return s == "" }), " ")
}

// afterPowerLoss runs a script and returns what is on the disk after a power loss. What comes before
// the line "settled" is durable.
func afterPowerLoss(seed choice.Source, lines string, conditions storage.Conditions) string {
	host := newDiskHost(seed)
	directory := host.disk.NewInode(simdisk.Attributes{Mode: fs.ModeDir | 0o755})
	host.disk.Root().Install("data", directory)
	s := &script{call: simulated(host), names: map[string]int{}}
	s.run("chdir /data")
	if before, after, found := strings.Cut(lines, "settled\n"); found {
		for line := range strings.Lines(before) {
			s.run(line)
		}
		host.disk.Crash() // loses nothing yet
		lines = after
	}
	host.disk.SetConditions(conditions)
	for line := range strings.Lines(lines) {
		s.run(line)
	}
	host.disk.Crash()
	host.disk.SetConditions(storage.Conditions{})
	return tree(directory, "")
}

// The scripts list all states in which a power loss may leave the disk.
func TestPowerLossLeavesOnlyPossibleStates(t *testing.T) {
	datadriven.RunTest(t, "testdata/powerloss.txt", func(t *testing.T, d *datadriven.TestData) string {
		conditions := storage.Conditions{Lose: choice.Always / 3}
		for _, a := range d.CmdArgs {
			switch a.Key {
			case "tear":
				conditions.Tear = choice.Always / 2
			case "reorder":
				conditions.Reorder = true
			case "strict":
				conditions.StrictNames = true
			case "unordered-names":
				conditions.UnorderedNames = true
			case "unordered-data":
				conditions.UnorderedData = true
			case "failing":
				conditions.SyncFailure = choice.Always / 2
			default:
				d.Fatalf(t, "unknown argument %s", a.Key)
			}
		}
		states := make(map[string]bool)
		for seed := range choice.Seed(200) {
			state := afterPowerLoss(seed, d.Input+"\n", conditions)
			states[cmp.Or(state, "no files")] = true
		}
		return strings.Join(slices.Sorted(maps.Keys(states)), "\n") + "\n"
	})
}
