package schedules

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"
)

// usualStart returns the time at which the clock starts unless a seed chooses another: 12:00 UTC of today.
func usualStart() time.Time { return time.Now().UTC().Truncate(24 * time.Hour).Add(12 * time.Hour) }

// localZone returns the value of TZ with which another computer has the local zone of this one, or "" if none is known.
func localZone() string {
	name, isSet := os.LookupEnv("TZ")
	if !isSet {
		file, err := os.Readlink("/etc/localtime")
		if errors.Is(err, fs.ErrNotExist) {
			return "UTC"
		}
		_, name, _ = strings.Cut(file, "zoneinfo/")
	} else if name == "" {
		return "UTC"
	}
	if strings.ContainsAny(name, " \t\r\n#") {
		return ""
	}
	return name
}

// A period is a unit of the calendar, at whose end programs tend to go wrong.
type period int

const (
	second period = iota
	minute
	hour
	day
	month
	year
	anyMoment // no end of anything
)

func (p period) String() string {
	return [...]string{"second", "minute", "hour", "day", "month", "year", "moment"}[p]
}

// favoured are the periods from which a seed takes one.
var favoured = []period{second, second, second, second, minute, minute, hour, day, day, month, year, anyMoment}

// end returns an end of the period that is not also one of a longer period, and comes soon after noon. The number
// selects among several.
func (p period) end(noon time.Time, n int, zone *time.Location) time.Time {
	y, m, d := noon.Date()
	switch p {
	case second:
		return noon.Add(time.Duration(1+n%59) * time.Second)
	case minute:
		return noon.Add(time.Duration(1+n%9) * time.Minute)
	case hour:
		return noon.Add(time.Duration(1+n%11) * time.Hour)
	case day:
		midnight := time.Date(y, m, d+1+n%7, 0, 0, 0, 0, zone)
		if midnight.Day() == 1 {
			return midnight.AddDate(0, 0, 1)
		}
		return midnight
	case month:
		first := time.Date(y, m+time.Month(1+n%12), 1, 0, 0, 0, 0, zone)
		if first.Month() == time.January {
			return first.AddDate(0, 1, 0)
		}
		return first
	case year:
		return time.Date(y+1, time.January, 1, 0, 0, 0, 0, zone)
	default:
		return noon.Add(time.Duration(n) % (7 * 24 * time.Hour))
	}
}

// A start is one of the clock that a seed has chosen: some time before the end of a period.
type start struct {
	period period
	end    time.Time
	lead   time.Duration
}

func (s start) time() time.Time { return s.end.Add(-s.lead) }

// startOf returns the start of a seed, or false for the usual one.
func (t *testSearch) startOf(seed uint64) (start, bool) {
	// Outside of the bubble, init and TestMain have seen the real time. What they have made must not expire.
	if len(t.survey.readings) == 0 || t.base.Bubble != OfProcess {
		return start{}, false
	}
	random := randomOf(seed, forClock)
	quarters := 1
	if t.survey.steps == 0 { // without goroutines, there is little else to try
		quarters = 3
	}
	if random.IntN(4) >= quarters {
		return start{}, false
	}
	p := favoured[random.IntN(len(favoured))]
	zone := []*time.Location{time.UTC, time.Local}[random.IntN(2)]
	return start{p, p.end(t.base.start, random.Int(), zone), t.survey.lead(random)}, true
}

// lead returns how long before the end of a period the clock starts. Between two readings often only nanoseconds of virtual
// time pass, so a random moment would rarely part them.
func (s *survey) lead(random *rand.Rand) time.Duration {
	first, last := slices.Min(s.readings), slices.Max(s.readings)
	switch random.IntN(8) {
	case 0: // the period ends soon after the test
		return last + 1 + time.Duration(random.Int64N(int64(time.Second)))
	case 1, 2:
		return first + time.Duration(random.Int64N(int64(last-first)+1))
	default:
		return s.readings[random.IntN(len(s.readings))]
	}
}

// simplerStarts returns starts with the same lead before the ends of shorter periods, the shortest first. Then follow two
// with which no period ends during the test, since it may fail all day long.
func (t *testSearch) simplerStarts(s start) (simpler []start) {
	for p := second; p < s.period && s.period != anyMoment; p++ {
		middle := [...]int{second: 29, minute: 4, hour: 5, day: 0, month: 0}[p] // far from the ends of longer periods
		simpler = append(simpler, start{p, p.end(t.base.start, middle, s.end.Location()), s.lead})
	}
	if s.period >= hour && s.period != anyMoment {
		const margin = 200 * time.Millisecond // for pauses
		before := slices.Max(t.survey.readings) + margin
		simpler = append(simpler, start{anyMoment, s.end, before}, start{anyMoment, s.end, -margin})
	}
	return simpler
}

// parts reports whether two times are in different periods.
func (p period) parts(a, b time.Time) bool {
	layout := "2006 01 02 15 04 05"[:len("2006")+len(" 01")*int(year-p)]
	return a.Format(layout) != b.Format(layout)
}

// startText says when the clock starts, and which line of a recorded run is the first to see a new period. A long test may
// see the ends of several, and then the longest period is the one to name.
func (d *describer) startText(s start, events []event) string {
	zone := s.end.Location()
	began := s.time().In(zone)
	text := "the clock starts at " + began.Format("2006-01-02 15:04:05.999999999 MST")
	for p := year; p >= s.period; p-- {
		first := slices.IndexFunc(events, func(e event) bool {
			return e.kind == newSecond && (p > s.period || e.now >= s.end.UnixNano()) &&
				p.parts(began, time.Unix(0, e.now).In(zone))
		})
		if first < 0 {
			continue
		}
		place, ok := d.find(events[first].stack, ofUser)
		if !ok {
			return fmt.Sprintf("%s\n      so a new %v begins while the test runs", text, p)
		}
		return fmt.Sprintf("%s\n      so a new %v begins before %s%s", text, p, place, d.source(place))
	}
	return text
}
