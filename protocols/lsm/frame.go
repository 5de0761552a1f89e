package lsm

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
)

// Tables and manifests consist of frames: a checksum, the length of the payload, and the payload.
// They are durable before anything refers to them, so a frame that is not intact is damaged. In a
// log, the last write may be incomplete, so logs have the format of package wal.
const frameHeader = 8

// castagnoli is the polynomial for which processors have instructions.
var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// errCorrupt is the error for data that was durable, and is damaged or missing.
var errCorrupt = errors.New("data on disk is damaged or missing")

// beginFrame appends an empty header, after which the payload is appended.
func beginFrame(b []byte) []byte { return append(b, make([]byte, frameHeader)...) }

// endFrame fills in the header of the frame b.
func endFrame(b []byte) {
	binary.LittleEndian.PutUint32(b[4:], uint32(len(b)-frameHeader))
	binary.LittleEndian.PutUint32(b, crc32.Checksum(b[4:], castagnoli))
}

// readFrame returns the payload of the frame at the start of data, or nil if it is not intact.
func readFrame(data []byte) []byte {
	if len(data) < frameHeader {
		return nil
	}
	size := binary.LittleEndian.Uint32(data[4:])
	if uint64(size) > uint64(len(data)-frameHeader) {
		return nil
	}
	end := frameHeader + int(size)
	if binary.LittleEndian.Uint32(data) != crc32.Checksum(data[4:end], castagnoli) {
		return nil
	}
	return data[frameHeader:end]
}
