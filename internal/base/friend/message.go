package friend

// A Message selects one of the messages that are sent from now on. Of a machine, only TCP segments with data count.
type Message struct {
	Node    int
	Sends   bool // Node is the sender, and not the receiver
	Clients bool // the other one is a client
	Times   int  // counted from 1
}

// Heal is the name with which package faults tells a world that the faults end.
const Heal = "heal"
