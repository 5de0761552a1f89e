package pgserver

import (
	"fmt"
	"math/big"
	"strconv"
	"strings"
)

// loggedAhead is SEQ_LOG_VALS: how many values a sequence logs beyond those that a session takes.
const loggedAhead = 32

// A sequence is the state of one that is logged.
type sequence struct {
	oid, name                  string
	increment, min, max, cache int64
	last                       int64
	called                     bool  // last has been returned
	logged                     int64 // how many further values the last record covers
	unflushed                  bool  // no transaction has ended since that record
}

// readSequences returns them in the order of their IDs. It fails if a session is dropping one.
func (s *Server) readSequences() ([]sequence, error) {
	admin := s.adminSession()
	var all []sequence
	var sql strings.Builder
	for _, row := range admin.ask(`select oid, ` + qualifiedName + `, seqincrement, seqmin, seqmax, seqcache
		from pg_catalog.pg_sequence join pg_catalog.pg_class on oid = seqrelid where relpersistence = 'p' order by oid`) {
		all = append(all, sequence{
			oid: row[0], name: row[1], increment: number(row[2]), min: number(row[3]), max: number(row[4]), cache: number(row[5]),
		})
		sql.WriteString("select last_value, is_called, log_cnt from " + row[1] + ";")
	}
	states, err := admin.try(sql.String())
	if err != nil {
		return nil, err
	}
	for i, state := range states {
		q := &all[i]
		q.last, q.called, q.logged = number(state[0]), state[1] == "t", number(state[2])
		if q.logged > 0 { // otherwise the record may be one of setval, before which the value is not known
			admin.ask("load 'seedbed position " + q.oid + "'")
			q.unflushed = admin.slot.answer > s.page.flushed
		}
	}
	return all, nil
}

func number(text string) int64 {
	n, _ := strconv.ParseInt(text, 10, 64) // the server has printed it
	return n
}

// after returns the value that comes n after the last, and whether the sequence has it before it ends or cycles.
func (q *sequence) after(n int64) (value int64, ok bool) {
	v := big.NewInt(n)
	v.Mul(v, big.NewInt(q.increment)).Add(v, big.NewInt(q.last))
	return v.Int64(), v.IsInt64() && v.Int64() >= q.min && v.Int64() <= q.max
}

// next returns the value that the next session would get.
func (q *sequence) next() int64 {
	if !q.called {
		return q.last
	}
	value, _ := q.after(1)
	return value
}

// checkpoint returns the statement that makes the log cover no value beyond the last, or "".
func (q *sequence) checkpoint() string {
	if q.logged == 0 {
		return ""
	}
	return q.set(q.last, q.called)
}

func (q *sequence) set(value int64, called bool) string {
	return fmt.Sprintf("select pg_catalog.setval(%s, '%d', %t);", q.oid, value, called)
}

// A SequenceChange is what a crash has done to a sequence.
type SequenceChange struct {
	Name      string
	Was, Next int64 // the value that it would have returned, and that it will

	statement string
}

// afterCrash returns the state that recovery finds in the log.
func (q *sequence) afterCrash(loss Loss) SequenceChange {
	change := SequenceChange{Name: q.name, Next: q.next(), statement: q.set(q.last, q.called)}
	end := q.logged
	if _, ok := q.after(end + 1); !ok || end == 0 { // near its limit, a record covers fewer values
		return change
	}
	if loss == RepeatsValues && q.unflushed {
		end -= loggedAhead + q.cache
	}
	next, ok := q.after(end + 1)
	if !ok {
		return change
	}
	change.Next = next
	if last, ok := q.after(end); ok {
		change.statement = q.set(last, true)
	} else {
		change.statement = q.set(next, false)
	}
	return change
}
