//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

// resolverPort is where a resolver asks, on the loopback interface, if there is no /etc/resolv.conf.
const resolverPort = 53

// A Resolution is how a machine finds the address of a name.
type Resolution uint8

const (
	InHostsFile   Resolution = iota
	ByNameServer             // the name is not in /etc/hosts, whose lookups can't fail
	ServerFailure            // nor does the name server know at the moment
	NoAnswer                 // nor does it answer
	NoSuchName               // the name server says that the name does not exist
)

// isDomainName reports whether a resolver would ask a name server for a name.
func isDomainName(name string) bool {
	const letters, digits = "abcdefghijklmnopqrstuvwxyz_", "0123456789"
	name = strings.ToLower(name)
	for label := range strings.SplitSeq(name, ".") {
		if label == "" || len(label) > longestLabel || strings.Trim(label, letters+digits+"-") != "" ||
			strings.Trim(label, "-") != label {
			return false
		}
	}
	return len(name) <= 253 && strings.ContainsAny(name, letters) && !strings.HasSuffix(name, ".onion")
}

// longestLabel is the size limit for the parts of a domain name.
const longestLabel = 63

// reverseName returns the name by which an address is looked up.
func reverseName(a netip.Addr) string {
	var b strings.Builder
	for _, part := range slices.Backward(a.AsSlice()) {
		if a.Is4() {
			fmt.Fprintf(&b, "%d.", part)
		} else {
			fmt.Fprintf(&b, "%x.%x.", part&15, part>>4)
		}
	}
	if a.Is4() {
		return b.String() + "in-addr.arpa"
	}
	return b.String() + "ip6.arpa"
}

// nodeNamed returns the node that has a name or, if reverse is set, an address with that name. It returns 0 for none.
func (k *Kernel) nodeNamed(name string) (node int, reverse bool) {
	name = strings.ToLower(name)
	for n, own := range k.host.Nodes() {
		if own != "" && strings.EqualFold(own, name) {
			return n, false
		}
		if v4, v6 := k.nodeAddresses(n); strings.HasSuffix(name, ".arpa") && isDomainName(own) &&
			(name == reverseName(v4) || name == reverseName(v6)) {
			return n, true
		}
	}
	return 0, false
}

// resolve answers a DNS query (RFC 1035) as a name server that knows the nodes of the network and nothing else. It
// returns nil for anything that is not a query, and silent if the query is lost.
func (k *Kernel) resolve(query []byte) (answer []byte, silent bool) {
	const (
		headerSize               = 12
		typeA, typePTR, typeAAAA = 1, 12, 28
		response, recursion      = 0x8000, 0x0100
		authoritative, available = 0x0400, 0x0080
		failure, noSuchName      = 2, 3
	)
	be := binary.BigEndian
	if len(query) < headerSize || query[2]>>3 != 0 || be.Uint16(query[4:]) != 1 {
		return nil, false
	}
	var labels []string
	rest := query[headerSize:]
	for len(rest) > 0 && rest[0] != 0 {
		n := 1 + int(rest[0])
		if rest[0] > longestLabel || n > len(rest) {
			return nil, false
		}
		labels, rest = append(labels, string(rest[1:n])), rest[n:]
	}
	if len(rest) < 5 { // the empty label, the type and the class
		return nil, false
	}
	name, kind := strings.Join(labels, "."), be.Uint16(rest[1:])
	answer = slices.Clone(query[:len(query)-len(rest)+5])
	clear(answer[6:headerSize])
	flags := be.Uint16(query[2:])&recursion | response | authoritative | available
	record := func(data []byte) {
		be.PutUint16(answer[6:], 1)
		// A pointer to the name in the question, the type, the class IN, a TTL of 0 and the size of the data.
		answer = append(answer, 0xc0, headerSize, 0, byte(kind), 0, 1, 0, 0, 0, 0, 0, byte(len(data)))
		answer = append(answer, data...)
	}
	ip, v6, resolution := loopback4, loopback6, InHostsFile
	node, reverse := k.nodeNamed(name)
	if node > 0 {
		ip, v6 = k.nodeAddresses(node)
		resolution = k.host.Resolution(node, true)
	}
	if kind == typeAAAA {
		ip = v6
	}
	switch {
	case resolution == NoAnswer:
		return nil, true
	case resolution == ServerFailure:
		flags = flags&^authoritative | failure
	case resolution == NoSuchName:
		flags |= noSuchName
	case node == 0 && !strings.EqualFold(name, "localhost"):
		flags |= noSuchName
		if k.observer != nil && kind != typePTR {
			k.observer.LacksName(name)
		}
	case reverse && kind == typePTR:
		var data []byte
		for label := range strings.SplitSeq(k.host.Nodes()[node]+".", ".") {
			data = append(append(data, byte(len(label))), label...)
		}
		record(data)
	case !reverse && (kind == typeA || kind == typeAAAA):
		record(ip.AsSlice())
	}
	be.PutUint16(answer[2:], flags)
	return answer, false
}
