package web

import (
	"errors"
	"fmt"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/run/claims"
)

// In a review, a check that fails goes on beyond its deadline, to tell late from never.

// A wrongAnswer is the error of an attempt that the service has answered.
type wrongAnswer string

func (e wrongAnswer) Error() string { return string(e) }

func isWrongAnswer(err error) bool {
	_, wrong := errors.AsType[wrongAnswer](err)
	_, lost := errors.AsType[*lossError](err)
	return wrong || lost
}

// A lateness is a check that has passed only after the bound.
type lateness struct {
	about   string // the label of its thing, or ""
	symptom error  // at the bound
	took    time.Duration
}

// persist repeats an attempt until it succeeds, or for as long as the system may take. Its pauses grow, since a run that
// fails would otherwise cost many times as much as one that holds.
func (v *verifier) persist(about string, attempt func() error) error {
	began := v.world.Now()
	deadline := began + v.patience
	v.firstWrong, v.waitedLonger = began, 0
	answered := false
	wait := v.client.BeginWait(deadline)
	for pause := 100 * time.Millisecond; ; pause = min(3*pause, v.patience/2) {
		last := v.world.Now() >= deadline
		v.progressed() // the verdict is made here, where the reason is known
		err := v.insist(attempt, deadline)
		if isWrongAnswer(err) && !answered {
			v.firstWrong, answered = v.world.Now(), true
		}
		if last && v.thorough && v.mayBeLate(err) {
			err = v.persistLonger(lateness{about: about, symptom: err}, began, attempt)
		}
		if err == nil {
			wait.Pass()
		}
		if err == nil || last {
			return err
		}
		v.progressed()
		wait.Pause(min(pause, deadline-v.world.Now()))
		v.refresh()
	}
}

// mayBeLate reports whether a longer wait could change the verdict or its message, after an attempt has had a result.
func (v *verifier) mayBeLate(err error) bool {
	if isWrongAnswer(err) {
		return !v.hasRested // what is wrong after a rest has had its time
	}
	return err != nil && !lacksID(err) && v.client.MayBeLate()
}

// insist makes an attempt, and in a review repeats it at once after an error. A service with a pool of stale connections
// may fail one request for each, so it recovers by the number of requests and not by time.
func (v *verifier) insist(attempt func() error, deadline time.Duration) error {
	const burst = 16
	err := attempt()
	for range burst {
		if !v.thorough || err == nil || isWrongAnswer(err) || v.world.Now() >= deadline {
			break
		}
		v.progressed()
		v.view = v.newView()
		err = attempt()
	}
	return err
}

// refresh prepares another attempt.
func (v *verifier) refresh() {
	v.view = v.newView()
	v.loggedIn = false // a service that has lost a session need not say so with a 401
}

// persistLonger goes on after the bound. A success is not reported at once, since another thing may be lost for good.
func (v *verifier) persistLonger(late lateness, began time.Duration, attempt func() error) error {
	w := v.world
	bound := w.Now()
	const stride = 15 * time.Second
	wait := v.client.BeginWait(bound)
	extension := wait.Extend()
	err := late.symptom
	for err != nil && extension.GoesOn() {
		v.process.Run(v.http.CloseIdleConnections) // whose keep-alive probes would cost more than an idle service does
		next := began + 2*(w.Now()-began)
		if !wait.IsHasty() { // the time of the recovery is reported, so it is worth more attempts
			next = w.Now() + max(stride, extension.Length()/4)
		}
		for w.Now() < next && extension.GoesOn() {
			if wait.IsHasty() {
				wait.Pause(min(next, bound+claims.Horizon) - w.Now())
			} else {
				v.sleepUntil(w.Now() + stride)
			}
		}
		v.progressed()
		v.refresh()
		err = attempt()
	}
	v.waitedLonger = (w.Now() - bound).Round(time.Second)
	if err == nil && v.late == nil {
		late.took = (w.Now() - began).Round(time.Second)
		v.late = &late
	}
	return err
}

// reportLateness is called when all checks have passed, and one of them only after the bound.
func (v *verifier) reportLateness() {
	symptom := fmt.Sprintf("the service is late: after a wait of %v, %v, but within %v it is right. "+
		"See what it waits for, or raise Setup.Bound if it may take that long", v.patience, v.late.symptom, v.late.took)
	v.accuse(accusation{checker: checkname.Liveness, kind: "late", about: v.late.about, symptom: symptom}, "%s", symptom)
}
