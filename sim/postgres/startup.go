package postgres

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"

	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/internal/realcode/pgwire"
)

// begin handles a message of a connection that has no backend yet, and reports whether there was one. The relay checks
// passwords itself, because a backend serves one session after another.
func (n *node) begin(s *session) bool {
	if s.login != nil {
		m, rest := pgwire.Cut(s.in)
		if s.in = rest; m == nil {
			s.over = s.gone
			return false
		}
		answer, done, err := s.login.Answer(m)
		if err != nil {
			n.logins.wrongPassword = strconv.Quote(s.startup.Parameters["user"])
			n.turnAway(s, "28P01", fmt.Sprintf(`%v for user "%s"`, err, s.startup.Parameters["user"]))
		} else if n.send(s, answer); done {
			n.open(s)
		}
		return true
	}
	startup, rest, err := pgwire.CutStartup(s.in)
	if startup != nil && startup.Code == pgwire.TLSRequest {
		n.logins.tls++
	} else if startup != nil {
		n.logins.startups++
	}
	switch s.in, s.startup = rest, startup; {
	case startup == nil:
		s.over = s.gone || err != nil
		return false
	case startup.Code == pgwire.TLSRequest || startup.Code == pgwire.GSSRequest:
		n.send(s, pgwire.Message("N"))
	case startup.Code == pgwire.CancelRequest:
		n.cancel(startup.Key)
		s.over = true
	case n.env.Elapsed() < n.ready:
		n.turnAway(s, "57P03", "the database system is starting up")
	case !slices.Contains([]string{"", "false", "off", "no", "0"}, startup.Parameters["replication"]):
		n.refuse(n.world.Name(s.peer) + " opens a replication connection, which is not supported")
	default:
		n.authenticate(s)
	}
	return true
}

func (n *node) authenticate(s *session) {
	verifier, exists := n.server.Verifier(s.startup.Parameters["user"])
	if verifier == "" && (exists || n.address.password == "") {
		n.open(s)
		return
	}
	nonce := binary.BigEndian.AppendUint64(nil, n.random(s.conn.Remote().Port()))
	var request pgwire.Message
	s.login, request = pgwire.NewLogin(verifier, binary.BigEndian.AppendUint64(append(nonce, 0, 0), n.random(0)))
	n.send(s, request)
}

// random returns a number for the session that begins next. It differs for each even with benign choices.
func (n *node) random(purpose uint16) uint64 {
	z := (n.salt + uint64(n.begun)<<16 + uint64(purpose) + 1) * golden
	z = (z ^ z>>31) * golden
	return z ^ z>>29
}

func (n *node) turnAway(s *session, code, message string) {
	n.send(s, pgwire.Fatal(code, message))
	s.over = true
	if n.world.Trace() != nil {
		n.note(s, false, true, pgwire.Remark("is refused: "+pgwire.Plain([]byte(message))))
		s.transaction = nil
	}
}

// open gives a client that has logged in its backend.
func (n *node) open(s *session) {
	open := 0
	for _, other := range n.sessions {
		if other.backend != nil {
			open++
		}
	}
	if open >= n.server.MaxConnections() && !s.standby && n.dismissStandbySession() {
		open--
	}
	if open >= n.server.MaxConnections() || n.full(s, open) {
		n.turnAway(s, "53300", "sorry, too many clients already")
		return
	}
	n.server.Connects(s.database())
	random := n.random(1)
	n.begun++
	s.number, s.key = n.begun, binary.BigEndian.AppendUint64(nil, n.random(2))
	s.backend, s.login = n.server.Begin(s.number, s.startup, random), nil
	if s.standby {
		s.backend.ActAsStandby()
	}
	n.numbers[s.backend.PID()] = s.number
	if n.world.Trace() != nil {
		s.transcript = &pgwire.Transcript{Checksums: n.world.Calls}
	}
	s.holds = s.backend.Holds()
	s.pending, s.prepared = 1, make(map[string]string)
	n.run(s)
}

// database returns the one to which a session connects.
func (s *session) database() string {
	return cmp.Or(s.startup.Parameters["database"], s.startup.Parameters["user"])
}

// identify replaces the process ID and the secret in BackendKeyData. The length of the secret depends on the protocol.
func (s *session) identify(m pgwire.Message) pgwire.Message {
	secret := slices.Repeat(s.key, len(m)/len(s.key))[:len(m)-9]
	m = pgwire.New('K', int32(pgserver.FirstPID+s.number), secret)
	s.key = m[5:]
	return m
}

func (n *node) cancel(key []byte) {
	for _, s := range n.sessions {
		if s.backend != nil && slices.Equal(s.key, key) && !s.atRest() {
			s.backend.Signal(sigint)
		}
	}
}
