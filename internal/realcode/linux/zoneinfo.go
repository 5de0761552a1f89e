//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"io/fs"
	"iter"
	"path"
	"strings"

	"seedbed.example/internal/core/simdisk"
)

// The files of the time zones come to the disk when a program first asks for them. So they cost other runs nothing, and
// a file that is there already takes precedence.

const zonesPath = "/usr/share/zoneinfo"

// SetZones gives the machine time zones: a zip file without compression, as in lib/time of Go.
func (k *Kernel) SetZones(archive string) { k.zones = archive }

// zoneFiles yields the absolute path and the contents of each zone.
func (k *Kernel) zoneFiles() iter.Seq2[string, string] {
	const signature, headerSize = "PK\x03\x04", 30
	return func(yield func(name, contents string) bool) {
		for rest := k.zones; strings.HasPrefix(rest, signature); {
			header := []byte(rest[:headerSize])
			nameEnd := headerSize + int(binary.LittleEndian.Uint16(header[26:]))
			start := nameEnd + int(binary.LittleEndian.Uint16(header[28:]))
			end := start + int(binary.LittleEndian.Uint32(header[18:]))
			if !yield(zonesPath+"/"+rest[headerSize:nameEnd], rest[start:end]) {
				return
			}
			rest = rest[end:]
		}
	}
}

// supplyZone is called for a name that a directory lacks, with the rest of the path. If the time zones have that file or
// directory, it installs and returns it.
func (k *Kernel) supplyZone(directory *simdisk.Inode, name, rest string) *simdisk.Inode {
	if !k.leadsToZones(directory) {
		return nil
	}
	wanted := path.Join(pathOf(directory), name)
	whole := path.Join(wanted, rest)
	if whole != path.Dir(zonesPath) && !strings.HasPrefix(whole+"/", zonesPath+"/") {
		return nil // many programs look for other things in /usr/share
	}
	for file, contents := range k.zoneFiles() {
		if file == wanted {
			return k.installZone(file, contents)
		}
		if strings.HasPrefix(file, wanted+"/") {
			return k.install(wanted, fs.ModeDir|0o755)
		}
	}
	return nil
}

// supplyZones installs all that the time zones have in a directory, which is about to be listed.
func (k *Kernel) supplyZones(directory *simdisk.Inode) {
	if !k.leadsToZones(directory) || pathOf(directory) == "/usr" {
		return
	}
	prefix := pathOf(directory) + "/"
	for file, contents := range k.zoneFiles() {
		below, ok := strings.CutPrefix(file, prefix)
		name, _, deeper := strings.Cut(below, "/")
		switch {
		case !ok || directory.Entry(name) != nil:
		case deeper:
			k.install(prefix+name, fs.ModeDir|0o755)
		default:
			k.installZone(file, contents)
		}
	}
}

// leadsToZones reports whether a directory is /usr or below it, on a machine with time zones.
func (k *Kernel) leadsToZones(directory *simdisk.Inode) bool {
	return k.zones != "" && directory.Links() > 0 && within(directory, k.host.Disk().Root().Entry("usr"))
}

func (k *Kernel) installZone(file, contents string) *simdisk.Inode {
	node := k.install(file, 0o644)
	fillPinned(node, contents)
	return node
}
