package pgwire

import (
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"regexp"
	"strings"
)

// A Login is the server's side of SCRAM-SHA-256 (RFC 5802 and 7677), without channel binding.
type Login struct {
	iterations, salt     string
	storedKey, serverKey []byte
	nonce                string
	said                 string // the messages so far, which both sides sign
}

// The kinds of messages of the type R.
const (
	authSASL         int32 = 10
	authSASLContinue int32 = 11
	authSASLFinal    int32 = 12
)

var verifierFormat = regexp.MustCompile(`^SCRAM-SHA-256\$(\d+):([^$]+)\$([^:]+):(.+)$`)

// ErrPassword is the error of a login that fails.
var ErrPassword = errors.New("password authentication failed")

// NewLogin begins a login against a verifier as pg_authid has it, and returns the first message. No password matches a
// verifier in another format.
func NewLogin(verifier string, nonce []byte) (*Login, Message) {
	l := &Login{iterations: "4096", salt: "c2FsdA==", nonce: base64.StdEncoding.EncodeToString(nonce)}
	if parts := verifierFormat.FindStringSubmatch(verifier); parts != nil {
		l.iterations, l.salt = parts[1], parts[2]
		l.storedKey, _ = base64.StdEncoding.DecodeString(parts[3])
		l.serverKey, _ = base64.StdEncoding.DecodeString(parts[4])
	}
	return l, New('R', authSASL, "SCRAM-SHA-256", byte(0))
}

// Answer answers a message of the client. Done says that the client has proven its password.
func (l *Login) Answer(m Message) (answer Message, done bool, err error) {
	f := m.Fields()
	if m.Type() != 'p' {
		return nil, false, ErrPassword
	}
	if l.said == "" {
		mechanism := f.Text()
		first := strings.SplitN(string(f.Bytes(int(f.Int32()))), ",", 5) // binding, role, user, nonce, extensions
		if mechanism != "SCRAM-SHA-256" || len(first) < 4 || !strings.HasPrefix(first[3], "r=") {
			return nil, false, ErrPassword
		}
		l.nonce = first[3] + l.nonce
		challenge := l.nonce + ",s=" + l.salt + ",i=" + l.iterations
		l.said = strings.Join(first[2:], ",") + "," + challenge
		return New('R', authSASLContinue, []byte(challenge)), false, nil
	}
	final, encoded, _ := strings.Cut(string(f.Rest), ",p=")
	l.said += "," + final
	key, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil || len(key) != sha256.Size || !strings.Contains(final, ","+l.nonce) {
		return nil, false, ErrPassword
	}
	subtle.XORBytes(key, key, l.sign(l.storedKey))
	if hash := sha256.Sum256(key); !hmac.Equal(hash[:], l.storedKey) {
		return nil, false, ErrPassword
	}
	return New('R', authSASLFinal, []byte("v="+base64.StdEncoding.EncodeToString(l.sign(l.serverKey)))), true, nil
}

func (l *Login) sign(key []byte) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(l.said))
	return mac.Sum(nil)
}
