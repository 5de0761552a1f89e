//go:build linux && (amd64 || arm64)

package native

import (
	"debug/elf"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/realcode/linux"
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
	if !strings.HasPrefix(filepath.Base(path), "libstdc++.so") {
		return linux.Patch{}
	}
	found, known := in.patches.Load(path)
	if !known {
		found = patchOfRandomDevice(path)
		in.patches.Store(path, found)
	}
	return found.(linux.Patch)
}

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
