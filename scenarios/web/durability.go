package web

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/plugin/watch/evidence"
)

// lasts reports whether the last acknowledged change of a thing has lasted, or need not.
func (v *verifier) lasts(r *record) bool {
	excuse := v.excuseFor(r)
	if excuse != "" {
		v.count("", excuse)
		return true
	}
	r.Host = v.drawHost() // any of them must have it
	asked := v.world.Now()
	if !r.deleted && v.client.MayHaveExpired(r.creation.began) {
		v.glanceAt(r)
		return true
	}
	seen, wrong, err := v.expect(r, !r.deleted)
	switch {
	case lacksID(err):
		v.count("", evidence.ExcusedAnswers)
	case err != nil:
		return v.reportUnavailable(err)
	case !wrong:
		r.seen = &seen
		v.countLasting(r, asked)
	case v.excused(r): // a server has ended in the meantime
		v.count("", evidence.ExcusedChanges)
	case v.excusesLoss(r, seen, v.firstWrong):
	default:
		return v.reportLoss(r, seen)
	}
	return true
}

// glanceAt looks once for a thing that may have expired. If it is there, the later checks can examine it.
func (v *verifier) glanceAt(r *record) {
	asked := v.world.Now()
	seen, err := v.view.find(r)
	if err != nil || !seen.there {
		v.count("", evidence.Expired)
		return
	}
	r.seen = &seen
	v.countLasting(r, asked)
}

// excuseFor returns the [evidence.Item.What] for a thing that may or may not be there, and otherwise "".
func (l *workload) excuseFor(r *record) string {
	switch {
	case r.unrefused:
		return evidence.ExcusedInvalid
	case r.doubtful:
		return evidence.ExcusedDeletions
	case l.excused(r):
		return evidence.ExcusedChanges
	}
	return ""
}

// countLasting counts the evidence of a change that has lasted until some time.
func (v *verifier) countLasting(r *record, until time.Duration) {
	w := v.world
	outlived := v.endingsBetween(r.last().ended, until)
	if r.deleted {
		w.Examined.CountOne("", evidence.Gone, len(outlived) > 0) // an empty service would pass this, so it is no evidence alone
		return
	}
	w.Examined.CountOne(string(durability), evidence.Kept, len(outlived) > 0)
	if slices.Contains(outlived, v.Survives) {
		v.count(string(durability), evidence.Outlived(v.Survives))
	}
	if r.refusal != nil {
		v.count(refusal, evidence.Refused)
	}
}

func (v *verifier) reportLoss(r *record, seen sighting) bool {
	if seen.cutShort && !r.deleted { // the checks have found the thing, so a review has nothing to doubt
		message := abbreviate(r.wasAcknowledged() + ", but " + seen.text)
		v.world.ViolateAbout(r.label(), durability, "lost creation", "%s", message)
		return false
	}
	return v.reportWrong(durability, "lost "+r.lastChange(), r, r.wasAcknowledged(), seen)
}

func (r *record) lastChange() string {
	if r.deleted {
		return "deletion"
	}
	return "creation"
}

// wasAcknowledged returns the premise of a loss.
func (r *record) wasAcknowledged() string {
	premise := fmt.Sprintf("the %s of %s was acknowledged at %v", r.lastChange(), r.label(), moment(r.last().ended))
	switch {
	case r.refusal != nil && !r.deleted:
		premise += fmt.Sprint(", and a later request for it was refused with ", r.refusal.status)
	case r.repetitions > 0:
		premise += fmt.Sprintf(", and sent %d times in all", 1+r.repetitions)
	}
	return premise
}

// undeletable is the kind of the violation that canBeDeleted reports.
const undeletable = "cannot be deleted"

// canBeDeleted deletes a thing again which was said not to exist. During the faults that proves nothing: a proxy may have
// repeated the deletion, or the creation may have been under way. But the service must not go on contradicting itself.
func (v *verifier) canBeDeleted(r *record) bool {
	if !r.denied || v.consumes || v.usual.deniesDeletions || v.excused(r) {
		return true
	}
	seen, wrong, err := v.inquire(r, func() (sighting, bool, error) {
		expected := *r
		expected.deleted = true // so that earlier lists don't count
		seen, err := v.newView().find(&expected)
		if err != nil || !seen.there {
			return seen, false, err
		}
		denial := v.delete(r)
		if r.denied && v.original != nil {
			v.taught.deniesDeletions = true
			return seen, false, nil
		}
		if r.denied {
			seen.text = fmt.Sprintf("%v, although %s", denial, seen.text)
		}
		return seen, r.denied, nil
	})
	if err != nil && !lacksID(err) {
		return v.reportUnavailable(err)
	}
	if !wrong {
		return true
	}
	premise := fmt.Sprintf("%s was created at %v", r.label(), moment(r.creation.ended))
	return v.reportWrong(durability, undeletable, r, premise, seen)
}
