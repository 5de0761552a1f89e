package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A row of the table is a system, with or without a bug, and what the search is known to make of it.
type row struct {
	name     string // GROUP/SYSTEM: see [groups]
	correct  bool   // the system has no bug, so each run must hold
	failures uint64 // of a system with a bug, in its seeds
	seeds    uint64 // at least 1
	inGate   bool
	line     int // its index in [table.lines]
}

// A table is the file table.txt. It keeps the lines, so that comments survive a new recording.
type table struct {
	lines []string
	rows  []row
}

// The words of the file.
const (
	correctWord = "correct"
	gateWord    = "gate"
	slowWord    = "slow"
)

func parseTable(text string) (*table, error) {
	t := &table{lines: strings.Split(text, "\n")}
	for i, line := range t.lines {
		fields := strings.Fields(line)
		if len(fields) == 0 || strings.HasPrefix(fields[0], "#") {
			continue
		}
		r, err := parseRow(fields)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if slices.ContainsFunc(t.rows, func(earlier row) bool { return earlier.name == r.name }) {
			return nil, fmt.Errorf("line %d: %s has a row already", i+1, r.name)
		}
		r.line = i
		t.rows = append(t.rows, r)
	}
	return t, nil
}

func parseRow(fields []string) (row, error) {
	if len(fields) != 4 {
		return row{}, fmt.Errorf("got %d fields, want a name, the failures, the seeds and the level", len(fields))
	}
	name, failures, seeds, level := fields[0], fields[1], fields[2], fields[3]
	if level != gateWord && level != slowWord {
		return row{}, fmt.Errorf("got the level %q, want %s or %s", level, gateWord, slowWord)
	}
	r := row{name: name, correct: failures == correctWord, inGate: level == gateWord}

	var err error
	r.seeds, err = strconv.ParseUint(seeds, 10, 32)
	if err != nil || r.seeds == 0 {
		return row{}, fmt.Errorf("got %q seeds, want a positive number", seeds)
	}
	if r.correct {
		return r, nil
	}
	r.failures, err = strconv.ParseUint(failures, 10, 32)
	if err != nil || r.failures > r.seeds {
		return row{}, fmt.Errorf("got %q failures, want %q or a number from 0 to %d", failures, correctWord, r.seeds)
	}
	return r, nil
}

// record changes the failures in the line of a bug's row.
func (t *table) record(r row, failures uint64) {
	level := slowWord
	if r.inGate {
		level = gateWord
	}
	t.lines[r.line] = fmt.Sprintf("%-48s %8d %7d  %s", r.name, failures, r.seeds, level)
}

func (t *table) String() string { return strings.Join(t.lines, "\n") }
