// Package invariant checks the rules on which the proof of a protocol relies, at the step that breaks them. A protocol
// repairs most wrong steps before a client can see them, so these checks find many bugs that a check of the history misses.
//
// Declare the rules in the function that builds the world. These are some of Raft's:
//
//	servers := invariant.Of[*Server](w)
//	invariant.Durable(servers, "a vote is kept", func(m Vote, sender, kept *Server) bool {
//		return !m.Granted || kept.term > m.Term || kept.term == m.Term && kept.votedFor == sender.votedFor
//	})
//	invariant.Majority(servers, "a majority has what is committed", func(m Append, sender, kept *Server) bool {
//		return m.Commit == 0 || len(kept.log) >= m.Commit && kept.log[m.Commit-1] == sender.log[m.Commit-1]
//	})
//	invariant.Unique(servers, "a term has one leader", func(m Append, sender *Server, say func(int, sim.NodeID)) {
//		say(m.Term, sender.id)
//	})
//
// [Chosen] counts the votes for each value, and [Pairs] states a rule about any two messages.
//
// A rule is called for each message of its type M that a server of the group sends. M may be an interface, such as any. The
// function must change nothing. If it panics, the rule does not hold.
//
// A rule that no run has had an occasion to check makes the verdict unknown, unless the world passes its name to
// [sim.World.Optional]. One that is always true of a server with an empty disk too is listed as not tested.
//
// # Messages of a server to itself
//
// Rules see those too. But a crash destroys such a message, and no other node has heard of it, so a correct server may send
// it before its sync. [Durable] and [Majority] therefore check it only in memory, and [Unique], [Grows] and [Pairs] forget it
// when its sender goes down. For [Chosen], a server's vote for its own proposal counts like any other.
//
// # After a power failure
//
// [Durable] and [Majority] ask what a server would know if its power failed now. To find out, they start a second node on a
// copy of its disk, without all that is not synced. What that node sends, logs and asserts goes nowhere. It comes from an
// earlier call of the function that builds the world, so it has hooks and variables of its own. Of its timers, only those fire
// that it needs to open a file. It does share variables outside that function, so any other violation counts only if it
// also occurs without second nodes, and some seeds start none.
//
// Unless the Setup rules out the fault "bitrot", they also flip one bit of the copy. The node must then halt, or keep its
// word.
//
// If the Setup rules out crashes, or if no second node can be started safely, the rules are checked in memory only, and the test
// says so.
//
// To keep a search fast, each seed starts second nodes for only some messages, and prefers those that promise something
// new. A run that fails, is shrunk or is replayed checks all of them.
package invariant
