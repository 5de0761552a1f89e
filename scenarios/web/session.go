package web

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A session is the connection of one process to the service.
type session struct {
	*workload
	process  *sim.Process
	client   *runner.Client // nil before the service is ready
	http     *http.Client
	observer *observer
	recorded bool // its calls are operations of the history
	calm     bool // there are no faults, so it waits until a limit of the rate lets a call through

	lastStatus int // of the latest call; 0 if it has had no response

	loggedIn  bool
	login     string        // the answer
	notBefore time.Duration // as Retry-After has said
}

func (l *workload) newSession(p *sim.Process) *session {
	s := &session{workload: l, process: p, http: Client(p, l.Timeout)}
	s.observer = &observer{next: s.http.Transport}
	s.http.Transport = s.observer
	return s
}

// create returns a new record, which has the outcome.
func (s *session) create(t Thing) *record {
	r := s.newRecord(t)
	s.noteCreation(r, s.change(creating, s.Create, t))
	return r
}

func (l *workload) newRecord(t Thing) *record {
	r := &record{Thing: t}
	l.attempted = append(l.attempted, r)
	return r
}

func (l *workload) noteCreation(r *record, c change) {
	r.creation = c
	switch {
	case c.err == nil:
		r.created, r.Thing = true, r.identified(&c.reply)
	case l.refuses(&c):
		r.refusal = &c
	}
}

// delete asks the host that has created the thing. Another one may rightly not know of it yet.
func (s *session) delete(r *record) error {
	c := change{verb: deleting, began: s.world.Now()}
	c.reply = s.call("delete "+r.Name, s.Delete, r.Thing)
	c.ended = s.world.Now()
	s.rejectRefusal(&c)
	r.denied = errors.Is(c.err, fs.ErrNotExist)
	switch {
	case c.err == nil:
		r.deleted, r.doubtful, r.deletion = true, false, c
	case s.refuses(&c):
		r.refusal = &c
	default:
		r.doubtful = true
	}
	return c.err
}

// change makes a call that must not be repeated unasked.
func (s *session) change(v verb, call Call, t Thing) change {
	c := change{verb: v, began: s.world.Now()}
	c.reply = s.callOnce(string(v)+" "+t.Name, call, t)
	c.ended = s.world.Now()
	s.rejectRefusal(&c)
	return c
}

// call makes a call that may be repeated, and does so if the session has ended, as after a restart.
func (s *session) call(what string, call Call, t Thing) reply {
	hadSession := s.loggedIn
	first := s.callOnce(what, call, t)
	if !hadSession || s.loggedIn {
		return first
	}
	second := s.callOnce(what, call, t)
	second.changes += first.changes
	return second
}

const logIn = "log in"

// callOnce makes a call, after logging in if necessary. What names it in the history and in errors.
func (s *session) callOnce(what string, call Call, t Thing) reply {
	if s.Login != nil && !s.loggedIn {
		user := t
		user.Login, user.page, user.forgery = "", nil, nil
		r := s.throttled(logIn, s.Login, user)
		if r.err != nil {
			return reply{err: fmt.Errorf("log in: %v", r.err)} // not wrapped, since its 404 is not about the thing
		}
		s.login, s.loggedIn = r.text, true
	}
	t.Login = s.login
	r := s.throttled(what, call, t)
	if errors.Is(r.err, fs.ErrPermission) {
		s.loggedIn, s.loggedOut = false, true
	}
	if r.err != nil {
		r.text, r.err = "", fmt.Errorf("%s: %w", what, r.err)
	}
	return r
}

// throttled makes a call no sooner than the service has asked for.
func (s *session) throttled(what string, call Call, t Thing) reply {
	const longestBackoff = 64 * time.Second // most limits are for a minute
	for backoff := time.Second; ; backoff *= 2 {
		s.sleepUntil(s.notBefore)
		r := s.record(what, call, t)
		wait := r.retryAfter()
		again := s.calm && r.err != nil && r.status == http.StatusTooManyRequests && backoff <= longestBackoff
		if again {
			wait = max(wait, backoff)
		}
		s.notBefore = s.world.Now() + wait
		if !again {
			return r
		}
	}
}

// sleepUntil waits for a time of the world. It is the client that waits, so the service is not taken to be stuck.
func (s *session) sleepUntil(end time.Duration) {
	for s.world.Now() < end {
		pause := end - s.world.Now()
		if s.client != nil {
			pause = min(pause, max(s.client.Patience()/2, time.Millisecond))
		}
		s.progressed()
		s.process.Sleep(pause)
		s.progressed()
	}
}

func (s *session) progressed() {
	if s.client != nil {
		s.client.Progressed()
	}
}

// record makes a call as one operation, if the session has any.
func (s *session) record(what string, call Call, t Thing) reply {
	if !s.recorded {
		return s.run(what, call, t)
	}
	op := invoke(s.process, runner.Request{Text: what})
	r := s.run(what, call, t)
	switch {
	case r.err != nil:
		op.fail(r.err)
	case what == logIn: // the answer is a secret
		op.OK("done")
	default:
		op.OK(excerpt(r.text))
	}
	return r
}

// run makes a call on the machine of the process.
func (s *session) run(what string, call Call, t Thing) (r reply) {
	s.process.Run(func() { r = s.observer.observe(s.http, call, t) })
	s.lastStatus = r.status
	if r.err == nil && s.calm {
		s.progressed()
	}
	if what != logIn {
		s.rejectLoginPage(&r)
		s.transcribe(what, t, &r)
	}
	return r
}

// rejectLoginPage makes an error of that page, which has the status 200 but is no acknowledgement.
func (l *workload) rejectLoginPage(r *reply) {
	if l.loginPage != "" && r.landed() == l.loginPage {
		r.err = fmt.Errorf("it is redirected to %s, as a client is that has not logged in: %w", r.landed(), fs.ErrPermission)
	}
}
