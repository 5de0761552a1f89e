//seedbed:allow what a run prints changes nothing in it

// Package console keeps what simulated nodes print away from the terminal. A search makes thousands of runs, whose output
// would bury its verdict, and the output of the one run that is reported belongs under its steps.
//
// Nodes share the standard output and error with the whole process, and loggers keep the files that they were made with.
// So the variables of package os stay, and while a run is in progress their files write to a temporary one instead. The
// descriptors are not touched: panics and reports of races still reach the terminal.
//
// This depends on the layout of os.File and on two unexported fields of package testing. If those fields are missing,
// nothing is diverted. Making all runs in child processes instead would break worlds that use their test's variables.
package console

import (
	"os"
	"sync"
)

// A stream is the standard output or error.
type stream struct {
	file *os.File // that package os has had when the process began
	real os.File  // a copy, which always writes to the descriptor
}

var streams = [...]stream{{os.Stdout, *os.Stdout}, {os.Stderr, *os.Stderr}}

// Real returns a file that writes where f does when no run is in progress.
func Real(f *os.File) *os.File {
	for i := range streams {
		if streams[i].file == f {
			return &streams[i].real
		}
	}
	return f
}

// state is guarded by mutex. The files are diverted if and only if runs > 0.
var (
	mutex   sync.Mutex
	changed = sync.NewCond(&mutex)
	state   struct {
		sink      *sink // nil until Enable has succeeded
		runs      int   // that are in progress
		recording bool  // one of them is recorded, and then there is no other
		waiting   int   // recorded runs that want to begin

		othersRun func() bool // see Enable
	}
)

// Enable lets [Divert] have its effect from now on. All that must reach the terminal while a run may be in progress has to
// use [Real] then. Without a temporary file, nothing is diverted.
//
// OthersRun reports whether a test is running whose output is not meant to be diverted.
func Enable(othersRun func() bool) {
	mutex.Lock()
	defer mutex.Unlock()
	state.othersRun = othersRun
	if state.sink == nil {
		state.sink = openSink()
	}
}

// A Diversion lasts for one run. The methods of nil do nothing.
type Diversion struct {
	recorded bool
	ended    bool  // guarded by mutex
	echo     int   // lines that are still to be passed on
	begin    int64 // of a recorded run's output in the sink
	taken    int64 // how far that has been read
}

// Divert begins the diversion for a run, or returns nil if it is not enabled. Only the output of a recorded run can be read,
// so such a run waits until it is the only one. Its first echo lines go to the terminal too.
func Divert(recorded bool, echo int) *Diversion {
	mutex.Lock()
	defer mutex.Unlock()
	if state.sink == nil {
		return nil
	}
	d := &Diversion{recorded: recorded, echo: echo}
	if recorded {
		state.waiting++
		for state.runs > 0 {
			changed.Wait()
		}
		state.waiting--
		state.recording = true
		d.begin = state.sink.size()
		d.taken = d.begin
	}
	for !recorded && (state.recording || state.waiting > 0) {
		changed.Wait()
	}
	if state.runs == 0 {
		state.sink.receive(recorded)
	}
	state.sink.shared = state.sink.shared || state.othersRun()
	state.runs++
	return d
}

// Take returns what a recorded run has printed since the last call.
func (d *Diversion) Take() string {
	if d == nil || !d.recorded {
		return ""
	}
	mutex.Lock()
	defer mutex.Unlock()
	if d.ended {
		return ""
	}
	return d.take()
}

func (d *Diversion) take() string {
	text := state.sink.readFrom(d.taken)
	d.taken += int64(len(text))
	d.echo = passOn(text, d.echo)
	return text
}

// End ends the diversion. Any goroutine may call it, also repeatedly.
func (d *Diversion) End() {
	if d == nil {
		return
	}
	mutex.Lock()
	defer mutex.Unlock()
	if d.ended {
		return
	}
	d.ended = true
	state.sink.sift(state.othersRun())
	if d.recorded {
		d.take()
		if d.echo > 0 { // so all of it has reached the terminal
			state.sink.sieve.omit(state.sink.readFrom(d.begin))
		}
		state.sink.truncate(d.begin)
		state.recording = false
	} else {
		state.sink.limit()
	}
	state.runs--
	if state.runs == 0 {
		for i := range streams {
			replace(streams[i].file, &streams[i].real)
		}
		changed.Broadcast()
	}
}

// Drain deals with what was printed during runs that were not recorded. A few lines are printed now, since they may be a rare
// warning, or come from a parallel test. Of more, it prints those that seem to come from such a test, and returns
// how many bytes are dropped.
func Drain() (dropped int64) {
	mutex.Lock()
	defer mutex.Unlock()
	for state.recording {
		changed.Wait()
	}
	if state.sink == nil {
		return 0
	}
	state.sink.sift(state.othersRun())
	return state.sink.drain()
}

// Discard is like [Drain], and prints nothing. No run may be in progress.
func Discard() {
	mutex.Lock()
	defer mutex.Unlock()
	if state.sink != nil {
		state.sink.truncate(0)
	}
}

// replace makes a file write where another one does. A file is a single pointer, so a goroutine that prints meanwhile sees
// one of the two.
//
//go:norace
//go:noinline
func replace(f, with *os.File) { *f = *with }
