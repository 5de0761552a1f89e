package web

import (
	"errors"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/run/runner"
)

// A verifier makes the checks of a [Service] after the faults have ended. Each check is one operation, however often it
// has to ask. A check reports whether the run goes on, and otherwise has made an accusation.
type verifier struct {
	*session
	view     *view
	patience time.Duration

	lastTrials []*trial // which show that it serves again
}

func (s *session) verify() {
	if s.original != nil {
		s.awaitChecksOfOriginal()
	}
	s.listings = nil
	s.recorded, s.calm = false, true
	s.clockError = s.client.ClockError()
	s.noteEndings()
	v := &verifier{session: s, view: s.newView(), patience: s.client.Patience()}
	v.lastTrials = v.newTrials("last")
	if !all(v.records, v.lasts) || !all(v.lastTrials, v.serves) {
		return
	}

	// What must not be there is looked for only now. A service that works off a queue has come to its end.
	v.view = v.newView()
	passed := all(v.steps, v.keepsPromises) && all(v.records, v.canBeDeleted) && all(v.things(), v.isSingle)
	switch {
	case !passed:
	case v.late != nil && !s.client.MayBeLate():
		v.reportLateness()
	case s.client.AwaitRest():
		v.lookAgain()
	}
}

// things returns all that the clients have tried to create, the oldest first.
func (l *workload) things() (things []*record) {
	for _, s := range l.steps {
		switch s.verb {
		case deleting:
		case batching:
			things = append(things, s.thing.members...)
		default:
			things = append(things, s.thing)
		}
	}
	return things
}

// all makes a check of each subject, up to the first that fails.
func all[T any](subjects []T, check func(T) bool) bool {
	return !slices.ContainsFunc(subjects, func(subject T) bool { return !check(subject) })
}

// keepsPromises checks what the service promises of a step besides durability.
func (v *verifier) keepsPromises(s step) bool {
	switch s.verb {
	case deleting:
		return true
	case batching:
		return all(s.thing.members, v.isAbsentIfRefused) && v.isAtomic(s.thing)
	default:
		return v.isAbsentIfRefused(s.thing) && v.tookEffectOnce(s.thing)
	}
}

// An inquiry asks whether something is as it should be.
type inquiry func() (seen sighting, wrong bool, err error)

// inquire repeats an inquiry about a thing as one operation, and returns its last result.
func (v *verifier) inquire(r *record, ask inquiry) (seen sighting, wrong bool, err error) {
	op := invoke(v.process, runner.Request{Text: "check " + r.Name})
	v.persist(r.label(), func() error {
		seen, wrong, err = ask()
		switch {
		case lacksID(err): // waiting would not help
			return nil
		case err == nil && wrong:
			return wrongAnswer(seen.text)
		}
		return err
	})
	if err != nil {
		op.fail(err)
		return seen, false, err
	}
	op.OK(abbreviate(seen.text))
	return seen, wrong, nil
}

// expect makes an inquiry whether a thing is there, or whether it is not.
func (v *verifier) expect(r *record, there bool) (seen sighting, wrong bool, err error) {
	return v.inquire(r, func() (sighting, bool, error) {
		seen, err := v.view.find(r)
		return seen, seen.there != there, err
	})
}

// serves reports whether the service takes a new thing again.
func (v *verifier) serves(t *trial) bool {
	op := invoke(v.process, runner.Request{Text: strings.TrimSpace("try a new thing " + t.host)})
	err := v.persist("", func() error { return t.advance(v.session) })
	if err == nil {
		op.OK("it works")
		return true
	}
	op.fail(err)
	loss, isLoss := errors.AsType[*lossError](err)
	if !isLoss {
		return v.reportUnavailable(err)
	}
	return v.reportLoss(loss.thing, loss.seen)
}

// reportUnavailable returns false, as each report of a check does. So it also ends the checks if the error is excused.
func (v *verifier) reportUnavailable(err error) bool {
	if v.excusesError(err) {
		return false
	}
	when := "again after the faults"
	if v.hasRested {
		when = "when it has come to rest"
	}
	a := accusation{checker: checkname.Liveness, kind: "unavailable", symptom: err.Error(), mayRecover: !failedToConnect(err)}
	a.mayBeLate = v.client.MayBeLate()
	return v.accuse(a, "the service does not serve %s, for %v: %v", when, v.patience+v.waitedLonger, err)
}

// reportWrong reports what an inquiry has seen, although the premise says otherwise.
func (v *verifier) reportWrong(checker checkname.Name, kind string, r *record, premise string, seen sighting) bool {
	if r.Host != "" {
		seen.text += " (on " + r.Host + ")"
	}
	a := accusation{checker: checker, kind: kind, about: r.label(), thing: r, symptom: seen.text, mayBeLate: true}
	return v.accuse(a, "%s, but after the faults and a wait of %v, %s", premise, v.patience+v.waitedLonger, seen.text)
}

func (l *workload) count(check, what string) {
	l.world.Examined.Count(check, what, 1)
}

func moment(t time.Duration) time.Duration { return t.Round(time.Microsecond) }
