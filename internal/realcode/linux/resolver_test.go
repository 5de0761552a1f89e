//go:build linux && (amd64 || arm64)

package linux_test

import (
	"net/netip"

	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/subnet"
)

func (*diskHost) Resolution(int, bool) linux.Resolution { return linux.InHostsFile }
func (*machine) Resolution(int, bool) linux.Resolution  { return linux.InHostsFile }

func (*diskHost) Address(node int) subnet.Address { return subnet.Address(node) }
func (*machine) Address(node int) subnet.Address  { return subnet.Address(node) }

func (h *diskHost) Owner(a subnet.Address) (int, bool) { return ownerAmong(h.Nodes(), a) }
func (m *machine) Owner(a subnet.Address) (int, bool)  { return ownerAmong(m.Nodes(), a) }

func (*diskHost) Reach(ip netip.Addr) netip.Addr { return ip }
func (*machine) Reach(ip netip.Addr) netip.Addr  { return ip }

func ownerAmong(nodes []string, a subnet.Address) (node int, routed bool) {
	if a == 0 || int(a) >= len(nodes) {
		return 0, false
	}
	return int(a), true
}
