//go:build linux && (amd64 || arm64)

package native

import (
	"debug/dwarf"
	"debug/elf"
	"fmt"
	"path/filepath"
	"runtime"
)

// Place returns what is known of the instruction at an offset in an executable or library. Without debug information
// the frame has the name of that file and the line 0, and without symbols its function is the offset.
func Place(path string, offset int64) runtime.Frame {
	frame := runtime.Frame{Function: fmt.Sprintf("%#x", offset), File: filepath.Base(path)}
	f, err := elf.Open(path)
	if err != nil {
		return frame
	}
	defer f.Close()
	var address uint64
	for _, p := range f.Progs {
		if p.Type == elf.PT_LOAD && uint64(offset)-p.Off < p.Filesz {
			address = p.Vaddr + uint64(offset) - p.Off
		}
	}

	all, _ := f.Symbols() // a stripped file has only those for the dynamic loader
	dynamic, _ := f.DynamicSymbols()
	for _, s := range append(dynamic, all...) {
		if elf.ST_TYPE(s.Info) == elf.STT_FUNC && address-s.Value < s.Size {
			frame.Function = s.Name
		}
	}
	if line, ok := lineAt(f, address); ok {
		frame.File, frame.Line = line.File.Name, line.Line
	}
	return frame
}

func lineAt(f *elf.File, address uint64) (line dwarf.LineEntry, found bool) {
	data, err := f.DWARF()
	if err != nil {
		return line, false
	}
	unit, err := data.Reader().SeekPC(address)
	if err != nil {
		return line, false
	}
	lines, err := data.LineReader(unit)
	if err != nil || lines == nil {
		return line, false
	}
	err = lines.SeekPC(address, &line)
	return line, err == nil && line.File != nil
}
