package web

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"

	"seedbed.example/internal/base/friend"
	"seedbed.example/sim"
)

// A session is the connection of one process to the service.
type session struct {
	*workload
	process  *sim.Process
	http     *http.Client
	recorded bool   // its calls are operations of the history
	answered func() // is called after each call that succeeds, unless it is nil

	loggedIn bool
	login    string // the answer
	landed   string // the path to which its latest call was redirected last, or ""
}

func (l *workload) newSession(p *sim.Process) *session {
	s := &session{workload: l, process: p, http: Client(p, l.Timeout)}
	s.http.CheckRedirect = func(next *http.Request, earlier []*http.Request) error {
		const most = 10 // as by default
		if len(earlier) >= most {
			return fmt.Errorf("stopped after %d redirects", most)
		}
		s.landed = next.URL.Path
		return nil
	}
	return s
}

func (s *session) create(t Thing) (*record, error) {
	r := &record{Thing: t}
	s.attempted = append(s.attempted, r)
	r.creation.began = s.world.Now()
	var err error
	r.Created, err = s.callOnce("create "+t.Name, s.Create, t)
	r.creation.acknowledged = s.world.Now()
	return r, err
}

// delete asks the host that has created the thing. Another one may rightly not know of it yet.
func (s *session) delete(r *record) error {
	began := s.world.Now()
	_, err := s.call("delete "+r.Name, s.Delete, r.Thing)
	if err != nil {
		r.doubtful = true
		return err
	}
	r.deleted, r.doubtful = true, false
	r.deletion = change{began, s.world.Now()}
	return nil
}

// call makes a call that may be repeated, and does so if the session has ended, as after a restart.
func (s *session) call(what string, call Call, t Thing) (answer string, err error) {
	hadSession := s.loggedIn
	answer, err = s.callOnce(what, call, t)
	if hadSession && !s.loggedIn {
		return s.callOnce(what, call, t)
	}
	return answer, err
}

const logIn = "log in"

// callOnce makes a call, after logging in if necessary. What names it in the history and in errors.
func (s *session) callOnce(what string, call Call, t Thing) (answer string, err error) {
	if s.Login != nil && !s.loggedIn {
		t.Login = ""
		s.login, err = s.record(logIn, s.Login, t)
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

// record makes a call as one operation, if the session has any.
func (s *session) record(what string, call Call, t Thing) (answer string, err error) {
	if !s.recorded {
		return s.run(what, call, t)
	}
	op := invoke(s.process, friend.Request{Text: what})
	answer, err = s.run(what, call, t)
	switch {
	case err != nil:
		op.fail(err)
	case what == logIn: // the answer is a secret
		op.OK("done")
	default:
		op.OK(excerpt(answer))
	}
	return answer, err
}

// run makes a call on the machine of the process.
func (s *session) run(what string, call Call, t Thing) (answer string, err error) {
	s.process.Run(func() {
		s.landed = ""
		answer, err = call(s.http, t)
	})
	if err == nil && s.answered != nil {
		s.answered()
	}
	// The login page has the status 200, but is no acknowledgement.
	if what != logIn && s.landed != "" && s.landed == s.loginPage {
		return "", fmt.Errorf("it is redirected to %s, as a client is that has not logged in: %w", s.landed, fs.ErrPermission)
	}
	return answer, err
}
