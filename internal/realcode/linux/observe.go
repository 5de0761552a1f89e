//go:build linux && (amd64 || arm64)

package linux

import (
	"seedbed.example/internal/realcode/tcp"
)

// ObserveTCP calls observe for each end of a TCP connection that the machine establishes, with the nodes of both ends.
func (k *Kernel) ObserveTCP(observe func(client, server int, end tcp.End) tcp.Tap) {
	k.net.tcp.Observe(func(end tcp.End) tcp.Tap {
		if k.isLocal(end.Client.Addr()) && k.isLocal(end.Server.Addr()) {
			return observe(k.node, k.node, end)
		}
		return observe(k.nodeAt(end.Client.Addr()), k.nodeAt(end.Server.Addr()), end)
	})
}
