package web

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"seedbed.example/internal/plugin/watch/evidence"
)

// refuses reports whether the answer to a change promises that it has had no effect.
func (s *Service) refuses(c *change) bool {
	if !c.hasOneChange() {
		return false
	}
	isClientError := c.status >= http.StatusBadRequest && c.status < http.StatusInternalServerError
	isAboutContent := isClientError && !slices.Contains(turnedAway, c.status)
	return slices.Contains(s.Refusals, c.status) || c.verb == invalid && isAboutContent
}

// turnedAway has the statuses of requests that have probably not come to their handler. They would let a mistake in
// [Service.Invalid] pass for evidence.
var turnedAway = []int{http.StatusUnauthorized, http.StatusNotFound, http.StatusMethodNotAllowed, http.StatusTooManyRequests}

// neverCreated reports whether the only request that could have created a thing was refused.
func (r *record) neverCreated() bool { return !r.created && r.refusal != nil }

// sendInvalid sends [Service.Invalid] for an existing thing, which the check of durability then covers, or for a new one.
func (u *user) sendInvalid(prefix string) {
	if len(u.own) > 0 && u.oneIn(2, "existing thing") {
		r := u.takeOldest()
		c := u.callInvalid(r.Thing)
		if u.refuses(&c) {
			r.refusal = &c
		} else {
			r.unrefused = true
		}
		return
	}

	t := u.newThing(prefix)
	c := u.callInvalid(t)
	// What the service has refused before is invalid, so it must have no effect even if it is accepted now.
	isAccepted := c.err == nil && u.refusesInvalid
	// The request may be a batch of which only the last part is invalid.
	names := slices.DeleteFunc(t.Batch(), func(name string) bool { return !strings.Contains(c.question, name) })
	if len(names) == 0 {
		names = []string{t.Name}
	}
	for _, name := range names {
		r := u.newRecord(Thing{Name: name, Host: t.Host})
		r.creation = c
		if u.refuses(&c) || isAccepted {
			r.refusal = &c
		}
		u.begin(invalid, r)
	}
}

// callInvalid notes an answer which suggests that the request is not what the test has meant.
func (u *user) callInvalid(t Thing) change {
	c := u.change(invalid, u.Invalid, t)
	u.refusesInvalid = u.refusesInvalid || u.refuses(&c) && c.status < http.StatusInternalServerError
	accepted := c.err == nil && c.status != 0
	misdirected := c.status == http.StatusNotFound || c.status == http.StatusMethodNotAllowed
	if (accepted || misdirected) && !u.refuses(&c) {
		u.world.Examined.Omit(fmt.Sprintf("requests of Service.Invalid that got the status %d, which is no refusal", c.status))
	}
	return c
}

// isAbsentIfRefused checks that a refused request has not created its thing.
func (v *verifier) isAbsentIfRefused(r *record) bool {
	if !v.mustBeAbsent(r) {
		return true
	}
	seen, wrong, err := v.expect(r, false)
	switch {
	case err != nil:
		return v.reportUnavailable(err)
	case wrong:
		return v.reportWrong(refusal, effectOfRefusal, r, r.wasRefused(), seen)
	}
	v.count(refusal, evidence.Refused)
	return true
}

// effectOfRefusal is the kind of the violation that it reports.
const effectOfRefusal = "effect of a refused request"

// mustBeAbsent reports whether the only request for a thing was refused, and the thing can be looked for.
func (v *verifier) mustBeAbsent(r *record) bool {
	return r.neverCreated() && !v.readsByID && !v.excused(r) // what has undone the request may be lost too
}

// wasRefused returns the premise of that violation.
func (r *record) wasRefused() string {
	if r.refusal.err == nil {
		return fmt.Sprintf("the request for %s was accepted at %v although it is invalid, so it must have no effect",
			r.label(), moment(r.refusal.ended))
	}
	return fmt.Sprintf("the only request for %s was refused with %d at %v", r.label(), r.refusal.status, moment(r.refusal.ended))
}
