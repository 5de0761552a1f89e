package history

import (
	"fmt"
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
)

// Elements returns the answer to a [Read] of a set or to a [Drain], such as [1 2 'a b'].
// Its Value is also the Value of an [Assign] or a [Subscribe] with these keys.
func Elements(elements ...string) Output {
	text := []byte{'['}
	for i, element := range elements {
		if i > 0 {
			text = append(text, ' ')
		}
		text = appendWord(text, element)
	}
	return Output{Value: string(append(text, ']')), Found: true}
}

// ParseElements returns the elements in a Value that [Elements] has formatted.
func ParseElements(text string) ([]string, error) {
	rest, opened := strings.CutPrefix(text, "[")
	rest, closed := strings.CutSuffix(rest, "]")
	elements := make([]string, 0, 1+strings.Count(rest, " "))
	if !opened || !closed || !eachItem(rest, " ", func(w *words) { elements = append(elements, w.next()) }) {
		return nil, fmt.Errorf("%s: want elements such as [1 2 'a b']", prose.Excerpt(text))
	}
	return elements, nil
}

// An Account is an account of a bank as a read has found it.
type Account struct {
	Name    string // as in [Input.From] and [Input.To]
	Balance string // in decimal; anything else, such as nil, is a wrong answer
}

// Accounts returns the answer to a [Read] of a bank, such as alice=3 bob=0.
func Accounts(accounts ...Account) Output {
	var text []byte
	for i, a := range accounts {
		if i > 0 {
			text = append(text, ' ')
		}
		text = appendWord(append(appendWord(text, a.Name), '='), a.Balance)
	}
	return Output{Value: string(text), Found: len(text) > 0}
}

// ParseAccounts returns the accounts in a Value that [Accounts] has formatted.
func ParseAccounts(text string) ([]Account, error) {
	accounts := make([]Account, 0, strings.Count(text, "="))
	if !eachItem(text, " ", func(w *words) {
		name := w.next()
		w.expect("=")
		accounts = append(accounts, Account{name, w.next()})
	}) {
		return nil, fmt.Errorf("%s: want balances such as alice=3 bob=0", prose.Excerpt(text))
	}
	return accounts, nil
}

// A Record is a value in the log named Key, such as a partition of a Kafka topic.
type Record struct {
	Key    string // the name of the log
	Value  string // what was sent or polled
	Offset int64  // negative if it is not known

	// NextPoll marks the first record of a further poll in the same transaction. The server may have moved a
	// subscriber in all its logs before that poll. A client that is told about rebalances uses Rebalanced instead.
	NextPoll bool
	// Rebalanced says that the server may have moved the client in this log just before it polled the record.
	Rebalanced bool
}

// SendRecords returns the request to send records, all or none. It ignores their offsets.
func SendRecords(records ...Record) Input {
	return Input{F: Send, Value: formatRecords(records, false)}
}

// Records returns the answer to a [Send], a [Poll] or a [SendPoll], such as x=a@0, y=b@7: the
// records that were sent, in the order of the request, and then those that were polled. A bar
// precedes each further poll of a transaction: x=a@0, x=b@1 | x=a@0. A word follows a record
// after a rebalance: x=b@1, x=a@0 rebalanced.
//
// An operation on logs that has failed, or whose outcome is unknown, may have such an answer too:
// the offsets that the client was told, and the records that it had polled by then.
func Records(records ...Record) Output { return Output{Value: formatRecords(records, true)} }

const (
	pollSeparator  = " | "
	rebalancedMark = " rebalanced"
)

func formatRecords(records []Record, offsets bool) string {
	var text []byte
	for i, r := range records {
		if i > 0 && offsets && r.NextPoll {
			text = append(text, pollSeparator...)
		} else if i > 0 {
			text = append(text, ", "...)
		}
		text = appendWord(append(appendWord(text, r.Key), '='), r.Value)
		if offsets && r.Offset >= 0 {
			text = strconv.AppendInt(append(text, '@'), r.Offset, 10)
		}
		if offsets && r.Rebalanced {
			text = append(text, rebalancedMark...)
		}
	}
	return string(text)
}

// ParseRecords returns the records in a Value that [SendRecords] or [Records] has formatted. An
// offset that is not known is -1.
func ParseRecords(text string) ([]Record, error) {
	records := make([]Record, 0, strings.Count(text, "="))
	if !eachItem(text, "", func(w *words) {
		r := Record{Offset: -1, NextPoll: len(records) > 0 && strings.HasPrefix(w.rest, pollSeparator)}
		if r.NextPoll {
			w.expect(pollSeparator)
		} else if len(records) > 0 {
			w.expect(", ")
		}
		r.Key = w.next()
		w.expect("=")
		r.Value = w.next()
		if strings.HasPrefix(w.rest, "@") {
			w.expect("@")
			offset, err := strconv.ParseUint(w.next(), 10, 63)
			r.Offset, w.failed = int64(offset), w.failed || err != nil
		}
		w.rest, r.Rebalanced = strings.CutPrefix(w.rest, rebalancedMark)
		records = append(records, r)
	}) {
		return nil, fmt.Errorf("%s: want records such as x=a@0, y=b@7, each KEY=VALUE or KEY=VALUE@OFFSET",
			prose.Excerpt(text))
	}
	return records, nil
}

// wordLength returns the number of bytes before the first one that separates words.
func wordLength(text string) int {
	for i := range len(text) {
		switch text[i] {
		case ' ', ',', '=', '@', '[', ']', '\'':
			return i
		}
	}
	return len(text)
}

// appendWord appends any text so that it can be parsed again. Quotes are single, as in SQL,
// because the strings of a history in EDN keep their double quotes.
func appendWord(text []byte, word string) []byte {
	if word != "" && wordLength(word) == len(word) {
		return append(text, word...)
	}
	return append(append(append(text, '\''), strings.ReplaceAll(word, "'", "''")...), '\'')
}

// A words is the part of a text that has not been parsed yet.
type words struct {
	rest   string
	failed bool
}

// eachItem calls item to parse each item of a text, and reports whether the text is valid.
func eachItem(text, separator string, item func(*words)) bool {
	w := words{rest: text}
	for first := true; w.rest != "" && !w.failed; first = false {
		if !first {
			w.expect(separator)
		}
		item(&w)
	}
	return !w.failed
}

func (w *words) expect(prefix string) {
	rest, found := strings.CutPrefix(w.rest, prefix)
	w.rest, w.failed = rest, w.failed || !found
}

func (w *words) next() (word string) {
	if n := wordLength(w.rest); n > 0 {
		word, w.rest = w.rest[:n], w.rest[n:]
		return word
	}
	w.expect("'")
	for i := 0; i < len(w.rest) && !w.failed; i++ {
		switch {
		case strings.HasPrefix(w.rest[i:], "''"):
			i++
		case w.rest[i] == '\'':
			word, w.rest = strings.ReplaceAll(w.rest[:i], "''", "'"), w.rest[i+1:]
			return word
		}
	}
	w.failed = true
	return ""
}
