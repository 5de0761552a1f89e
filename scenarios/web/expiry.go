package web

import (
	"errors"
	"io/fs"
	"net"
	"net/http"
	"time"

	"seedbed.example/internal/run/claims"
)

// This file recognizes the symptoms of expiry. The run decides whether the test allows it: see [scenarios.Setup.Lifetime].

// excusesLoss reports whether the test allows a thing to be absent since some time, although it was created.
func (s *session) excusesLoss(r *record, seen sighting, since time.Duration) bool {
	return !r.deleted && !seen.cutShort && s.client.ExcusesAbsence(claims.Absence{Written: r.creation.began, Missed: since})
}

// excusesError reports whether the test allows the error of the latest call, because something may have expired. That may be as
// old as the service.
func (s *session) excusesError(err error) bool {
	return s.mayMeanExpiry(err) && s.client.ExcusesAbsence(claims.Absence{Missed: s.firstWrong})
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
