package simdisk_test

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
)

func contentsOf(n *simdisk.Inode) []byte {
	data := make([]byte, n.Size())
	_, _ = n.ReadAt(data, 0)
	return data
}

// A file from a template must behave as one with bytes of its own, and leave those of the template alone.
func TestTemplateIsSharedUntilItIsChanged(t *testing.T) {
	const size = 1<<20 + 123
	original := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(original)
	template := simdisk.NewTemplate(bytes.Clone(original))

	for seed := range uint64(20) {
		var results [2][]byte
		for i := range results {
			disk := simdisk.New(choice.Seed(seed), "disk", instantHost{})
			file := disk.NewInode(simdisk.Attributes{Mode: 0o644})
			if i == 0 {
				file.Fill(original)
			} else {
				file.FillFrom(template)
			}
			disk.Root().Install("file", file)
			if !bytes.Equal(contentsOf(file), original) {
				t.Fatalf("seed %d: an earlier disk has changed the template", seed)
			}
			random := rand.New(rand.NewPCG(seed, 0))
			for range 8 {
				switch at := random.Int64N(size); random.IntN(5) {
				case 0:
					_ = file.Truncate(at)
				case 1:
					disk.Crash()
					file = disk.Root().Entry("file")
				default:
					_, _ = file.WriteAt(make([]byte, random.IntN(9000)), at)
				}
			}
			results[i] = contentsOf(file)
		}
		if !bytes.Equal(results[0], results[1]) {
			t.Errorf("seed %d: the file from the template has other contents", seed)
		}
	}
}
