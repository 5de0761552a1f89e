package web

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"slices"
	"strings"

	"seedbed.example/internal/base/friend"
)

// The search gives some runs minutes of time or long names, for which the test has not asked. A correct service may let
// things expire, and refuse long names or cut them short. This file recognizes those symptoms. The run decides whether it
// excuses them, and tests that with a control.
//
// A saved failure is replayed without these excuses, and must be the same run. So no function here makes a request.

// excusesLoss reports whether the run passes over a thing that should be there, and is not.
func (s *session) excusesLoss(r *record, seen sighting) bool {
	if r.deleted {
		return false
	}
	if s.seemsCutShort(r, seen) && friend.Of(s.client).ExcusesCut() {
		if s.firstCut == nil {
			s.firstCut = &lossError{r, seen}
		}
		s.hasExcusedLoss = true
		return true
	}
	isOfClient := slices.Contains(s.records, r) // the things of the last trial are too new to expire
	return isOfClient && s.excusesAbsence()
}

func (s *session) excusesAbsence() bool {
	excused := friend.Of(s.client).ExcusesAbsence()
	s.hasExcusedLoss = s.hasExcusedLoss || excused
	return excused
}

// seemsCutShort reports whether a limit on lengths can explain why a thing was not found.
func (s *session) seemsCutShort(r *record, seen sighting) bool {
	switch {
	case s.mayOverflowList():
		return true
	case !r.isLong():
		return false
	case slices.ContainsFunc(seen.answers, r.endsIn): // it is damaged in some other way
		return false
	case slices.ContainsFunc(seen.answers, r.isCutShortIn):
		return true
	case !s.firstAnswer.admitsWords(formOf(&r.creation.reply)): // it may be a refusal with the status 200
		return true
	}
	// A list or a read by ID would show what is left of the name. A read by the whole name may find nothing, but must not
	// return garbage.
	return s.Read != nil && !s.readIgnoresName && s.provesAbsence(seen, r)
}

// mayOverflowList reports whether the clients create more things than usual, because the service has refused long names.
// Its list may then be cut short.
func (l *workload) mayOverflowList() bool { return l.halvings > 0 && l.List != nil }

func (r *record) isLong() bool { return r.label() != r.Name }

// endsIn reports whether an answer has the end of the thing's long name, which no other name has.
func (r *record) endsIn(answer string) bool {
	const letters = 8 // the shortest padding
	return strings.Contains(answer, r.Name[len(r.Name)-letters:])
}

// isCutShortIn reports whether an answer has the beginning of the thing's name, and no other letters after that.
func (r *record) isCutShortIn(answer string) bool {
	kept := r.remainsIn(answer)
	return kept != "" && strings.HasPrefix(r.Name, kept)
}

// remainsIn returns the word of an answer that begins like the thing's name, or "".
func (r *record) remainsIn(answer string) string {
	start := strings.Index(answer, r.label())
	if start < 0 {
		return ""
	}
	return alphanumeric.FindString(answer[start:])
}

// aboutLength continues a clause about an answer that lacks a thing, if the answer has a part of its long name. Reports leave
// out the padding, so the two would look alike.
func (r *record) aboutLength(answer string) string {
	if !r.isLong() || r.endsIn(answer) || !r.isCutShortIn(answer) {
		return ""
	}
	return fmt.Sprintf(": it has only %d of the %d bytes of the name", len(r.remainsIn(answer)), len(r.Name))
}

// cutsAllOrNone withdraws the excuse for long names if the service has kept another name of that length whole.
func (v *verifier) cutsAllOrNone() bool {
	isKeptWhole := func(r *record) bool { return r.isLong() && r.seen != nil && !r.deleted && !r.inBatch }
	if v.firstCut == nil || v.mayOverflowList() || !slices.ContainsFunc(v.records, isKeptWhole) {
		return true
	}
	return v.reportLoss(v.firstCut.thing, v.firstCut.seen)
}

// mayMeanExpiry reports whether the error of the latest call may say that something has expired: a token of the test, or a
// thing of a service that answers each missing one with that error. A timeout says no such thing.
func (s *session) mayMeanExpiry(err error) bool {
	_, isOfNetwork := errors.AsType[net.Error](err)
	isOverload := s.lastStatus == http.StatusRequestTimeout || s.lastStatus == http.StatusTooManyRequests
	isRefusal := s.lastStatus >= http.StatusBadRequest && s.lastStatus < http.StatusInternalServerError && !isOverload
	isLikeMissing := s.failsForMissing && s.lastStatus == s.missingStatus && !isOfNetwork
	return isRefusal || isLikeMissing || errors.Is(err, fs.ErrPermission)
}
