//go:build linux && (amd64 || arm64)

package linux

import "time"

// writeBackAfter is how long data stay in memory that the program does not sync.
const writeBackAfter = 30 * time.Second

// writeBack makes what is old durable. It is called after changes of the disk, so a program that
// never syncs loses the last changes in a power loss, but not all.
func (k *Kernel) writeBack() {
	if now := k.host.Elapsed(); now-k.writtenBack >= writeBackAfter {
		k.writtenBack = now
		k.host.Disk().WriteBack()
	}
}
