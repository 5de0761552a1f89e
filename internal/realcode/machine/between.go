package machine

// BetweenRuns calls f while no run of this process has machines. If one has them now, it returns at once, and another
// goroutine calls f later.
func BetweenRuns(f func()) {
	world := &variables.world
	if world.TryLock() {
		defer world.Unlock()
		f()
		return
	}
	go func() {
		world.Lock()
		defer world.Unlock()
		f()
	}()
}
