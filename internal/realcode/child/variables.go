//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"debug/elf"
	"errors"
	"slices"
	"strings"

	"seedbed.example/internal/base/sorted"
)

// kept are the prefixes of the symbols whose memory stays as it is between two lives.
var kept = []string{
	"runtime.",
	"type:",                               // masks that the collector computes when it needs them
	"crypto/internal/fips140/drbg.memory", // 32 MB of scratch space
}

// findVariables returns the memory of the package variables of a binary: for each piece its address, its size, and 1 if
// it may have pointers.
func findVariables(f *elf.File) (pieces []uintptr, err error) {
	symbols, err := f.Symbols()
	if err != nil {
		return nil, err
	}
	var holes []span
	var counters span // of coverage, which add up over all lives
	for _, s := range symbols {
		switch at := uintptr(s.Value); {
		case s.Name == "runtime.covctrs":
			counters.from = at
		case s.Name == "runtime.ecovctrs":
			counters.to = at
		case s.Name == "runtime.MemProfileRate": // programs set it
		case s.Size > 0 && slices.ContainsFunc(kept, func(prefix string) bool { return strings.HasPrefix(s.Name, prefix) }):
			holes = append(holes, span{at, at + uintptr(s.Size)})
		}
	}
	holes = append(holes, counters)
	sorted.Func(holes, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	for _, name := range []string{".noptrdata", ".data", ".bss", ".noptrbss"} {
		section := f.Section(name)
		if section == nil {
			return nil, errors.New("it has no section " + name)
		}
		pointers := !strings.HasPrefix(name, ".noptr")
		from, end := uintptr(section.Addr), uintptr(section.Addr+section.Size)
		add := func(to uintptr) {
			if to > from {
				pieces = appendPiece(pieces, from, to, pointers)
			}
		}
		for _, hole := range holes {
			if hole.from < end && hole.to > from {
				add(hole.from)
				from = hole.to
			}
		}
		add(end)
	}
	return pieces, nil
}

// appendPiece adds memory to a list. Only whole words can be pointers, so the bytes around them are pieces of their own.
func appendPiece(pieces []uintptr, from, to uintptr, pointers bool) []uintptr {
	first, last := (from+7)&^7, to&^7
	if !pointers || first >= last {
		return append(pieces, from, to-from, 0)
	}
	if from < first {
		pieces = append(pieces, from, first-from, 0)
	}
	if last < to {
		pieces = append(pieces, last, to-last, 0)
	}
	return append(pieces, first, last-first, 1)
}
