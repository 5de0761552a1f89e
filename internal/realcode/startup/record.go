// Package startup records what the program of a machine has needed, and whether it got it: files, names, connections and
// answers. If a service never works, that tells why. Recording has no effect on a run, and takes bounded memory.
package startup

import (
	"net/netip"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/realcode/tcp"
)

// A Record is about all starts of one machine. It implements linux.Observer.
type Record struct {
	Now func() time.Duration // of the world

	Listeners []Listener
	Peers     []*Peer
	Names     []string // that the name server did not know
	Needed    []string // those of them that it first looked up between a request and its answer
	Files     []File   // that were missing, the latest one last

	// LastFile is the path of the missing file after which the program has not used the network, or "". FatalFile is what
	// it was at the last exit.
	LastFile, FatalFile string

	LacksRoots bool // it has looked for the system's CA certificates in vain

	asked   bool // a request has arrived, and it has not answered any since
	askedAt time.Duration
}

// A Listener is an address on which the program has listened.
type Listener struct {
	Address netip.AddrPort
	Since   time.Duration // for the first time
}

// A File is one that the program has not found.
type File struct {
	Path    string
	Creates bool // the program wanted to create it, so its directory is missing
}

// most is the length limit of each list. Looking for one configuration in all formats and places takes dozens of paths.
const most = 64

// Starts is called when the program starts.
func (r *Record) Starts() { r.LastFile, r.asked = "", false }

// Exits is called when it exits.
func (r *Record) Exits() { r.FatalFile = r.LastFile }

// Listens implements linux.Observer.
func (r *Record) Listens(at netip.AddrPort) {
	r.LastFile = ""
	known := slices.ContainsFunc(r.Listeners, func(l Listener) bool { return l.Address == at })
	if !known && len(r.Listeners) < most {
		r.Listeners = append(r.Listeners, Listener{at, r.Now()})
	}
}

// LacksName implements linux.Observer.
func (r *Record) LacksName(name string) {
	if strings.HasPrefix(name, "_") { // clients of gRPC and others ask for such records, and do without them
		return
	}
	r.LastFile = ""
	if slices.Contains(r.Names, name) || len(r.Names) == most {
		return
	}
	r.Names = append(r.Names, name)

	// The timer of an exporter of metrics, which a service can do without, may fire during a request that takes long.
	const soon = 50 * time.Millisecond
	if r.asked && r.Now()-r.askedAt < soon {
		r.Needed = append(r.Needed, name)
	}
}

// optionalFiles are the beginnings of paths that common libraries try, and do without.
var optionalFiles = strings.Fields(`/proc/ /sys/ /dev/ /etc/localtime /etc/nsswitch.conf /etc/mdns.allow /etc/services
	/etc/protocols /etc/machine-id /var/lib/dbus/ /etc/os-release /usr/lib/os-release /etc/mime.types /etc/apache /etc/httpd/
	/usr/share/mime/ /usr/local/share/mime/ /usr/share/lib/zoneinfo /usr/lib/locale/ /etc/zoneinfo /usr/local/go/
	/etc/pki/ /etc/ssl/ca-bundle.pem /etc/ssl/cert.pem /etc/ssl/certs /system/etc/ /root/.pgpass /root/.postgresql/
	/root/.pg_service.conf /run/postgresql /var/run/postgresql /private/tmp /.dockerenv /run/.containerenv`)

// LacksFile implements linux.Observer.
func (r *Record) LacksFile(path string, creates bool) {
	r.LacksRoots = r.LacksRoots || path == "/etc/ssl/certs/ca-certificates.crt"
	if slices.ContainsFunc(optionalFiles, func(optional string) bool { return strings.HasPrefix(path, optional) }) {
		return
	}
	earlier := slices.IndexFunc(r.Files, func(f File) bool { return f.Path == path })
	if earlier >= 0 {
		r.Files = slices.Delete(r.Files, earlier, earlier+1)
	} else if len(r.Files) == most {
		r.Files = slices.Delete(r.Files, 0, 1)
	}
	r.Files = append(r.Files, File{path, creates})
	r.LastFile = path
}

// Dials implements linux.Observer.
func (r *Record) Dials(to netip.AddrPort, node int) {
	r.LastFile = ""
	if r.peerAt(to) != nil {
		return
	}
	for _, p := range r.Peers {
		if node != 0 && p.Node == node && p.Port == to.Port() { // a name has an address of each version of IP
			p.Addresses = append(p.Addresses, to.Addr())
			return
		}
	}
	if len(r.Peers) < most {
		r.Peers = append(r.Peers, &Peer{Node: node, Port: to.Port(), Addresses: []netip.Addr{to.Addr()}})
	}
}

// Sends implements linux.Observer.
func (r *Record) Sends(s *tcp.Segment) {
	if len(s.Data) == 0 {
		return
	}
	r.asked = r.asked && !r.listensOn(s.From.Port())
	p := r.peerAt(s.To)
	if p != nil && !p.Served {
		p.ask(s.From.Port(), s.Data)
	}
}

// Receives implements linux.Observer.
func (r *Record) Receives(s *tcp.Segment) {
	if len(s.Data) > 0 && r.listensOn(s.To.Port()) {
		r.asked, r.askedAt = true, r.Now()
	}
	p := r.peerAt(s.From)
	switch {
	case p == nil || p.Served:
	case s.SYN:
		p.Connected = true
	case s.RST && !p.Connected:
		p.Refused = true
	case len(s.Data) > 0:
		p.answer(s.To.Port(), s.Data)
	}
}

func (r *Record) listensOn(port uint16) bool {
	return slices.ContainsFunc(r.Listeners, func(l Listener) bool { return l.Address.Port() == port })
}

// peerAt returns the peer that the program has dialed at an address, or nil.
func (r *Record) peerAt(address netip.AddrPort) *Peer {
	for _, p := range r.Peers {
		if p.Port == address.Port() && slices.Contains(p.Addresses, address.Addr()) {
			return p
		}
	}
	return nil
}
