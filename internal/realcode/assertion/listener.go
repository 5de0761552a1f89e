//seedbed:allow the SDK has one file for the whole process, so runs can't be kept apart

package assertion

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"sync"

	"seedbed.example/internal/base/sorted"
)

// A Listener reads what the SDK writes in this process, outside of machines. Nodes and clients of all worlds share that SDK
// with each other and with the tests, and a line does not say who has written it. So a world learns only what was written
// while it was open.
type Listener struct {
	mutex    sync.Mutex
	file     *os.File
	previous *os.File // to which the SDK wrote before, and which gets a copy; may be nil
	unread   []byte   // a line without its end

	news    []*Assertion // the failures, and the evaluations of Sometimes, in their order
	reached map[string]bool
	failed  bool               // since the last call of Rearm
	heard   map[string]*Report // by origin
}

// A Report has what the worlds of one origin have heard.
type Report struct {
	Failure    *Assertion      // the first one; may be nil
	Situations map[string]bool // the messages of Sometimes, and whether each has ever held
}

// Listen returns the listener of this process, which must have an [Active] SDK. No machine may have run before its first
// call. An error says what to do.
func Listen() (*Listener, error) { return listen() }

var listen = sync.OnceValues(func() (*Listener, error) {
	const turnOff = "turn the assertions off with -tags no_antithesis_sdk"
	version := linkedVersion()
	if version != "" && !IsKnown(version) {
		return nil, fmt.Errorf("its version %s is not known to Seedbed. Use one from v0.3 to v0.9, or %s", version, turnOff)
	}
	if outputFile() == nil {
		return nil, errors.New("it reports to the platform of Antithesis. Run the test elsewhere, or " + turnOff)
	}
	reader, err := os.CreateTemp("", "seedbed-assertions-*")
	if err != nil {
		return nil, fmt.Errorf("%w. Set TMPDIR to a directory that can be written, or %s", err, turnOff)
	}
	defer os.Remove(reader.Name())
	writer, err := os.OpenFile(reader.Name(), os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return nil, fmt.Errorf("%w. Set TMPDIR to a directory that can be written, or %s", err, turnOff)
	}
	l := &Listener{file: reader, previous: outputFile().Swap(writer)}
	l.reached, l.heard = make(map[string]bool), make(map[string]*Report)
	l.Rearm() // an earlier test may have evaluated assertions
	return l, nil
})

// Rearm lets the SDK write again what it has written. No machine may be running.
func (l *Listener) Rearm() {
	trackerMutex.Lock()
	defer trackerMutex.Unlock()
	Rearm()
}

// Begin is called when a world is made, and returns the mark for [Listener.Since]. If an assertion has failed meanwhile, the
// caller must then call [Listener.Rearm], or the SDK would keep quiet about its next failure.
func (l *Listener) Begin() (mark int, failed bool) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.read()
	failed, l.failed = l.failed, false
	return len(l.news), failed
}

// Since returns what was written after a mark. It adds what earlier worlds of the same origin have heard, unless that is "":
// their runs may have been discarded, and the SDK does not repeat itself.
func (l *Listener) Since(mark int, origin string) Report {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.read()
	report := l.heard[origin]
	if report == nil {
		report = &Report{Situations: make(map[string]bool)}
	}
	for _, a := range l.news[mark:] {
		switch {
		case a.Kind == Sometimes:
			report.Situations[a.Message] = false
		case report.Failure == nil:
			report.Failure = a
		}
	}
	for _, message := range sorted.Keys(report.Situations) {
		report.Situations[message] = l.reached[message]
	}
	if origin != "" && mark < len(l.news) {
		l.heard[origin] = report
	}
	return Report{report.Failure, maps.Clone(report.Situations)}
}

// read takes in the lines that have been written since its last call.
func (l *Listener) read() {
	text, _ := io.ReadAll(l.file) // nobody else has the file
	if l.previous != nil && len(text) > 0 {
		_, _ = l.previous.Write(text) // the SDK ignores errors too
	}
	l.unread = append(l.unread, text...)
	whole := bytes.LastIndexByte(l.unread, '\n') + 1
	for line := range bytes.Lines(l.unread[:whole]) {
		a, _, _ := Parse(line) // only the SDK writes here
		switch {
		case a == nil:
		case a.Kind == Sometimes:
			l.reached[a.Message] = l.reached[a.Message] || a.Reached && a.Holds
			l.news = append(l.news, a)
		case a.Reached && !a.Holds:
			l.failed = true
			l.news = append(l.news, a)
		}
	}
	l.unread = l.unread[whole:]
}
