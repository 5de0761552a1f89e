//go:build linux && (amd64 || arm64)

package linux

// Exit is called when the program has ended. It closes all descriptors, so that the peers of open
// connections notice.
func (k *Kernel) Exit() {
	for _, p := range k.processes { // as in a container, the others end with the first one
		p.closeAll()
	}
	k.deliver()
}

func (k *Kernel) closeAll() {
	for _, number := range k.descriptors.numbers() {
		_ = k.close(number)
	}
	k.net.lingering = nil // a program that exits does not linger
}

// Restart begins a new process after [Kernel.Exit] and [Kernel.Close]. Connections that the old one has closed go on
// delivering their data, unless the machine has a new address: then they are gone, as with the network of a container.
func (k *Kernel) Restart(host Host) {
	*k.system = system{host: host, node: k.node, net: k.net}
	*k = Kernel{system: k.system}
	k.startProcess()
	if k.net.v4 != host.Address(k.node).V4() {
		k.net = network{generation: k.net.generation + 1}
		k.startNetwork()
	}
}
