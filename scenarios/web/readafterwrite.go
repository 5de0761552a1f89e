package web

import (
	"slices"

	"seedbed.example/internal/base/evidence"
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
	switch {
	case err != nil:
	case seen.there:
		u.count(readAfterWrite, evidence.ReadAtOnce)
	case u.excuseFor(r) != "": // the last checks count it
	case !u.provesAbsence(seen, r):
		u.count("", evidence.ExcusedReads)
	default:
		u.accuse(accusation{checker: readAfterWrite, kind: "stale read", about: r.label(), thing: r},
			"the creation of %s was acknowledged at %v, but right after that %s", r.label(), moment(r.creation.ended), seen.text)
	}
}

// provesAbsence reports whether a single look shows that a thing is not there.
func (l *workload) provesAbsence(seen sighting, r *record) bool {
	if len(seen.answers) > 1 && l.deletesSince(r) { // which may have moved it to a page that had been read
		return false
	}
	// An error with the status 200 has words that no answer had before the faults.
	var usual []string
	for _, s := range l.sightings {
		for _, answer := range s.answers {
			usual = append(usual, formOf(&reply{text: answer, bodyLength: len(answer)}).words...)
		}
	}
	slices.Sort(usual)
	return all(seen.answers, func(answer string) bool {
		return l.List != nil && l.hasAnyThing(answer) || includes(usual, formOf(&reply{text: answer, bodyLength: len(answer)}).words)
	})
}

// deletesSince reports whether a deletion may have taken effect after the creation of a thing.
func (l *workload) deletesSince(r *record) bool {
	return slices.ContainsFunc(l.steps, func(s step) bool {
		settled := s.thing.deleted && s.thing.deletion.ended < r.creation.ended
		return s.verb == deleting && !settled
	})
}
