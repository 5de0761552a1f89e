package released

import (
	"log"
	"os"
	"path/filepath"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// StrictNames returns the world with disks that lose the name of a new file in a crash if the program has synced the file, but not
// its directory.
func StrictNames(world func(w *sim.World) scenarios.Setup) func(w *sim.World) scenarios.Setup {
	return func(w *sim.World) scenarios.Setup {
		disk := w.BaseDisk()
		disk.StrictNames = true
		w.SetBaseDisk(disk)
		return world(w)
	}
}

// SyncName makes the name of path durable, which is what a careful program does with a file or directory that a library needs. If
// nothing is there, it makes a directory first. Machines call it.
func SyncName(path string) {
	if _, err := os.Stat(path); err != nil {
		check(os.MkdirAll(path, 0o755))
	}
	for above := filepath.Dir(path); above != path; path, above = above, filepath.Dir(above) {
		directory, err := os.Open(above)
		check(err)
		check(directory.Sync())
		directory.Close()
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
