//seedbed:allow its goroutines run on a simulated machine

package web

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"sync"

	"seedbed.example/internal/plugin/watch/evidence"
)

// repeatCreation sends a creation more than once. Its thing is never deleted, since a repetition that is delayed could
// rightly create it again.
func (u *user) repeatCreation(prefix string) {
	const concurrently, later = 1, 2
	how := u.client.Rand("repetition").Shrinkable().N(3)
	switch {
	case len(u.unsure) > 0 && how != concurrently: // as a client does after a timeout
		if u.createAgain(u.unsure[0]) {
			u.unsure = u.unsure[1:]
		}
	case how == later && len(u.own) > 0:
		u.createAgain(u.takeOldest())
	case how == concurrently:
		u.createConcurrently(u.newThing(prefix))
	default:
		r := u.createThing(u.newThing(prefix))
		if !u.createAgain(r) {
			u.unsure = append(u.unsure, r)
		}
	}
}

// createAgain reports whether the service has accepted or rejected the repetition.
func (u *user) createAgain(r *record) bool {
	c := u.change(creating, u.Create, Thing{Name: r.Name, Host: u.drawHost()})
	r.repetitions++
	u.noteAttempt(r, c)
	return c.err == nil || c.status == http.StatusConflict
}

// createConcurrently sends three requests: one may find an open connection, and be ahead of those that make theirs.
func (u *user) createConcurrently(t Thing) {
	r := u.newRecord(t)
	u.begin(creating, r)
	hosts := []string{t.Host, u.drawHost(), u.drawHost()}
	replies := make([]reply, len(hosts))
	sent := false
	together := u.change(creating, func(c *http.Client, t Thing) (string, error) {
		sent = true
		u.observer.reply = nil // each request has an observer of its own
		var calls sync.WaitGroup
		for i, host := range hosts {
			own, thing, o := *c, t, &observer{next: c.Transport}
			own.Transport, thing.Host = o, host
			calls.Go(func() { replies[i] = o.observe(&own, u.Create, thing) })
		}
		calls.Wait()
		for i := range replies {
			u.rejectLoginPage(&replies[i])
		}
		best := max(0, slices.IndexFunc(replies, func(r reply) bool { return r.err == nil }))
		return replies[best].text, replies[best].err
	}, t)
	if !sent { // the login has failed
		return
	}
	r.repetitions, r.creation = len(replies)-1, together
	for _, one := range replies {
		together.reply = one
		u.rejectRefusal(&together)
		u.notBefore = max(u.notBefore, together.ended+one.retryAfter())
		u.noteAttempt(r, together)
	}
}

// noteAttempt records the outcome of one of several requests that create the same thing.
func (u *user) noteAttempt(r *record, c change) {
	r.lastRepetition = c.ended
	if !r.created {
		r.refusal = nil // it was about the first request alone
	}
	switch {
	case c.err == nil && r.created:
		r.repeated = append(r.repeated, c)
	case c.err == nil:
		c.began = r.creation.began // an earlier request may have made the change
		u.noteCreation(r, c)
		u.keep(r)
	case r.created && u.refuses(&c):
		r.refusal = &c
	}
}

// tookEffectOnce reports whether there is at most one thing for a creation that was repeated.
func (v *verifier) tookEffectOnce(r *record) bool {
	return r.repetitions == 0 || !v.mustBeSingle(r) || v.hasNoDuplicate(r)
}

// isSingle is tookEffectOnce for a creation that was sent once, which the service may have repeated by itself. It asks
// again only if an answer gives cause for that.
func (v *verifier) isSingle(r *record) bool {
	if r.repetitions > 0 || !v.mustBeSingle(r) {
		return true
	}
	var answers []string
	switch {
	case v.consumes:
		answers = v.deliveries()
	case r.seen != nil:
		answers = r.seen.answers
	}
	return !v.hasCopies(r, answers) || v.hasNoDuplicate(r)
}

// mustBeSingle reports whether a second copy of a thing would break a promise, and could be found.
func (v *verifier) mustBeSingle(r *record) bool {
	if !v.Idempotent || r.deleted || r.doubtful || r.inBatch || v.readsByID && !r.created {
		return false
	}
	// A service that may forget a thing may also forget its key, whichever request has brought it.
	whole := record{creation: change{began: r.creation.began, ended: max(r.creation.ended, r.lastRepetition)}}
	return !v.excused(&whole)
}

// deliveries returns all answers of a list that consumes its things.
func (l *workload) deliveries() (answers []string) {
	for _, listing := range l.listings {
		answers = append(answers, listing.text)
	}
	return answers
}

func (v *verifier) hasNoDuplicate(r *record) bool {
	seen, twice, err := v.inquire(r, func() (sighting, bool, error) { return v.findDuplicate(r) })
	switch {
	case lacksID(err):
	case err != nil:
		return v.reportUnavailable(err)
	case twice:
		return v.reportWrong(idempotence, duplicate, r, r.mustTakeEffectOnce(), seen)
	case seen.there && r.repetitions > 0:
		v.count(idempotence, evidence.Repeated)
	}
	return true
}

// duplicate is the kind of the violations of idempotence.
const duplicate = "duplicate"

// mustTakeEffectOnce returns the premise of such a violation.
func (r *record) mustTakeEffectOnce() string {
	if r.repetitions == 0 {
		return fmt.Sprintf("the creation of %s must take effect once", r.label())
	}
	return fmt.Sprintf("the creation of %s was sent %d times and must take effect once", r.label(), 1+r.repetitions)
}

func (v *verifier) findDuplicate(r *record) (seen sighting, found bool, err error) {
	seen, err = v.view.find(r)
	if err != nil || !seen.there {
		return seen, false, err
	}
	answers := seen.answers
	if v.consumes {
		answers = v.deliveries()
	}
	mentions := countMentions(answers, r.Name)
	if mentions > v.mentions {
		seen.text = v.describeCopies(r, mentions)
		return seen, true, nil
	}
	if !v.readsByID {
		return seen, false, nil
	}
	return v.findAlias(r, seen)
}

func (v *verifier) describeCopies(r *record, entries int) string {
	return fmt.Sprintf("%d entries have %#q, where one creation gives %d", entries, r.Name, v.mentions)
}

// findAlias looks for a second thing under an ID that a repetition has returned.
func (v *verifier) findAlias(r *record, first sighting) (seen sighting, found bool, err error) {
	for _, c := range r.repeated {
		alias := r.identified(&c.reply)
		if alias.Created == r.Created && alias.Location == r.Location {
			continue
		}
		second, err := v.view.find(&record{Thing: alias, created: true})
		if err != nil && !lacksID(err) {
			return first, false, err
		}
		// Answers may differ in more than the ID. It is another thing only if it is looked for in another way.
		other := second.text != first.text
		if v.Read != nil {
			other = second.question != first.question || first.question == "" && !slices.Equal(second.answers, first.answers)
		}
		if second.there && other {
			first.text = fmt.Sprintf("it exists both as %s and as %s", r.identity(), alias.identity())
			return first, true, nil
		}
	}
	return first, false, nil
}

func (t Thing) identity() string { return excerpt(cmp.Or(withoutHost(t.Location), t.Created)) }
