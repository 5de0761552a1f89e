package web

import (
	"errors"
	"fmt"
	"strconv"

	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/plugin/watch/evidence"
)

// Batch returns the names of the three things that [Service.Batch] creates. Name is then that of the batch.
func (t Thing) Batch() []string { return []string{"a" + t.Name, "b" + t.Name, "c" + t.Name} }

// member returns the name that has an index in a batch.
func (t Thing) member(index string) (string, error) {
	names := t.Batch()
	i, err := strconv.Atoi(index)
	if err != nil || i >= len(names) {
		return "", errors.New("a batch has three things: want {name.0}, {name.1} or {name.2}")
	}
	return names[i], nil
}

func (l *workload) newBatch(t Thing) *record {
	batch := &record{Thing: t}
	for _, name := range t.Batch() {
		member := l.newRecord(Thing{Name: name, Host: t.Host})
		member.inBatch = true
		batch.members = append(batch.members, member)
	}
	return batch
}

// createBatch records the outcome in the members, which are never deleted.
func (s *session) createBatch(batch *record) {
	batch.creation = s.change(batching, s.Batch, batch.Thing)
	for _, r := range batch.members {
		s.noteCreation(r, batch.creation)
	}
}

// tryBatch returns an error until the service has shown all things of a first batch.
func (s *session) tryBatch() error {
	if s.Batch == nil {
		return nil
	}
	if s.firstBatch == nil {
		batch := s.newBatch(Thing{Name: fmt.Sprint("batch", len(s.attempted), "item"), Host: s.firstHost()})
		s.createBatch(batch)
		if batch.creation.err != nil {
			return batch.creation.err
		}
		s.firstBatch = batch
	}
	_, absent, err := s.newView().findMembers(s.firstBatch)
	if err != nil {
		return err
	}
	if len(absent) > 0 {
		return fmt.Errorf("the first batch was acknowledged, but has not created %s: Service.Batch must create {name.0}, "+
			"{name.1} and {name.2} so that each matches Service.Want", sketch.And(absent))
	}
	s.landings.add(&s.firstBatch.creation)
	return nil
}

// findMembers returns the labels of the things of a batch that are there, and of the others.
func (v *view) findMembers(batch *record) (present, absent []string, err error) {
	for _, r := range batch.members {
		seen, err := v.find(r)
		switch {
		case err != nil:
			return nil, nil, err
		case seen.there:
			present = append(present, r.label())
		default:
			absent = append(absent, r.label())
		}
	}
	return present, absent, nil
}

// isAtomic checks that all things of a batch are there, or none. That also holds for one which is too young to be saved.
func (v *verifier) isAtomic(batch *record) bool {
	if v.endedBadlySince(batch.creation.began) || v.client.MayHaveExpired(batch.creation.began) {
		return true
	}
	if v.checkedAsDurable(batch.members[0]) {
		v.count(atomicity, evidence.Batches)
		return true
	}
	seen, partial, err := v.inquire(batch, func() (sighting, bool, error) {
		present, absent, err := v.view.findMembers(batch)
		if len(present) == 0 || len(absent) == 0 {
			return sighting{text: fmt.Sprintf("%d of its %d things are there", len(present), len(batch.members))}, false, err
		}
		text := fmt.Sprintf("the service has %s, and lacks %s", sketch.And(present), sketch.And(absent))
		return sighting{text: text}, true, nil
	})
	switch {
	case err != nil:
		return v.reportUnavailable(err)
	case partial && v.client.MayHaveExpired(batch.creation.began): // its things may expire one after the other
		return true
	case partial:
		return v.reportWrong(atomicity, "partial batch", batch, "the batch "+batch.label()+" must be all or nothing", seen)
	}
	v.count(atomicity, evidence.Batches)
	return true
}

func (v *verifier) checkedAsDurable(r *record) bool { return r.created && v.excuseFor(r) == "" }
