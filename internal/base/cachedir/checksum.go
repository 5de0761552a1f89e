package cachedir

import (
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"strings"
)

// A Checksum tells whether some files in the cache are still as they were made.
type Checksum struct {
	Path  string // of the file that keeps it
	Files []string
}

// BinaryChecksum returns that of a binary. It is kept in the file of [LockBinary], which the caller must hold.
func BinaryChecksum(path string) Checksum {
	return Checksum{Path: path + ".lock", Files: []string{path}}
}

// Matches reports whether the files are as they were at the last call of Save.
func (c Checksum) Matches() bool {
	saved, _ := os.ReadFile(c.Path) // an empty one matches nothing
	current, err := c.compute()
	return err == nil && current == string(saved)
}

// Save records the files as they are now.
func (c Checksum) Save() error {
	current, err := c.compute()
	if err != nil {
		return err
	}
	saved, _ := os.ReadFile(c.Path)
	if current == string(saved) {
		return nil // another process may be reading it
	}
	return os.WriteFile(c.Path, []byte(current), 0o666)
}

func (c Checksum) compute() (string, error) {
	var lines strings.Builder
	for _, path := range c.Files {
		info, err := os.Stat(path)
		if err != nil {
			return "", err
		}
		file, err := os.Open(path)
		if err != nil {
			return "", err
		}
		sum := crc32.NewIEEE()
		size, err := io.Copy(sum, file)
		file.Close()
		if err != nil {
			return "", err
		}
		executable := info.Mode()&0o100 != 0 // which some archives lose
		fmt.Fprintln(&lines, size, sum.Sum32(), executable)
	}
	return lines.String(), nil
}
