package main

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// A turnTaker is a command that runs in turns with others, and is stopped in between. The speed of a shared computer
// changes within minutes, and in this way it changes for all of them alike.
type turnTaker struct {
	command *exec.Cmd
	turn    time.Duration
	after   func(processes []string) // if not nil, is called after each turn with the IDs of the stopped processes

	output  strings.Builder
	active  time.Duration // the sum of its turns
	stopped []string
	ended   chan error
}

// takeTurns runs commands until all have ended or one fails. One that is named several times has that many turns.
func takeTurns(takers ...*turnTaker) error {
	for _, t := range takers {
		defer func() { _ = sendSignal("KILL", t.stopped); t.stopped = nil }()
	}
	for len(takers) > 0 {
		t := takers[0]
		ended, err := t.takeTurn()
		if err != nil {
			return fmt.Errorf("%v: %w\n%s", t.command, err, &t.output)
		}
		if takers = append(takers[1:], t); ended {
			takers = slices.DeleteFunc(takers, func(other *turnTaker) bool { return other == t })
		}
	}
	return nil
}

func (t *turnTaker) takeTurn() (ended bool, err error) {
	if t.ended == nil {
		t.command.Stdout, t.command.Stderr = &t.output, &t.output
		if err := t.command.Start(); err != nil {
			return true, err
		}
		t.ended = make(chan error, 1)
		go func() { t.ended <- t.command.Wait() }()
	}
	if err := sendSignal("CONT", t.stopped); err != nil {
		return true, err
	}
	t.stopped = nil
	began := time.Now()
	select {
	case err = <-t.ended:
		ended = true
	case <-time.After(t.turn):
		err = t.stop()
	}
	t.active += time.Since(began)
	if !ended && t.after != nil {
		t.after(t.stopped)
	}
	return ended, err
}

// stop looks at the processes again after each signal, since one of them may have started another.
func (t *turnTaker) stop() error {
	for {
		running := slices.DeleteFunc(family(fmt.Sprint(t.command.Process.Pid)), func(process string) bool {
			return slices.Contains(t.stopped, process)
		})
		t.stopped = append(t.stopped, running...)
		if err := sendSignal("STOP", running); err != nil || len(running) == 0 {
			return err
		}
	}
}

func sendSignal(name string, processes []string) error {
	if len(processes) == 0 {
		return nil
	}
	const script = `kill -s "$0" "$@" || true` // any of them may have ended
	return exec.Command("sh", append([]string{"-c", script, name}, processes...)...).Run()
}

// family returns the IDs of a process and its descendants.
func family(process string) []string {
	all := []string{process}
	threads, _ := os.ReadDir("/proc/" + process + "/task")
	for _, thread := range threads {
		children, _ := os.ReadFile("/proc/" + process + "/task/" + thread.Name() + "/children")
		for child := range strings.FieldsSeq(string(children)) {
			all = append(all, family(child)...)
		}
	}
	return all
}
