//seedbed:allow this ends the process of a test, and no run sees it

package simtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/executor"
)

// An ending sees to it that a test has a report, whatever ends it early.
//
// After Ctrl-C or SIGTERM its context ends. So the search or the shrink stops, the test makes its report as usual, and then
// the process ends. If that takes too long, or if go test is about to end the process, the ending prints what is known so
// far. Without -v it must also print the reports that are in the log, which package testing has held back.
type ending struct {
	ctx    context.Context
	test   string
	output io.Writer

	mutex   sync.Mutex
	reports []string // that are only in the log
	delayed []string // that will be made when the search has ended
	state   string   // what is known beyond those, or ""
}

const (
	signalGrace   = 5 * time.Second        // less than Docker and GitHub Actions wait before they kill a process
	timeoutMargin = 200 * time.Millisecond // before the deadline of go test
)

// An interruption is the cause with which a signal ends the context.
type interruption struct{ signal os.Signal }

func (i interruption) Error() string {
	if i.signal == os.Interrupt {
		return "Ctrl-C or SIGINT has ended the test"
	}
	return "SIGTERM has ended the test"
}

// exitCode returns that which a shell reports for a process that the signal has killed.
func (i interruption) exitCode() int {
	if i.signal == os.Interrupt {
		return 130
	}
	return 143
}

// running counts the tests that have an ending. The last one to report ends the process.
var running atomic.Int32

// watchEnding gives the test its ending. The function that it returns does not return after a signal.
func (p *property) watchEnding(t testing.TB) (finish func()) {
	if inBubble() { // seedbed test has the signals, and timers would not wait
		return func() {}
	}
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	if executor.Served() != "" { // a terminal signals the workers too, but they end when their hunt does
		return func() { signal.Stop(signals) }
	}
	e := &p.ending
	ctx, cancel := context.WithCancelCause(t.Context())
	e.ctx = ctx
	running.Add(1)
	finished := make(chan struct{})
	go e.watch(signals, deadlineOf(t), cancel, finished)
	return func() {
		if why, interrupted := e.interruption(); interrupted {
			e.exit(why.Error(), why.exitCode())
		}
		signal.Stop(signals)
		close(finished)
		running.Add(-1)
		cancel(nil)
	}
}

// watch waits for a signal or the deadline, until the test has finished.
func (e *ending) watch(signals <-chan os.Signal, deadline time.Time, cancel context.CancelCauseFunc, finished <-chan struct{}) {
	var timeout <-chan time.Time
	if !deadline.IsZero() {
		timeout = time.After(time.Until(deadline) - timeoutMargin)
	}
	select {
	case <-finished:
	case <-timeout:
		e.exit("go test -timeout has ended the test", 1)
	case s := <-signals:
		why := interruption{s}
		cancel(why)
		select { // a further signal means nothing, since a wrapper may pass on one that this process has got already
		case <-timeout:
		case <-time.After(signalGrace):
		}
		e.exit(why.Error(), why.exitCode())
	}
}

// exit prints what is known, and ends the process when all other tests have done so.
func (e *ending) exit(why string, code int) {
	e.mutex.Lock() // for ever, so that a second caller waits
	all := slices.Concat(e.reports, e.delayed, []string{e.state, why})
	for _, text := range all {
		if text != "" {
			e.say(text)
		}
	}
	if running.Add(-1) == 0 {
		os.Exit(code)
	}
	select {}
}

// say prints a text at once. Any goroutine may call it, also while a machine runs.
func (e *ending) say(text string) {
	fmt.Fprintf(e.output, "seedbed: %s: %s\n", e.test, prose.ForTerminal(strings.TrimSpace(text)))
}

// interruption returns the signal that the test has got, if any.
func (e *ending) interruption() (why interruption, interrupted bool) {
	return errors.AsType[interruption](context.Cause(e.ctx))
}

func (e *ending) interrupted() bool {
	_, interrupted := e.interruption()
	return interrupted
}

// know says what the test would have to report if it ended now.
func (e *ending) know(state string) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	e.state = state
}

// delay says which reports the test is holding back.
func (e *ending) delay(reports []string) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	e.delayed = reports
}

// report fails the test with a report, which takes the place of what was known before.
func (e *ending) report(t testing.TB, text string) {
	t.Helper()
	t.Error(text)
	e.mutex.Lock()
	defer e.mutex.Unlock()
	e.state = ""
	if !testing.Verbose() {
		e.reports = append(e.reports, text)
	}
}
