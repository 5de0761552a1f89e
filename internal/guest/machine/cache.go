package machine

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"debug/elf"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// cacheFile returns the path of the file with the names of the pieces that change, "" if there
// is no place for it. It has the build ID of the binary.
func cacheFile(executable *elf.File) string {
	dir, err := os.UserCacheDir()
	section := executable.Section(".note.go.buildid")
	if err != nil || section == nil {
		return ""
	}
	id, err := section.Data()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "seedbed", "variables", fmt.Sprintf("%x", sha256.Sum256(id))[:16])
}

// read reads the file of an earlier process. It reports whether there is one.
func (v *inventory) read() bool {
	text, err := os.ReadFile(v.file)
	if err != nil {
		return false
	}
	number := make(map[string]int, len(v.names))
	for i, name := range v.names {
		number[name] = i
	}
	for lines := bufio.NewScanner(bytes.NewReader(text)); lines.Scan(); {
		kind, name, _ := strings.Cut(lines.Text(), " ")
		if i, ok := number[name]; ok {
			v.changes[i], v.own[i] = kind == "program", kind == "simulation"
		}
	}
	var pieces []int
	for i, own := range v.own {
		if own {
			pieces = append(pieces, i)
		}
	}
	v.completeVariables(pieces)
	return true
}

// write writes the file for later processes. It is no failure if that is impossible.
func (v *inventory) write() {
	if v.file == "" {
		return
	}
	var text bytes.Buffer
	written := make(map[string]bool)
	for i, name := range v.names {
		if v.changes[i] {
			fmt.Fprintln(&text, "program", name)
		} else if v.own[i] {
			fmt.Fprintln(&text, "simulation", name)
		}
		written[name] = v.changes[i] || v.own[i]
	}
	// Objects on the heap may have other names in processes with another environment, which have noted them before.
	before, _ := os.ReadFile(v.file)
	for line := range strings.Lines(string(before)) {
		if _, name, _ := strings.Cut(strings.TrimSpace(line), " "); !written[name] {
			text.WriteString(line)
		}
	}
	if os.MkdirAll(filepath.Dir(v.file), 0o777) != nil {
		return
	}
	temporary := fmt.Sprintf("%s.%d", v.file, os.Getpid())
	if os.WriteFile(temporary, text.Bytes(), 0o666) == nil {
		_ = os.Rename(temporary, v.file)
	}
}
