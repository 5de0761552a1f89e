//go:build linux && (amd64 || arm64)

package linux

// Exit is called when the program has ended. It closes all descriptors, so that the peers of open
// connections notice.
func (k *Kernel) Exit() {
	for number := range k.descriptors.standard {
		_ = k.close(number)
	}
	for i := range k.descriptors.others {
		_ = k.close(firstDescriptor + i)
	}
}
