package runner_test

import (
	"bytes"
	"errors"
	"strings"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// A valueLog is a register that appends each value to a file, between angle brackets. It has at most one bug.
type valueLog struct {
	bug    string
	env    sim.Env
	file   storage.File
	latest history.Output
}

func (l *valueLog) haltOn(err error) {
	if err != nil {
		l.env.Halt(err)
	}
}

func (l *valueLog) Start(env sim.Env) {
	l.env = env
	file, err := env.Disk().Open("journal")
	isNew := errors.Is(err, storage.ErrNotExist)
	if isNew {
		file, err = env.Disk().Create("journal")
	}
	l.haltOn(err)
	if isNew || l.bug != "trusts the name of its file" {
		l.haltOn(env.Disk().SyncDir())
	}
	l.file = file

	data, err := storage.ReadAll(file)
	if l.bug != "ignores a failed read" {
		l.haltOn(err)
	}
	end := l.replay(data)
	if end < len(data) {
		l.haltOn(file.Truncate(int64(end)))
	}
	if l.bug != "trusts the page cache" {
		l.haltOn(file.Sync())
	}
}

// replay applies the records up to the first damaged one, and returns where that begins.
func (l *valueLog) replay(data []byte) (end int) {
	for record := range bytes.Lines(data) {
		value, opens := strings.CutPrefix(string(record), "<")
		value, closes := strings.CutSuffix(value, ">\n")
		if !opens || !closes || strings.ContainsAny(value, "<\x00") {
			break
		}
		l.latest = history.Output{Value: value, Found: true}
		end += len(record)
	}
	return end
}

func (l *valueLog) Receive(from sim.NodeID, m sim.Message) {
	in := m.(history.Input)
	if in.F != history.Write {
		l.env.Send(from, l.latest)
		return
	}
	n, err := l.file.Write([]byte("<" + in.Value + ">\n"))
	switch {
	case l.bug == "goes on after a short write" && err != nil && n > 0:
		return
	case l.bug != "ignores a failed write" || !errors.Is(err, storage.ErrIO):
		l.haltOn(err)
	}
	l.haltOn(l.file.Sync())
	l.latest = history.Output{Value: in.Value, Found: true}
	l.env.Send(from, history.Output{})
}
