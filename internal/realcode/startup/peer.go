package startup

import (
	"bytes"
	"encoding/binary"
	"net/netip"
)

// A Peer is a port to which a program has connected, or has tried to. What is known of their talk comes from the first
// bytes of segments. If these are not understood, the peer counts as working.
type Peer struct {
	Node      int // 0 if none has the address
	Port      uint16
	Addresses []netip.Addr

	Refused   bool // before the first connection
	Connected bool
	Protocol  Protocol
	Answered  bool // it has sent data

	// Served says that it has done its work at least once, after which nothing more is recorded. With HTTP, that is a
	// request that may change something.
	Served bool

	Obstacle Obstacle   // the last one
	Message  string     // of the peer, if the obstacle is LoginRefused
	Requests []*Request // of HTTP

	waiting map[uint16]*Request // by the port of the connection

	// An alert of TLS may end a handshake, or only close a connection.
	accepted bool // the program has gone on after the peer's part of a handshake
	closed   bool // and has then sent an alert
}

// A Protocol is what a program speaks to a peer.
type Protocol int

// The protocols.
const (
	Silent Protocol = iota // the program has sent nothing
	Other
	HTTP
	TLS
	Postgres
)

// An Obstacle is why a connection was of no use.
type Obstacle int

// The obstacles.
const (
	NoObstacle         Obstacle = iota
	PeerLacksTLS                // the program speaks TLS, and the peer does not
	PeerWantsTLS                // the other way round
	RejectsCertificate          // the program has ended the handshake
	HandshakeRefused            // the peer has ended it
	LoginRefused
)

// ask notes data that the program sends from a port.
func (p *Peer) ask(port uint16, data []byte) {
	if p.Protocol == Silent {
		p.Protocol = protocolOf(data)
	}
	switch {
	case p.Protocol == HTTP:
		p.askHTTP(port, data)
	case p.Protocol == TLS && p.Answered:
		p.askTLS(data)
	}
}

// answer notes data that the peer sends to a port.
func (p *Peer) answer(port uint16, data []byte) {
	p.Answered = true
	switch p.Protocol {
	case HTTP:
		p.answerHTTP(port, data)
	case TLS:
		p.answerTLS(data)
	case Postgres:
		p.answerPostgres(data)
	default:
		p.answerOther(data)
	}
}

func protocolOf(data []byte) Protocol {
	const postgres3, postgresTLS = 3, 1234 // the upper halves of the codes with which a session can begin
	_, _, isHTTP := requestLine(data)
	switch {
	case isHTTP:
		return HTTP
	case len(data) < 8:
		return Other
	case data[0] == tlsHandshake && data[1] == tlsMajor:
		return TLS
	case int64(binary.BigEndian.Uint32(data)) != int64(len(data)):
		return Other
	}
	code := binary.BigEndian.Uint16(data[4:])
	if code == postgres3 || code == postgresTLS {
		return Postgres
	}
	return Other
}

// The types of the records of TLS, and the first byte of their version.
const tlsChangeCipher, tlsAlert, tlsHandshake, tlsData, tlsMajor = 20, 21, 22, 23, 3

// beginsWithAlert reports whether the first record of TLS that means something is an alert. TLS 1.3 encrypts alerts, but
// no handshake message is as short.
func beginsWithAlert(data []byte) bool {
	const header, changeCipher, encryptedAlert = 5, 6, 19
	if len(data) > changeCipher && data[0] == tlsChangeCipher {
		data = data[changeCipher:]
	}
	if len(data) < header || data[1] != tlsMajor {
		return false
	}
	return data[0] == tlsAlert || data[0] == tlsData && binary.BigEndian.Uint16(data[3:]) == encryptedAlert
}

func (p *Peer) askTLS(data []byte) {
	const shortest, clientHello = 7, 1 // of what follows a hello; a change of the cipher alone is shorter
	switch {
	case beginsWithAlert(data) && p.accepted:
		p.closed = true
	case beginsWithAlert(data) && p.Obstacle == NoObstacle:
		p.Obstacle = RejectsCertificate
	case beginsWithAlert(data), len(data) < shortest, data[0] == tlsHandshake && data[5] == clientHello:
	default:
		p.accepted = true
		if p.Obstacle == RejectsCertificate {
			p.Obstacle = NoObstacle
		}
	}
}

func (p *Peer) answerTLS(data []byte) {
	switch {
	case bytes.HasPrefix(data, []byte("HTTP/")):
		p.Obstacle = PeerLacksTLS
	case beginsWithAlert(data):
		if p.Obstacle == NoObstacle && !p.closed { // otherwise it only closes the connection
			p.Obstacle = HandshakeRefused
		}
	case data[0] == tlsData: // the peer's part of a handshake begins with another type
		p.Served = true
	}
}

func (p *Peer) answerPostgres(data []byte) {
	_, fields, fatal := bytes.Cut(data, []byte("SFATAL\x00"))
	switch {
	case fatal:
		_, message, _ := bytes.Cut(fields, []byte("\x00M"))
		message, _, _ = bytes.Cut(message, []byte{0})
		p.Obstacle, p.Message = LoginRefused, excerpt(message)
	case bytes.HasSuffix(data, []byte("Z\x00\x00\x00\x05I")): // ReadyForQuery
		p.Served = true
	case string(data) == "S": // the rest is encrypted
		p.Served = true
	}
}

// answerOther knows only how Redis refuses a login.
func (p *Peer) answerOther(data []byte) {
	if bytes.HasPrefix(data, []byte("-NOAUTH ")) || bytes.HasPrefix(data, []byte("-WRONGPASS ")) {
		p.Obstacle, p.Message = LoginRefused, excerpt(data[1:])
		return
	}
	p.Served = true
}

// excerpt returns the beginning of the first line of a text.
func excerpt(text []byte) string {
	const longest = 150
	line, _, _ := bytes.Cut(text[:min(len(text), longest)], []byte("\n"))
	return string(bytes.TrimSpace(line))
}
