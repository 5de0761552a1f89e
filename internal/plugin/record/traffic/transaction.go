package traffic

import "net/netip"

// A Transaction is what one session has done from a BEGIN to its end, or in one request outside of such a block.
type Transaction struct {
	Events     []uint64       // of the trace, each of them a note with the name [SQL]
	Statements []Statement    // one for each event
	Client     netip.AddrPort // the other end of its connection
	Session    int            // 0 if it was refused
	Standby    bool           // the session is one of an old primary, after a failover
	Wrote      bool           // it has changed or locked rows
	Troubled   bool           // it has waited for a lock, failed, or lost its connection
}

// A Statement is one of SQL, or something else that has happened to a session. Its texts are not abridged.
type Statement struct {
	SQL      string // with the values of its parameters; "" if it is none
	Outcome  string // such as "-> UPDATE 1" or "waits for a row"
	Troubled bool   // it has waited for a lock, failed, or lost its connection
	Frees    bool   // it is the end of a session whose locks others can take now
}

// SQL is the name of the notes of a database.
const SQL = "sql"
