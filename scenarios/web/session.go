package web

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"

	"seedbed.example/sim"
)

// A session is the connection of one process to the service.
type session struct {
	*workload
	process  *sim.Process
	http     *http.Client
	recorded bool // its calls are operations of the history

	loggedIn bool
	login    string // the answer
}

func (l *workload) newSession(p *sim.Process) *session {
	return &session{workload: l, process: p, http: Client(p, l.Timeout)}
}

func (s *session) create(t Thing) (*record, error) {
	r := &record{Thing: t}
	r.creation.began = s.world.Now()
	var err error
	r.Created, err = s.call("create "+t.Name, s.Create, t)
	r.creation.acknowledged = s.world.Now()
	return r, err
}

func (s *session) delete(r *record, host string) error {
	t := r.Thing
	t.Host = host
	began := s.world.Now()
	_, err := s.call("delete "+t.Name, s.Delete, t)
	if err != nil {
		r.doubtful = true
		return err
	}
	r.deleted, r.doubtful = true, false
	r.deletion = change{began, s.world.Now()}
	return nil
}

// call makes a call, after logging in if necessary. What names it in the history and in errors.
func (s *session) call(what string, call Call, t Thing) (answer string, err error) {
	hadSession := s.loggedIn
	answer, err = s.callOnce(what, call, t)
	if hadSession && !s.loggedIn { // a restart may have ended it
		return s.callOnce(what, call, t)
	}
	return answer, err
}

func (s *session) callOnce(what string, call Call, t Thing) (answer string, err error) {
	if s.Login != nil && !s.loggedIn {
		t.Login = ""
		s.login, err = s.record("log in", s.Login, t)
		if err != nil {
			return "", fmt.Errorf("log in: %v", err) // not wrapped, since its 404 is not about the thing
		}
		s.loggedIn = true
	}
	t.Login = s.login
	answer, err = s.record(what, call, t)
	if errors.Is(err, fs.ErrPermission) {
		s.loggedIn = false
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", what, err)
	}
	return answer, nil
}

// record makes a call on the machine of the process, as one operation.
func (s *session) record(what string, call Call, t Thing) (answer string, err error) {
	if !s.recorded {
		s.process.Run(func() { answer, err = call(s.http, t) })
		return answer, err
	}
	op := invoke(s.process, what)
	s.process.Run(func() { answer, err = call(s.http, t) })
	switch {
	case err != nil:
		op.fail(err)
	case what == "log in": // the answer is a secret
		op.OK("done")
	default:
		op.OK(excerpt(answer))
	}
	return answer, err
}
