package host

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"unicode"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/connections"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/realcode/subnet"
	"seedbed.example/internal/realcode/tcp"
)

// addresses are the changes of address in a world. No address is given out twice.
type addresses struct {
	owners []engine.NodeID // of the spare addresses that were given out, in their order
	former map[subnet.Address]ability.FormerAddress
}

// addressing is what a world knows of the address of one actor.
type addressing struct {
	spare subnet.Address // its address, or 0 while it has its first one

	// An address that a machine uses without having looked it up is in its configuration. Nobody would deploy that
	// unless the address is static, so faults leave it alone.
	static   bool
	kept     bool            // a fault would have changed it otherwise
	resolved []engine.NodeID // the machines that have got its first address from the name server

	faults []*addressFault
	due    *addressFault // that was active when the actor went down
}

type addressFault struct {
	former ability.FormerAddress
	hit    func()
}

func (a *actor) address() subnet.Address {
	if a.addressing.spare != 0 {
		return a.addressing.spare
	}
	return subnet.Address(a.ID())
}

// ownerOf returns the node that has or had an address, or 0.
func (w *Host) ownerOf(address subnet.Address) engine.NodeID {
	spare := int(address) - int(subnet.FirstSpare)
	switch {
	case spare >= 0 && spare < len(w.addresses.owners):
		return w.addresses.owners[spare]
	case int(address) <= len(w.Actors()):
		return engine.NodeID(address)
	}
	return 0
}

// MoveName gives a server a new address now, and returns it. It reports false and does nothing if the address is static.
// [ability.Name.UseNameServer] must have been called before the machines booted.
func (w *Host) MoveName(node int, former ability.FormerAddress) (ip netip.Addr, moved bool) {
	a, all := w.actor(engine.NodeID(node)), &w.addresses
	if a.addressing.static || w.commandsHave(subnet.Address(node)) {
		a.addressing.static, a.addressing.kept = true, true
		return ip, false
	}
	if len(all.owners) == subnet.Spares {
		return ip, false
	}
	if all.former == nil {
		all.former = make(map[subnet.Address]ability.FormerAddress)
	}
	connections.DropFirst(w.World, w.dropsAtFormerAddress)
	all.former[a.address()] = former
	a.addressing.spare = subnet.FirstSpare + subnet.Address(len(all.owners))
	all.owners = append(all.owners, a.ID())
	w.AddToHash(uint64(w.Now())^engine.HashText("address"), uint64(a.ID())<<48|uint64(former))
	if a.program != nil {
		a.program.readdress()
	}
	return a.address().V4(), true
}

// commandsHave reports whether an address is in the arguments or the environment of a server. That server may pass it on
// to machines which have looked it up too.
func (w *Host) commandsHave(address subnet.Address) bool {
	outsideAddress := func(r rune) bool { return r != '.' && !unicode.IsDigit(r) }
	for _, a := range w.actors() {
		for _, c := range a.commands {
			text := strings.Join(slices.Concat(c.Args, c.Env), " ")
			if slices.Contains(strings.FieldsFunc(text, outsideAddress), address.V4().String()) {
				return true
			}
		}
	}
	return false
}

// IsFormerAddress reports whether an address is one that a server had before [Host.MoveName].
func (w *Host) IsFormerAddress(ip netip.Addr) bool {
	_, former := w.addresses.former[subnet.Of(ip)]
	return former
}

func (n hostName) RenewAddress(former ability.FormerAddress, hit func()) (end func()) {
	a, fault := n.actor, &addressFault{former, hit}
	if a.api != nil {
		a.move(fault)
	}
	return enlist(&a.addressing.faults, fault)
}

// releaseAddress is called when the actor goes down.
func (a *actor) releaseAddress() {
	hasAddress := a.lives != nil || a.database != nil
	if hasAddress && len(a.addressing.faults) > 0 {
		a.addressing.due = a.addressing.faults[0]
	}
}

// acquireAddress is called when the actor starts, before its program does.
func (a *actor) acquireAddress() {
	if a.addressing.due != nil {
		a.move(a.addressing.due)
		a.addressing.due = nil
	}
}

func (a *actor) move(fault *addressFault) {
	old := a.address().V4()
	ip, moved := a.host.MoveName(int(a.ID()), fault.former)
	if moved {
		fault.hit()
		a.NoteEffect(faultkind.NewAddress, fmt.Sprintf("has the new address %v, and nothing answers at %v any more", ip, old))
	}
}

// resolves notes that the name server tells the actor the address of a server.
func (a *actor) resolves(server *actor) {
	known := &server.addressing
	if known.spare == 0 && !slices.Contains(known.resolved, a.ID()) {
		known.resolved = append(known.resolved, a.ID())
	}
}

// reach returns the address to use when the program of the actor connects, sends or binds to ip.
func (a *actor) reach(ip netip.Addr) netip.Addr {
	w, address := a.host, subnet.Of(ip)
	owner := w.ownerOf(address)
	if owner == 0 || !w.actor(owner).lookups.byServer {
		return ip
	}
	server := w.actor(owner)
	current := server.address()
	configured := address == subnet.Address(owner) && !slices.Contains(server.addressing.resolved, a.ID())
	switch {
	case server == a && address == current: // it may have that from its interface
	case configured:
		// If this shows only after the server has moved, the address follows it, as a virtual one does.
		server.addressing.static = true
		return current.Like(ip)
	case a.Client != 0 || a.api != nil: // the test's own code need not look a name up again
		return current.Like(ip)
	case address != current && server != a && w.Trace() != nil:
		a.NoteEffect(traffic.Stale, fmt.Sprintf("connects to %v, the former address of %s", address.V4(), server.Name))
	}
	return ip
}

// vacant reports whether nothing answers at a former address.
func (w *Host) vacant(at netip.AddrPort) bool {
	return w.addresses.former[subnet.Of(at.Addr())] != ability.Reachable
}

// dropsAtFormerAddress drops a packet that is due, if one of its addresses is vacant, and reports whether it has.
func (w *Host) dropsAtFormerAddress(ref uint32) bool {
	p := *w.Packet(ref)
	sender, receiver := w.actor(p.From), w.actor(p.To)
	var from, to netip.AddrPort
	if packet, ok := p.Message.(engine.KernelPacket); ok {
		from, to = packet.PacketEnds()
	}
	// What a program has sent before it ended still arrives. These servers can move while their connections live on.
	livesOn := sender.database != nil || sender.api != nil
	if livesOn && w.vacant(from) && !sender.isTestCode(from, to) && !receiver.isTestCode(to, from) {
		w.Drop(ref, "the sender has another address now")
		return true
	}
	if !w.vacant(to) || receiver.isTestCode(to, from) { // only the listeners of an API move
		return false
	}
	w.Drop(ref, "the receiver has another address now")
	g, segment := p.Message.(*tcp.Segment)
	switch {
	case !segment:
	case sender.isTestCode(from, to): // it is told, as after any other restart
		receiver.resetAt(g)
	case w.Trace() != nil && len(g.Data) > 0:
		w.SetCause(p.Sent)
		sender.NoteEffect(traffic.Stale, fmt.Sprintf("sends in vain on its connection to %v, the former address of %s",
			subnet.Of(to.Addr()).V4(), receiver.Name))
	}
	return true
}
