package wal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"

	"seedbed.example/storage"
)

// The format of a log file. A record consists of fragments, none of which crosses a
// sector boundary:
//
//	checksum of offset, kind, length and payload (4 bytes), kind (1), length (2), payload
//
// Recovery must distinguish two kinds of damage. A torn write was never acknowledged
// and can be discarded. Corrupt data may have been acknowledged, so the node must
// stop. Writes are torn at sector boundaries: in each sector, the new data is either
// complete, or missing and reads as zeros or as the end of the file. Headers of
// fragments are never zero. So where a fragment should start, zeros mean a torn write,
// and any other invalid data means corruption.
const (
	fragmentKind  = 0xd4 // of all fragments, combined with these bits:
	firstFragment = 1    // the first of a record
	lastFragment  = 2    // the last of a record
	headerSize    = 7
	sectorFiller  = "\xff\xff\xff\xff\xff\xff" // at the end of a sector that has no room for a header
)

// castagnoli is the polynomial for which processors have instructions.
var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// errTorn is the error for a record that was not written completely.
var errTorn = errors.New("torn record")

// ErrCorrupt is the error for a record that has changed since it was written. The node
// must stop, because others may rely on that record.
var ErrCorrupt = errors.New("checksum mismatch: data has changed on disk")

// appendRecord appends a record to b. The offset is that of b[0] in the file.
func appendRecord(b []byte, offset int, payload []byte) []byte {
	fragments := 2 + len(payload)/(storage.SectorSize-headerSize)
	b = slices.Grow(b, len(payload)+fragments*headerSize)
	for kind := byte(fragmentKind | firstFragment); ; kind = fragmentKind {
		if room := roomInSector(offset + len(b)); room < headerSize {
			b = append(b, sectorFiller[:room]...)
		}
		part := payload[:min(len(payload), roomInSector(offset+len(b))-headerSize)]
		payload = payload[len(part):]
		if len(payload) == 0 {
			kind |= lastFragment
		}
		at := len(b)
		b = append(b, 0, 0, 0, 0, kind, byte(len(part)), byte(len(part)>>8))
		b = append(b, part...)
		binary.LittleEndian.PutUint32(b[at:], checksum(b[at+4:], offset+at))
		if len(payload) == 0 {
			return b
		}
	}
}

// checksum returns the checksum of a fragment at an offset of the file. The argument
// rest is the fragment without its checksum.
func checksum(rest []byte, offset int) uint32 {
	return crc32.Checksum(rest, castagnoli) ^ uint32(offset)
}

func roomInSector(offset int) int { return storage.SectorSize - offset%storage.SectorSize }

// readRecord returns the record at an offset of data, and the offset after it. At the
// end of data, payload and err are nil.
func readRecord(data []byte, offset int) (payload []byte, next int, err error) {
	parts := make([][]byte, 0, 16) // which stays on the stack
	for want := byte(fragmentKind | firstFragment); ; want = fragmentKind {
		if room := roomInSector(offset); room < headerSize && offset < len(data) {
			if filler := data[offset:min(offset+room, len(data))]; string(filler) != sectorFiller[:room] {
				return nil, offset, damage(filler, offset)
			}
			offset += room
		}
		if offset >= len(data) {
			if want&firstFragment == 0 {
				return nil, offset, errTorn
			}
			return nil, offset, nil
		}
		sector := data[offset:min(offset+roomInSector(offset), len(data))]
		part, kind, ok := readFragment(sector, offset)
		if !ok || kind&^lastFragment != want {
			return nil, offset, damage(sector[:min(headerSize, len(sector))], offset)
		}
		offset += headerSize + len(part)
		if kind == fragmentKind|firstFragment|lastFragment {
			return part, offset, nil
		}
		parts = append(parts, part)
		if kind&lastFragment != 0 {
			return slices.Concat(parts...), offset, nil
		}
	}
}

// readFragment returns the payload and kind of the fragment at the start of data, and
// whether it is valid. Data ends with the sector; offset is that of data in the file.
func readFragment(data []byte, offset int) (part []byte, kind byte, ok bool) {
	if len(data) < headerSize {
		return nil, 0, false
	}
	end := headerSize + int(binary.LittleEndian.Uint16(data[5:]))
	if end > len(data) || binary.LittleEndian.Uint32(data) != checksum(data[4:end], offset) {
		return nil, 0, false
	}
	return data[headerSize:end], data[4], true
}

// damage returns the error for an invalid fragment that starts with these bytes:
// [errTorn] if they are zeros, and otherwise [ErrCorrupt].
func damage(start []byte, offset int) error {
	for _, b := range start {
		if b != 0 {
			return fmt.Errorf("at byte %d: %w", offset, ErrCorrupt)
		}
	}
	return errTorn
}
