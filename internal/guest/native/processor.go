//go:build linux && (amd64 || arm64)

package native

import (
	"bytes"
	"debug/elf"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/guest/linux"
)

// This file is about the random numbers of the processor. No trap catches the instructions RDRAND and RDSEED, so a run
// that depends on them can't be repeated.

// randomDevice is the symbol of the function behind std::random_device in libstdc++, which prefers those instructions.
const randomDevice = "_ZNSt13random_device9_M_getvalEv"

// askKernel takes its place, and returns four bytes from getrandom.
var askKernel = []byte{
	0x50,             // push %rax
	0x48, 0x89, 0xe7, // mov %rsp, %rdi
	0xbe, 4, 0, 0, 0, // mov $4, %esi
	0x31, 0xd2, // xor %edx, %edx
	0xb8, 0x3e, 0x01, 0, 0, // mov $318, %eax
	0x0f, 0x05, // syscall
	0x58, // pop %rax
	0xc3, // ret
}

// Patch implements [linux.Installation].
func (in *Installation) Patch(path string) linux.Patch {
	if !isLibstdcxx(path) {
		return linux.Patch{}
	}
	found, known := in.patches.Load(path)
	if !known {
		found = patchOfRandomDevice(path)
		in.patches.Store(path, found)
	}
	return found.(linux.Patch)
}

func isLibstdcxx(path string) bool { return strings.HasPrefix(filepath.Base(path), "libstdc++.so") }

func patchOfRandomDevice(path string) (patch linux.Patch) {
	f, err := elf.Open(path)
	if err != nil {
		return patch
	}
	defer f.Close()
	symbols, _ := f.DynamicSymbols() // without them, the program could not call it
	i := slices.IndexFunc(symbols, func(s elf.Symbol) bool { return s.Name == randomDevice && s.Size >= uint64(len(askKernel)) })
	if i < 0 {
		return patch
	}
	for _, p := range f.Progs {
		if p.Type == elf.PT_LOAD && symbols[i].Value-p.Vaddr < p.Filesz {
			patch = linux.Patch{Offset: int64(symbols[i].Value - p.Vaddr + p.Off), Code: askKernel}
		}
	}
	return patch
}

// ProcessorRandomness returns the first functions of a program and its libraries that seem to have RDRAND or RDSEED.
func (p *Program) ProcessorRandomness() (places []string) {
	const most = 3
	for _, path := range slices.Concat([]string{p.Executable()}, p.Libraries) {
		if isLibstdcxx(path) {
			continue
		}
		for _, offset := range randomInstructions(path) {
			place := fmt.Sprintf("%s of %s", Place(path, offset).Function, filepath.Base(path))
			if !slices.Contains(places, place) {
				places = append(places, place)
			}
			if len(places) == most {
				return places
			}
		}
	}
	return places
}

// randomInstructions returns their offsets in a file. It does not disassemble, so it takes only those bytes for one that
// are soon followed by a test of the carry flag, which says whether the instruction has succeeded.
func randomInstructions(path string) (offsets []int64) {
	const window = 16
	testsOfCarry := [][]byte{{0x72}, {0x73}, {0x0f, 0x42}, {0x0f, 0x43}, {0x0f, 0x82}, {0x0f, 0x83}, {0x0f, 0x92}, {0x0f, 0x93}}
	f, err := elf.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close()
	text := f.Section(".text")
	if text == nil {
		return nil
	}
	code, _ := text.Data() // a part of it is as good
	for i := 0; i+window < len(code); i++ {
		if code[i] != 0x0f || code[i+1] != 0xc7 || code[i+2] < 0xf0 {
			continue
		}
		if slices.ContainsFunc(testsOfCarry, func(test []byte) bool { return bytes.Contains(code[i+3:i+window], test) }) {
			offsets = append(offsets, int64(text.Offset)+int64(i))
		}
	}
	return offsets
}
