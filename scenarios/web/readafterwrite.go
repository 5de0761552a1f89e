package web

import (
	"slices"
	"strings"

	"seedbed.example/internal/plugin/watch/evidence"
)

// readAtOnce looks for a thing whose creation has just been acknowledged, if the service promises that. An error is no
// violation, since the faults go on.
func (u *user) readAtOnce(r *record) {
	if !u.ReadAfterWrite || u.original != nil || u.accusation != nil { // a control only shows that the thing can be seen at all
		return
	}
	elsewhere := *r
	elsewhere.Host = u.drawHost()
	u.listings = nil // what another client has seen does not count
	seen, err := u.newView().find(&elsewhere)
	if err == nil && !seen.there && u.mayHaveLostSession() {
		u.loggedIn = false
		seen, err = u.newView().find(&elsewhere)
	}
	switch {
	case err != nil:
	case seen.there:
		u.count(readAfterWrite, evidence.ReadAtOnce)
	case u.excuseFor(r) != "": // the last checks count it
	case !u.provesAbsence(seen, r):
		u.count("", evidence.ExcusedReads)
	case u.excusesLoss(r, seen, u.world.Now()):
	default:
		when := "right after that"
		if len(u.endingsBetween(r.creation.began, u.world.Now())) > 0 { // so it may be lost, and not only late
			when += " and a restart,"
		}
		u.accuse(accusation{checker: readAfterWrite, kind: "stale read", about: r.label(), thing: r},
			"the creation of %s was acknowledged at %v, but %s %s", r.label(), moment(r.creation.ended), when, seen.text)
	}
}

// mayHaveLostSession reports whether the service could take the client for a stranger, from whom some hide their things
// with a 404 or an empty list.
func (u *user) mayHaveLostSession() bool {
	return u.Login != nil && (u.world.Examined.HadFault() || len(u.Hosts) > 1)
}

// provesAbsence reports whether a single look shows that a thing is not there.
func (l *workload) provesAbsence(seen sighting, r *record) bool {
	if len(seen.answers) > 1 && l.deletesSince(r) { // which may have moved it to a page that had been read
		return false
	}
	// An error with the status 200 has words that no answer had before the faults.
	var usual []string
	for _, s := range l.sightings {
		usual = append(usual, wordsOf(strings.Join(s.answers, " "))...)
	}
	isUsual := func(word string) bool { return slices.Contains(usual, word) }
	return all(seen.answers, func(answer string) bool {
		return l.List != nil && l.hasAnyThing(answer) || all(wordsOf(answer), isUsual)
	})
}

// wordsOf returns the words of an answer without its names, IDs and times.
func wordsOf(answer string) []string {
	return slices.DeleteFunc(alphanumeric.FindAllString(answer, -1), hasDigit)
}

// deletesSince reports whether a deletion may have taken effect after the creation of a thing.
func (l *workload) deletesSince(r *record) bool {
	return slices.ContainsFunc(l.steps, func(s step) bool {
		settled := s.thing.deleted && s.thing.deletion.ended < r.creation.ended
		return s.verb == deleting && !settled
	})
}
