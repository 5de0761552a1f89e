package paxos

// learn records the chosen value, and sends it to the clients that wait for it.
func (n *Node) learn(d *decree, value string) {
	n.observer.Learned(n.id, d.name, value)
	if d.chosen {
		return
	}
	d.chosen, d.chosenValue, d.phase = true, value, idle
	d.reply, d.news = &Reply{Chosen: true, Value: value}, &Chosen{d.name, value}
	d.timer.Stop()
	for _, c := range d.clients {
		n.env.Send(c.address, d.reply)
	}
	d.clients, d.own, d.reported, d.request = nil, nil, nil, nil
}

// announce sends the chosen value to all other servers (§2.3). A server that
// does not receive it catches up later.
func (n *Node) announce(d *decree) {
	if n.env.Buggify(tellNobody) {
		return
	}
	for _, id := range n.options.Servers {
		if id != n.id {
			n.env.Send(id, d.news)
		}
	}
}

// scheduleCatchUp makes an acceptor that has accepted a proposal begin a ballot
// if it does not learn the chosen value in time: "If a learner needs to know
// whether a value has been chosen, it can have a proposer issue a proposal"
// (§2.3).
func (n *Node) scheduleCatchUp(d *decree) {
	if d.phase == idle && !d.chosen {
		d.timer.Reset(n.options.CatchUp + n.jitter.Between(0, n.options.CatchUp))
	}
}
