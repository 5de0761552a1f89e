package web

import (
	"errors"
	"io/fs"
	"net"
	"net/http"
	"slices"
)

// The search lets things get older than the test has asked for, and a correct service may let them expire.
// This file recognizes that symptom. The run decides whether it excuses it, and tests that with a control.
//
// A saved failure is replayed without this excuse, and must be the same run. So no function here makes a request.

// excusesLoss reports whether the run passes over a thing that should be there, and is not.
func (s *session) excusesLoss(r *record, seen sighting) bool {
	isOfClient := slices.Contains(s.records, r) // the things of the last trial are too new to expire
	return !r.deleted && isOfClient && !seen.cutShort && s.excusesAbsence()
}

func (s *session) excusesAbsence() bool {
	excused := s.client.ExcusesAbsence(s.firstWrong)
	s.hasExcusedLoss = s.hasExcusedLoss || excused
	return excused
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
