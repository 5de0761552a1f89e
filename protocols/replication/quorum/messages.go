package quorum

import "fmt"

// Messages between clients and replicas. Messages are sent by pointer and must
// not be changed afterwards.
type (
	// Query asks a replica to carry out a query phase for Key.
	Query struct{ Key string }
	// Found answers a Query.
	Found struct {
		Version Version // the latest that a read quorum has
		Held    bool    // a write quorum has Version: it need not be written back
	}
	// Propagate asks a replica to carry out a propagation phase, after which a
	// write quorum has Version or a newer one.
	Propagate struct {
		Key     string
		Version Version
	}
	// Propagated answers a Propagate.
	Propagated struct{ Timestamp Timestamp }
)

// Messages between replicas. A replica also sends them to itself.
type (
	// Get asks for the version at Key.
	Get struct {
		Phase PhaseID
		Key   string
	}
	// GetReply answers a Get.
	GetReply struct {
		Phase   PhaseID
		Version Version
	}
	// Put asks a replica to store Version at Key, unless it has a newer one.
	Put struct {
		Phase   PhaseID // zero for a repair, which is not acknowledged
		Key     string
		Version Version
	}
	// PutReply says that the replica has stored that version or a newer one.
	PutReply struct{ Phase PhaseID }
)

// A PhaseID identifies a phase among all phases of a replica, so that delayed
// answers to an earlier phase are ignored. Number starts again in each
// incarnation.
type PhaseID struct {
	Incarnation uint64
	Number      uint64
}

// Size implements [sim.Sized]: the approximate size in bytes.
func (m *Found) Size() int { return 64 + len(m.Version.Value) }

// Size implements [sim.Sized].
func (m *Propagate) Size() int { return 64 + len(m.Key) + len(m.Version.Value) }

// Size implements [sim.Sized].
func (m *GetReply) Size() int { return 64 + len(m.Version.Value) }

// Size implements [sim.Sized].
func (m *Put) Size() int { return 64 + len(m.Key) + len(m.Version.Value) }

// The String methods are for traces.

func (p PhaseID) String() string { return fmt.Sprintf("phase %d.%d", p.Incarnation, p.Number) }

func (m *Query) String() string { return "the latest version of " + m.Key }

func (m *Found) String() string {
	switch {
	case !m.Version.written():
		return "nothing"
	case m.Held:
		return m.Version.brief() + ", on a write quorum"
	default:
		return m.Version.brief() + ", not on a write quorum"
	}
}

func (m *Propagate) String() string { return fmt.Sprintf("%s = %s", m.Key, m.Version.brief()) }

func (m *Propagated) String() string {
	return fmt.Sprintf("a write quorum has version %d", m.Timestamp.Number)
}

func (m *Get) String() string { return "the version of " + m.Key }

func (m *GetReply) String() string { return "has " + m.Version.brief() }

func (m *Put) String() string {
	if m.Phase == (PhaseID{}) {
		return fmt.Sprintf("%s = %s, as a repair", m.Key, m.Version.brief())
	}
	return fmt.Sprintf("%s = %s", m.Key, m.Version.brief())
}

func (m *PutReply) String() string { return "has that version or a newer one" }
