package sim

import "seedbed.example/internal/base/friend"

// Observe calls f before each point that a server reaches, and each system call that it makes on a file or a connection. A
// world has one observer. Unlike a watcher of [friendWorld.AtPasses], it can aim no fault, and so leaves even the order of
// the system calls as it is. A run that was observed can therefore be replayed without that.
func (w friendWorld) Observe(f func(*friend.Observation)) { w.observer = f }

// observe tells the observer of an operation that a is about to make, of its own or for a server.
func (a *actor) observe(server *actor, operation friend.Pass, bytes int) {
	if server.client != 0 {
		return
	}
	operation.Node, operation.Now = int(server.id), a.localNow()
	a.world.observer(&friend.Observation{Pass: operation, Uptime: operation.Now - server.booted, Bytes: bytes})
}
