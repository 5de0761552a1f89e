package quorum

import (
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
)

const incarnationFile = "life"

// nextIncarnation returns how many times this process has started, and stores
// the number on disk. It makes identifiers unique that are counted in memory.
func nextIncarnation(host stable.Host) uint64 {
	last := uint64(0)
	stable.Load(host, incarnationFile, func(r *encoding.Reader) { last = r.Uvarint() })
	stable.Save(host, incarnationFile, encoding.AppendUvarint(nil, last+1))
	return last + 1
}
