package machine

import (
	"crypto/sha256"
	"debug/elf"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/internal/base/cachedir"
	"seedbed.example/internal/base/sorted"
)

// cacheFile returns the path of the file with the names of the parts that change, "" if there
// is no place for it. It has the build ID of the binary.
func cacheFile(executable *elf.File) string {
	dir, err := cachedir.Dir()
	section := executable.Section(".note.go.buildid")
	if err != nil || section == nil {
		return ""
	}
	id, err := section.Data()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, cachedir.Variables, fmt.Sprintf("%x", sha256.Sum256(id))[:16])
}

// hints name the parts that were exchanged in earlier regions and processes. They only save repeating runs, so it does
// no harm if they are lost or wrong.
type hints struct {
	names   map[string]bool
	written int // the number of exchanged parts when the file was last up to date
}

// eachName calls f with each part and a name that it probably has in other processes too.
func eachName(r *region, wanted func(*part) bool, f func(p *part, name string)) {
	type key struct {
		variable string
		size     uintptr
	}
	counts := make(map[key]int)
	for i := range r.parts {
		p := &r.parts[i]
		k := key{p.variable, p.size}
		if counts[k]++; wanted(p) {
			f(p, fmt.Sprintf("%s %d %d", p.variable, p.size, counts[k]))
		}
	}
}

// note adds the exchanged parts of a region.
func (h *hints) note(r *region) {
	eachName(r, func(p *part) bool { return p.exchanged }, func(_ *part, name string) { h.names[name] = true })
}

// parts returns the parts of a region that have a hint.
func (h *hints) parts(r *region) (parts []*part) {
	variables := make(map[string]bool)
	for name := range h.names {
		variable, _, _ := strings.Cut(name, " ")
		variables[variable] = true
	}
	eachName(r, func(p *part) bool { return variables[p.variable] }, func(p *part, name string) {
		if h.names[name] {
			parts = append(parts, p)
		}
	})
	return parts
}

// read reads the file of an earlier process, if there is one.
func (h *hints) read(file string) {
	h.names = make(map[string]bool)
	text, _ := os.ReadFile(file)
	for line := range strings.Lines(string(text)) {
		h.names[strings.TrimSpace(line)] = true
	}
}

// write writes the file for later processes. It is no failure if that is impossible.
func (h *hints) write(file string, r *region) {
	if file == "" || len(r.exchanged) == h.written {
		return
	}
	h.written = len(r.exchanged)
	known := len(h.names)
	if h.note(r); len(h.names) == known || os.MkdirAll(filepath.Dir(file), 0o777) != nil {
		return
	}
	temporary := fmt.Sprintf("%s.%d", file, os.Getpid())
	text := strings.Join(sorted.Keys(h.names), "\n") + "\n"
	if os.WriteFile(temporary, []byte(text), 0o666) == nil {
		_ = os.Rename(temporary, file)
	}
}
