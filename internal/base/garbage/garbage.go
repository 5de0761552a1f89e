// Package garbage makes the garbage collector run less often. A simulation leaves much garbage and little else: its heap is so small that
// it would be collected hundreds of times a second, and each time that stops all cores.
package garbage

import (
	"os"
	"sync"
)

// CollectRarely makes the garbage collector wait for at least 64 MB of garbage, until the program ends. If the variable GOGC is set, it
// changes nothing.
func CollectRarely() { unused() }

// unused returns memory that counts as a part of the heap, which is collected when its size has doubled. Since nobody writes to it, it
// takes no real memory.
var unused = sync.OnceValue(func() []byte {
	if os.Getenv("GOGC") != "" {
		return nil
	}
	return make([]byte, 64<<20)
})
