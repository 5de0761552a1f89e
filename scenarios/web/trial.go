package web

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"seedbed.example/sim"
)

// A trial takes a new thing through its whole life on one host, to see that the service works.
type trial struct {
	prefix   string // of the names of its things
	host     string
	attempts int // to create one
	rounds   int // calls of advance

	candidates []*record // whose creation has had an answer without an error
	thing      *record   // the first of them that was seen, or nil
	sighting   sighting  // of that
}

// A lossError says that the service answers, but does not show the last change of a thing.
type lossError struct {
	thing *record
	seen  sighting
}

func (e *lossError) Error() string {
	change := "created"
	if e.thing.deleted {
		change = "deleted"
	}
	return fmt.Sprintf("%s was %s, but %s", e.thing.Name, change, e.seen.text)
}

func (l *workload) newTrials(prefix string) (trials []*trial) {
	if len(l.Hosts) == 0 {
		return []*trial{{prefix: prefix}}
	}
	for i, host := range l.Hosts {
		trials = append(trials, &trial{prefix: fmt.Sprint(prefix, i+1, "n"), host: host})
	}
	return trials
}

// advance goes on with a trial as far as it can now, and returns why it is not complete. It does not begin again, since
// the service may take a while to show a change.
func (t *trial) advance(s *session) error {
	t.rounds++
	t.candidates = slices.DeleteFunc(t.candidates, s.mayBeForgotten)
	if !slices.Contains(t.candidates, t.thing) {
		if err := t.advanceCreation(s); err != nil {
			return err
		}
	}
	if !s.learned {
		if err := s.learn(t.thing, t.sighting); err != nil {
			return err
		}
	}
	if s.Delete == nil {
		return nil
	}
	return t.advanceDeletion(s)
}

// trusts reports whether it is worth waiting for the effect of a change, and not better to make another.
func (t *trial) trusts(s *session) bool {
	// While a service starts, nobody knows yet what its acknowledgements look like.
	const roundsOfPatience = 12
	return s.client != nil || t.rounds%roundsOfPatience != 0
}

// advanceCreation sets the thing of the trial, or returns an error.
func (t *trial) advanceCreation(s *session) error {
	// A candidate that a delayed deletion may have hit is not waited for alone, but it may only be slow to appear.
	awaited := func(r *record) bool { return !r.doubtful && !s.excused(r) && t.trusts(s) }
	if !slices.ContainsFunc(t.candidates, awaited) {
		t.attempts++
		r := s.create(Thing{Name: fmt.Sprint(t.prefix, t.attempts, "item"), Host: t.host})
		switch {
		case errors.Is(r.creation.err, errOtherPage): // the page of a success may have changed, so it is worth looking
			r.doubtful, r.Thing = true, r.identified(&r.creation.reply)
		case !r.created:
			return r.creation.err
		}
		t.candidates = append(t.candidates, r)
	}

	// A service may refuse for a while, and each refusal would cost a read in all later rounds.
	const mostRefused = 4
	for len(t.candidates) > mostRefused && !t.candidates[0].created {
		t.candidates = t.candidates[1:]
	}

	var loss, doubt error
	view := s.newView()
	for _, r := range t.candidates {
		seen, err := view.find(r)
		switch {
		case !r.created && (err != nil || !seen.there):
			doubt = cmp.Or(doubt, r.creation.err)
		case lacksID(err):
			r.doubtful, doubt = true, cmp.Or(doubt, err)
		case err != nil:
			return err
		case seen.there:
			t.thing, t.sighting = r, seen
			return nil
		case loss == nil:
			loss = &lossError{r, seen}
		}
	}
	return cmp.Or(loss, doubt)
}

func (t *trial) advanceDeletion(s *session) error {
	var refusal error
	if !t.thing.deleted || !t.trusts(s) {
		refusal = s.delete(t.thing)
	}
	// An earlier attempt may have deleted it without an answer, so even after an error it is worth looking.
	expected := *t.thing
	expected.deleted = true
	sighting, err := s.newView().find(&expected)
	switch {
	case err != nil && refusal == nil && s.client == nil:
		return fmt.Errorf("after its deletion, %w. If that means \"not found\", write a web.Call that returns fs.ErrNotExist for it", err)
	case err != nil:
		return errors.Join(refusal, err)
	case !sighting.there:
		return nil
	case refusal != nil:
		return refusal
	default:
		return &lossError{t.thing, sighting}
	}
}

// secondTrial is the prefix of the trial that shows the pages of a success once more.
const secondTrial = "second"

// ready is [scenarios.Setup.Ready]. A mistake in any call of the service shows here, before there is a fault to blame.
func (l *workload) ready(p *sim.Process) error {
	if l.probe == nil {
		l.probe = l.newSession(p)
		l.trials = l.newTrials("first")
	}
	for ; len(l.trials) > 0; l.trials = l.trials[1:] {
		t := l.trials[0]
		if err := t.advance(l.probe); err != nil {
			return err
		}
		l.landings.add(&t.thing.creation)
		if t.thing.deleted {
			l.landings.add(&t.thing.deletion)
		}
		if len(l.trials) == 1 && t.prefix != secondTrial && l.landings.needsAnotherTrial() {
			l.trials = append(l.trials, &trial{prefix: secondTrial, host: t.host})
		}
	}
	if err := l.probe.tryBatch(); err != nil {
		return err
	}
	l.probe.learnNameLimit()
	return nil
}
