package machine

import (
	"encoding/binary"
	"runtime"
	"slices"
	"unsafe"

	"seedbed.example/internal/base/sorted"
)

// mentionedBy returns the variables whose addresses are in the code of a function, or of those that it calls directly
// or indirectly. It leaves out the standard library, and may find too many.
func (v *inventory) mentionedBy(pc uintptr) (names []string) {
	const most = 200 // functions
	first := runtime.FuncForPC(pc)
	if first == nil || isStandard(first.Name()) {
		return nil
	}
	for functions, i := []uintptr{first.Entry()}, 0; i < min(len(functions), most); i++ {
		for _, target := range targets(functions[i], code(functions[i]), runtime.GOARCH) {
			if name := v.variableAt(target); name != "" && !isStandard(name) {
				names = append(names, name)
			} else if f := runtime.FuncForPC(target); f != nil && f.Entry() == target && !isStandard(f.Name()) &&
				!isShared(f.Name()) && !slices.Contains(functions, target) {
				functions = append(functions, target)
			}
		}
	}
	sorted.Strings(names)
	return slices.Compact(names)
}

// code returns the instructions of the function with an entry.
//
//go:nocheckptr
func code(entry uintptr) []byte {
	const alignment = 16
	size := 0
	for f := runtime.FuncForPC(entry); f != nil && f.Entry() == entry; f = runtime.FuncForPC(entry + uintptr(size)) {
		size += alignment
	}
	return unsafe.Slice(*(**byte)(unsafe.Pointer(&entry)), size)
}

// targets returns the addresses that instructions may call or access relative to their own.
func targets(entry uintptr, code []byte, architecture string) (found []uintptr) {
	word := func(at int) uint32 { return binary.LittleEndian.Uint32(code[at:]) }
	if architecture == "amd64" {
		const call, jump, modRM, relative = 0xe8, 0xe9, 0xc7, 0x05
		for at := 1; at+4 <= len(code); at++ {
			if before := code[at-1]; before != call && before != jump && before&modRM != relative {
				continue
			}
			immediate := 0 // the bytes of a constant that follows
			if at > 1 {
				immediate = map[byte]int{0x80: 1, 0x83: 1, 0xc6: 1, 0x81: 4, 0xc7: 4}[code[at-2]]
			}
			if code[at-1] >= call {
				immediate = 0
			}
			found = append(found, entry+uintptr(at+4+immediate)+uintptr(int32(word(at))))
		}
		return found
	}
	for at := 0; at+8 <= len(code); at += 4 {
		instruction, next, pc := word(at), word(at+4), entry+uintptr(at)
		switch {
		case instruction&0x7c000000 == 0x14000000: // B or BL
			found = append(found, pc+uintptr(int32(instruction<<6)>>4))
		case instruction&0x9f000000 == 0x90000000: // ADRP, and then ADD, a load or a store
			pages := int32(instruction<<8)>>13<<2 | int32(instruction>>29&3)
			offset := uintptr(next >> 10 & 0xfff)
			if next&0x3b000000 == 0x39000000 {
				offset <<= next >> 30
			}
			found = append(found, pc&^0xfff+uintptr(pages)<<12+offset)
		}
	}
	return found
}
