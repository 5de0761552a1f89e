package storage

// Simulated is the simulated [Disk] of a node, as a test gets it from sim.World.Disk. It is not safe for concurrent use.
type Simulated struct{ model model }

// A model is the simulation of a disk, which imports this package.
type model interface {
	Disk
	SetConditions(Conditions)
	Observe(func(op, file string, bytes int, err error))
	Crash()
}

// Of returns the methods of a disk that are for tests. Only package sim has a use for it.
func Of(m model) *Simulated { return &Simulated{m} }

// SetConditions changes the speed and the faults of the disk.
func (d *Simulated) SetConditions(c Conditions) { d.model.SetConditions(c) }

// Observe calls f after each operation, such as "write" or "sync", and after
// each fault: "rot" for a flipped bit, "misdirect" for a sector, "ignore" for a sync, and "evict" for
// pages whose sync has failed. A crash reports "undo" for
// changes of directories, "lose" and "tear" for writes, and then "left" with the size of their file.
// If f is nil, nothing is called any more.
func (d *Simulated) Observe(f func(op, file string, bytes int, err error)) { d.model.Observe(f) }

// Crash simulates a power failure: unsynced changes are kept, lost or torn.
// What is left is durable. Operations on files that were opened before return
// [ErrCrashed].
func (d *Simulated) Crash() { d.model.Crash() }

// Create implements [Disk].
func (d *Simulated) Create(name string) (File, error) { return d.model.Create(name) }

// Open implements [Disk].
func (d *Simulated) Open(name string) (File, error) { return d.model.Open(name) }

// Rename implements [Disk].
func (d *Simulated) Rename(from, to string) error { return d.model.Rename(from, to) }

// Remove implements [Disk].
func (d *Simulated) Remove(name string) error { return d.model.Remove(name) }

// List implements [Disk].
func (d *Simulated) List() ([]string, error) { return d.model.List() }

// SyncDir implements [Disk].
func (d *Simulated) SyncDir() error { return d.model.SyncDir() }
