package workload

import "slices"

// A log is what a history shows of one log of [Kafka].
type log struct {
	key      string
	slots    []*slot // in the order in which they were found, until check sorts them
	rising   []int64 // the offsets that were the highest when they were found, as most are
	atRising []*slot
	others   map[int64]*slot
	byValue  map[string]*logValue
}

// at returns the slot at an offset; nil if none is known.
func (l *log) at(offset int64) *slot {
	i, found := slices.BinarySearch(l.rising, offset)
	if found {
		return l.atRising[i]
	}
	return l.others[offset]
}

func (l *log) insert(s *slot) {
	l.slots = append(l.slots, s)
	if len(l.rising) == 0 || s.offset > l.rising[len(l.rising)-1] {
		l.rising, l.atRising = append(l.rising, s.offset), append(l.atRising, s)
	} else {
		l.others[s.offset] = s
	}
}

// A slot is an offset that is known to have a record, from a committed send or from a poll of any outcome.
type slot struct {
	offset  int64
	index   int // among the slots of its log
	value   *logValue
	witness *operation // the first to name it
	sent    *operation // the committed send, or nil
	polled  *operation // the first successful poll to return, or nil
	lost    bool       // whether it has been counted as such

	// delivered says that a poll of unknown outcome has reported it, and so may have consumed it for all subscribers.
	delivered bool

	// fromStart says that a client has polled it which had begun at the first record, and whose polls are all known.
	fromStart bool
}

// A logValue is a value that was sent to a log, or polled from it.
type logValue struct {
	text    string
	attempt *operation // the send that can take effect first; nil if there is none
	sends   int        // that did not fail
	first   *slot
	offsets int
	polled  bool // by a successful operation
}
