package pgwire

import "cmp"

// A Tap follows the bytes of a connection as they are sent, and says which statement each piece of them is about. The server
// may never see that statement.
type Tap struct {
	transcript         Transcript
	requests, answers  []byte // the beginning of a message that is not complete
	started            bool   // the client has sent its startup message, after which each has a type
	encryptionRequests int    // that the server has yet to refuse, with one byte each
}

// Sent takes the next bytes of the client, and returns the last statement that they ask for, or "".
func (t *Tap) Sent(data []byte) (sql string) {
	t.requests = append(t.requests, data...)
	t.skipStartup()
	for t.started {
		m, rest := Cut(t.requests)
		if m == nil {
			break
		}
		t.requests = rest
		before := len(t.transcript.pending)
		t.transcript.Sent(m)
		if len(t.transcript.pending) > before {
			sql = cmp.Or(t.transcript.pending[before].line().SQL, sql)
		}
	}
	return sql
}

func (t *Tap) skipStartup() {
	for !t.started {
		startup, rest, _ := CutStartup(t.requests) // after an error the server ends the connection
		if startup == nil {
			return
		}
		t.requests = rest
		t.started = startup.Code != TLSRequest && startup.Code != GSSRequest
		if !t.started {
			t.encryptionRequests++
		}
	}
}

// Answered takes the next bytes of the server, and returns the last statement that they answer, or "".
func (t *Tap) Answered(data []byte) (sql string) {
	refusals := min(t.encryptionRequests, len(data))
	t.encryptionRequests -= refusals
	t.answers = append(t.answers, data[refusals:]...)
	for {
		if len(t.transcript.pending) > 0 && len(t.answers) > 0 {
			sql = cmp.Or(t.transcript.pending[0].line().SQL, sql)
		}
		m, rest := Cut(t.answers)
		if m == nil {
			return sql
		}
		t.answers = rest
		t.transcript.Answered(m)
	}
}
