package web

import (
	"cmp"

	"seedbed.example/internal/base/checkname"
)

// When all checks have passed, most runs go on for [scenarios.Setup.Rest], and then look again. Minutes have passed by
// then, in which a correct service may have written about its things in a log. So only entries that are alike count as copies.

// lookAgain makes the checks of a system that has come to rest.
func (v *verifier) lookAgain() {
	v.hasRested = true
	v.refresh()
	if v.consumes {
		v.drainAgain()
		return
	}
	for _, r := range v.things() {
		if !v.isWorthAnotherLook(r) {
			continue
		}
		var found finding
		err := v.persist(r.label(), func() (err error) {
			found, err = v.lookAgainAt(r)
			return cmp.Or(err, found.asError())
		})
		if found.kind != "" {
			v.reportAtRest(r, found)
			return
		}
		if err != nil && !lacksID(err) {
			v.reportUnavailable(err)
			return
		}
	}
	v.lookAgainAtNewest()
}

// lookAgainAtNewest looks for copies of the things that the checks have created, in the lists that are at hand. A job that
// repeats its last item repeats one of those.
func (v *verifier) lookAgainAtNewest() {
	for _, t := range v.lastTrials {
		if t.thing == nil || !v.mustBeSingle(t.thing) {
			continue
		}
		pages := v.view.lists[t.thing.Host]
		if v.hasCopies(t.thing, pages) {
			v.reportAtRest(t.thing, v.duplicateOf(t.thing, pages))
			return
		}
	}
}

// A finding is what is wrong with a thing at the second look. Its kind is "" if nothing is.
type finding struct {
	checker checkname.Name
	kind    string
	premise string
	seen    sighting
}

func (f *finding) asError() error {
	if f.kind == "" {
		return nil
	}
	return wrongAnswer(f.seen.text)
}

func (v *verifier) isWorthAnotherLook(r *record) bool {
	return v.hasLasted(r) || v.mustBeAbsent(r) || v.mustBeSingle(r)
}

// hasLasted reports whether the first look has found the last change of a thing, and nothing since excuses its loss.
func (v *verifier) hasLasted(r *record) bool {
	return r.seen != nil && !r.denied && v.excuseFor(r) == ""
}

func (v *verifier) lookAgainAt(r *record) (finding, error) {
	v.listings = nil // what an earlier list has had does not count
	seen, err := v.view.find(r)
	switch {
	case err != nil:
		return finding{}, err
	case !seen.there && v.hasLasted(r) && !r.deleted:
		return v.lossOf(r, seen), nil
	case !seen.there:
	case v.hasLasted(r) && r.deleted:
		return finding{durability, "lost deletion", r.wasAcknowledged(), seen}, nil
	case v.mustBeAbsent(r):
		return finding{refusal, effectOfRefusal, r.wasRefused(), seen}, nil
	case v.mustBeSingle(r) && v.hasCopies(r, seen.answers):
		return v.duplicateOf(r, seen.answers), nil
	}
	return finding{}, nil
}

// lateLoss is the kind of the violation for a thing that is gone after the rest.
const lateLoss = "lost creation"

// lossOf returns the finding for such a thing, or none if the test excuses it.
func (v *verifier) lossOf(lost *record, seen sighting) finding {
	if v.excusesLoss(lost, seen, v.firstWrong) {
		return finding{}
	}
	return finding{durability, lateLoss, lost.wasAcknowledged(), seen}
}

// hasCopies reports whether some answers have a thing more than once.
func (v *verifier) hasCopies(r *record, answers []string) bool {
	return countAlike(answers, r.Name) > v.mentions
}

func (v *verifier) duplicateOf(r *record, answers []string) finding {
	// Its clients may have repeated it too, but that was long before.
	premise := "the creation of " + r.label() + " must take effect once"
	return finding{idempotence, duplicate, premise, sighting{text: v.describeCopies(r, countAlike(answers, r.Name))}}
}

// drainAgain is lookAgain for a list that consumes its things.
func (v *verifier) drainAgain() {
	if !v.Idempotent {
		return
	}
	before := v.deliveries()
	absent := &record{Thing: Thing{Name: neverCreated, Host: v.firstHost()}}
	_, _ = v.view.find(absent) // which asks until the list is empty; what it has got before an error counts too
	after := v.deliveries()

	isAgain := func(r *record) bool { return countMentions(after, r.Name) > countMentions(before, r.Name) }
	for _, r := range v.things() {
		if isAgain(r) && v.mustBeSingle(r) && v.hasCopies(r, after) {
			found := v.duplicateOf(r, after)
			found.seen.text += ". If the queue waits for acknowledgements, let Service.List send them"
			v.reportAtRest(r, found)
			return
		}
	}
}

func (v *verifier) reportAtRest(r *record, f finding) {
	a := accusation{checker: f.checker, kind: f.kind, about: r.label(), thing: r, symptom: f.seen.text}
	message := abbreviate(f.premise + ", but when the service has come to rest, " + f.seen.text)
	if f.kind == lateLoss { // the first look has found the thing, so a review has nothing to doubt
		v.world.ViolateAbout(a.about, a.checker, a.kind, "%s", message)
		return
	}
	v.accuse(a, "%s", message)
}
