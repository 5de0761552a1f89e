package postgres

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/internal/realcode/pgwire"
)

// deliver sends the client what its backend has answered, as a server that no other run has used would have put it.
func (n *node) deliver(s *session, wrote, committed bool) {
	b := s.backend
	var lines []pgwire.Line
	troubled := false
	m, rest := pgwire.Cut(b.Output)
	for ; m != nil; m, rest = pgwire.Cut(rest) {
		switch f := m.Fields(); m.Type() {
		case 'Z':
			s.status, s.pending = m[5], max(s.pending-1, 0)
			if s.copies {
				s.pending, s.copies = 0, false
			}
		case 'G':
			s.copies = true
		case 'C':
			s.listens = s.listens || f.Text() == "LISTEN"
		case 'K':
			m = s.identify(m)
		case 'S':
			m = s.reportSetting(m)
		case 'A':
			m = pgwire.New('A', n.repeatablePID(f.Int32()), f.Rest)
		case 'E', 'N':
			e := pgwire.ReadError(m)
			s.fatal = s.fatal || e.Severity == "FATAL"
			switch e.Code {
			case "40001", "40P01":
				m = pgwire.New(m.Type(), n.repeatableText(f.Rest))
			case "53100", "58030": // the real disk is full, or fails
				if strings.HasPrefix(e.Message, "could not ") { // and no function has raised it
					n.refuse("the real server lacks something of this computer: " + e.Error())
				}
			}
			troubled = troubled || m.Type() == 'E'
		}
		n.send(s, m)
		if s.transcript == nil {
			continue
		}
		if line := s.transcript.Answered(m); line.Brief != "" {
			lines = append(lines, line)
		}
	}
	// A long row must not wait here until it is whole, or its backend would never notice a slow client.
	if len(rest) > bufferSize && (rest[0] == 'D' || rest[0] == 'd') {
		s.stream(rest)
	}
	if len(rest) < len(b.Output) {
		b.Output = append(b.Output[:0], rest...)
	}
	if s.transcript != nil {
		n.noteStatements(s, lines, wrote, troubled, committed)
	}
}

func (d *Database) repeatablePID(pid int32) int32 {
	if number, ok := d.numbers[pid]; ok {
		return int32(pgserver.FirstPID + number)
	}
	return pid
}

// identifiers matches those in the details of deadlocks and serialization failures.
var identifiers = regexp.MustCompile(`([Pp]rocess|(?:on|of|old committed|prepared) transaction|pivot) (\d+)\b(/?)`)

// repeatableText replaces them in the fields of such an error.
func (d *Database) repeatableText(fields []byte) (replaced []byte) {
	for f := (pgwire.Fields{Rest: fields}); len(f.Rest) > 0; {
		text := f.Text()
		if len(text) > 0 && text[0] == 'D' {
			text = identifiers.ReplaceAllStringFunc(text, d.repeatableID)
		}
		replaced = append(append(replaced, text...), 0)
	}
	return replaced
}

func (d *Database) repeatableID(text string) string {
	parts := identifiers.FindStringSubmatch(text)
	id, err := strconv.ParseInt(parts[2], 10, 32)
	switch {
	case err != nil || parts[3] != "":
		return text
	case parts[1] == "process" || parts[1] == "Process":
		return fmt.Sprint(parts[1], " ", d.repeatablePID(int32(id)))
	default:
		return fmt.Sprint(parts[1], " ", d.server.RepeatableXID(id))
	}
}
