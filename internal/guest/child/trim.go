//go:build linux && (amd64 || arm64)

package child

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// keptBytes is how large the cache of binaries may stay. Linking one again takes seconds.
const keptBytes = 1 << 30

// trimBinaries removes the binaries that were used least recently, until the others have at most a number of bytes. It
// keeps all that were used after a time. The go command sets that of a binary even if it is up to date, and a test that
// still needs a removed one has it open.
func trimBinaries(directory string, most int64, used time.Time) {
	entries, _ := os.ReadDir(directory) // a cache that can't be trimmed still works
	var binaries []fs.FileInfo
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && !strings.HasSuffix(info.Name(), ".lock") {
			binaries = append(binaries, info)
		}
	}
	slices.SortFunc(binaries, func(a, b fs.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, b := range binaries {
		if most -= b.Size(); most < 0 && b.ModTime().Before(used) {
			os.Remove(filepath.Join(directory, b.Name()))
			os.Remove(filepath.Join(directory, b.Name()+".lock"))
		}
	}
}
