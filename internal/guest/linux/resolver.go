//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"slices"
	"strings"
)

// resolverPort is where a resolver asks, on the loopback interface, if there is no /etc/resolv.conf.
const resolverPort = 53

// resolve answers a DNS query (RFC 1035) as a name server that knows the nodes of the network and nothing else. It
// returns nil for anything that is not a query.
func (k *Kernel) resolve(query []byte) []byte {
	const (
		headerSize, longestLabel = 12, 63
		typeA, typeAAAA          = 1, 28
		response, recursion      = 0x8000, 0x0100
		authoritative, available = 0x0400, 0x0080
		noSuchName               = 3
	)
	be := binary.BigEndian
	if len(query) < headerSize || query[2]>>3 != 0 || be.Uint16(query[4:]) != 1 {
		return nil
	}
	var labels []string
	rest := query[headerSize:]
	for len(rest) > 0 && rest[0] != 0 {
		n := 1 + int(rest[0])
		if rest[0] > longestLabel || n > len(rest) {
			return nil
		}
		labels, rest = append(labels, string(rest[1:n])), rest[n:]
	}
	if len(rest) < 5 { // the empty label, the type and the class
		return nil
	}
	name, kind := strings.Join(labels, "."), be.Uint16(rest[1:])
	answer := slices.Clone(query[:len(query)-len(rest)+5])
	clear(answer[6:headerSize])
	flags := be.Uint16(query[2:])&recursion | response | authoritative | available
	ip, v6 := loopback4, loopback6
	node := slices.IndexFunc(k.host.Nodes(), func(n string) bool { return n != "" && strings.EqualFold(n, name) })
	if node > 0 {
		ip, v6 = nodeAddresses(node)
	}
	if kind == typeAAAA {
		ip = v6
	}
	if node <= 0 && !strings.EqualFold(name, "localhost") {
		flags |= noSuchName
	} else if kind == typeA || kind == typeAAAA {
		be.PutUint16(answer[6:], 1)
		// A pointer to the name in the question, the type, the class IN, a TTL of 0 and the size of the address.
		answer = append(answer, 0xc0, headerSize, 0, byte(kind), 0, 1, 0, 0, 0, 0, 0, byte(ip.BitLen()/8))
		answer = append(answer, ip.AsSlice()...)
	}
	be.PutUint16(answer[2:], flags)
	return answer
}
