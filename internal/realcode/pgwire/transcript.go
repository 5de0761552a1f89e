package pgwire

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"seedbed.example/internal/base/redact"
)

// A Transcript follows both directions of a session, and describes each statement with its result.
type Transcript struct {
	// Checksums adds one to each result with rows, so that descriptions differ whenever the rows do.
	Checksums bool

	statements map[string]*statement
	portals    map[string]*portal
	pending    []*request // that the server has not answered completely
	skips      bool       // the server ignores requests until the next Sync
}

type statement struct {
	sql                 string
	parameters, columns []int32 // their types, as far as they are known
}

// A portal is a statement with its parameters.
type portal struct {
	*statement
	values          [][]byte
	formats, wanted []int // of the values and the columns
}

type request struct {
	kind byte
	*portal
	rows    []string // the first ones
	count   int
	sum     uint32
	results []string

	kept   strings.Builder // the rows and results, not abridged
	unkept int             // rows for which that had no room
}

// A Line describes a statement, or something else that happens to a session.
type Line struct {
	Brief string // all of it, abridged

	SQL     string
	Outcome string // what follows the statement
}

// With returns the line with more words at its end.
func (l Line) With(words string) Line {
	l.Brief = strings.TrimPrefix(l.Brief+" "+words, " ")
	l.Outcome = strings.TrimPrefix(l.Outcome+" "+words, " ")
	return l
}

// Remark returns a line without a statement.
func Remark(text string) Line { return Line{}.With(text) }

// shownRows is the number of rows that are shown of a result.
const shownRows = 3

// Sent notes a message of the client.
func (t *Transcript) Sent(m Message) {
	if t.statements == nil {
		t.statements, t.portals = make(map[string]*statement), make(map[string]*portal)
	}
	f, r := m.Fields(), &request{kind: m.Type(), portal: &portal{statement: new(statement)}}
	switch r.kind {
	case 'Q':
		r.sql = f.Text()
	case 'F':
		r.kind, r.sql = 'Q', fmt.Sprint("a call of the function with the OID ", f.Int32())
	case 'P':
		t.statements[f.Text()] = r.statement
		r.sql, r.parameters = f.Text(), types(f)
	case 'B':
		t.portals[f.Text()] = r.portal
		r.statement = cmp.Or(t.statements[f.Text()], r.statement)
		r.formats = formats(f)
		r.values = (&Fields{slices.Clone(f.Rest)}).Values()
		f.Values()
		r.wanted = formats(f)
	case 'D':
		if string(f.Bytes(1)) == "S" {
			r.statement = cmp.Or(t.statements[f.Text()], r.statement)
			break
		}
		fallthrough
	case 'E':
		r.portal = cmp.Or(t.portals[f.Text()], r.portal)
	case 'S':
		t.skips = false
	default:
		return
	}
	if !t.skips {
		t.pending = append(t.pending, r)
	}
}

func types(f *Fields) []int32 {
	all := make([]int32, min(f.Uint16(), len(f.Rest)))
	for i := range all {
		all[i] = f.Int32()
	}
	return all
}

func formats(f *Fields) []int {
	all := make([]int, min(f.Uint16(), len(f.Rest)))
	for i := range all {
		all[i] = f.Uint16()
	}
	return all
}

// Answered notes a message of the server. If that ends a statement, it returns the description.
func (t *Transcript) Answered(m Message) Line {
	if len(t.pending) == 0 {
		if m.Type() == 'E' {
			return Remark(describeError(m))
		}
		return Line{}
	}
	f, r := m.Fields(), t.pending[0]
	switch m.Type() {
	case 't':
		r.parameters = types(f)
	case 'T':
		r.columns = nil
		for range min(f.Uint16(), len(f.Rest)) {
			f.Text()
			f.Bytes(6)
			r.columns = append(r.columns, f.Int32())
			f.Bytes(8)
		}
		if r.kind == 'D' {
			t.pending = t.pending[1:]
		}
	case '1', '2', 'n':
		t.pending = t.pending[1:]
	case 'D':
		r.addRow(m)
	case 'C', 'I', 's':
		if r.addResult(f.Text()); r.kind == 'E' {
			t.pending = t.pending[1:]
			return r.describe(t.Checksums)
		}
	case 'G': // the server ignores a Sync during COPY
		if r.kind == 'E' && len(t.pending) > 1 && t.pending[1].kind == 'S' {
			t.pending = slices.Delete(t.pending, 1, 2)
		}
	case 'E':
		return t.failed(r, m)
	case 'Z':
		if t.pending = t.pending[1:]; r.kind == 'Q' {
			return r.describe(t.Checksums)
		}
	}
	return Line{}
}

func (t *Transcript) failed(r *request, m Message) Line {
	r.results = append(r.results, describeError(m))
	r.keep("; ", describeError(m))
	switch {
	case r.kind == 'S':
		return Remark("the commit fails: " + r.results[0])
	case r.kind == 'Q' && ReadError(m).Severity == "ERROR":
		return Line{} // ReadyForQuery follows
	}
	next := slices.IndexFunc(t.pending, func(r *request) bool { return r.kind == 'S' })
	if t.skips = next < 0; t.skips {
		next = len(t.pending)
	}
	t.pending = t.pending[next:]
	return r.describe(false)
}

func describeError(m Message) string {
	text := strings.Join(strings.Fields(ReadError(m).Error()), " ")
	return printable(abridge(text, longestStatement))
}

// Running returns the statement that the server is working on, whose text begins as given.
func (t *Transcript) Running(beginning string) Line {
	var found *request
	for _, r := range t.pending {
		if r.kind == 'S' && found != nil {
			break
		}
		matches := r.kind != 'S' && strings.HasPrefix(r.sql, beginning)
		if matches && (found == nil || found.kind != 'E' && found.kind != 'Q') {
			found = r
		}
	}
	if found == nil {
		return Line{Brief: OneLine(beginning), SQL: oneLine(beginning, nil, longestKept)}
	}
	return found.line()
}

func (p *portal) line() Line {
	values := literals(p.values, p.parameters, p.formats)
	return Line{Brief: OneLine(p.sql, values...), SQL: oneLine(p.sql, values, longestKept)}
}

func literals(values [][]byte, types []int32, formats []int) []string {
	all := make([]string, len(values))
	for i, value := range values {
		var oid int32
		if i < len(types) {
			oid = types[i]
		}
		all[i] = literal(value, oid, len(formats) > 0 && formats[min(i, len(formats)-1)] == 1)
	}
	return all
}

func (r *request) addRow(m Message) {
	r.sum = crc32.Update(r.sum, crc32.IEEETable, m)
	r.count++
	if r.count > shownRows && r.kept.Len() > longestKept {
		r.unkept++
		return
	}
	values := literals(m.Fields().Values(), r.columns, r.wanted)
	row := strings.Join(values, ", ")
	if len(values) != 1 {
		row = "(" + row + ")"
	}
	if r.count <= shownRows {
		r.rows = append(r.rows, abridge(row, 2*longestValue))
	}
	if r.count == 1 {
		r.keep("; ", row)
	} else {
		r.keep(", ", row)
	}
}

func (r *request) keep(separator, text string) {
	if r.kept.Len() > 0 {
		r.kept.WriteString(separator)
	}
	r.kept.WriteString(text)
}

// addResult ends a command, whose tag is such as "UPDATE 1".
func (r *request) addResult(tag string) {
	result := strings.Join(r.rows, ", ")
	switch {
	case r.count > shownRows:
		result += fmt.Sprintf(" and %d more rows", r.count-shownRows)
	case tag == "SELECT 0":
		result = "no rows"
	case r.count == 0 && strings.HasPrefix(tag, "INSERT 0 "):
		result = "INSERT " + tag[len("INSERT 0 "):] // the zero was once an OID
	case r.count == 0 && !strings.HasPrefix(strings.ToUpper(OneLine(r.sql)), tag):
		result = tag
	}
	if result != "" {
		r.results = append(r.results, result)
	}
	if result != "" && r.count == 0 {
		r.keep("; ", result)
	}
	if r.unkept > 0 {
		r.keep(" ", fmt.Sprintf("and %d more rows", r.unkept))
	}
	r.rows, r.count, r.unkept = nil, 0, 0
}

func (r *request) describe(checksum bool) Line {
	line := r.line()
	if len(r.results) > 0 {
		line.Outcome = "-> " + redact.Text(r.kept.String())
		line.Brief += " -> " + abridge(strings.Join(r.results, "; "), 2*longestStatement)
	}
	if checksum && r.sum != 0 {
		line.Brief += fmt.Sprintf(" (checksum %08x)", r.sum)
	}
	return line
}
