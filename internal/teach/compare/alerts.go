package compare

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"

	"seedbed.example/sim/choice"
)

// The service of the comparison "objectives" promises that 99.9 % of its requests succeed in 30 days. One in
// 1,000 may fail: that is its error budget.
const (
	day       = 24 * 60 // minutes
	month     = 30 * day
	perMinute = 10_000 // requests
	allowed   = perMinute / 1000
	budget    = month * allowed // failed requests
)

// An Incident is a time in which more requests fail than usual.
type Incident struct {
	Begin, End  int // minutes
	Share       int // of 10,000 requests fail
	spentBudget int // failed requests
}

// Matters reports whether the incident has spent at least 2 % of the budget, for which a person should be woken.
func (i *Incident) Matters() bool { return i.spentBudget*50 >= budget }

// incidents are drawn for a month: each lasts from the first to the last number of minutes, and between the last
// two numbers of 10,000 requests fail.
var incidents = []struct {
	times                           int
	shortest, longest, least, worst int
}{
	{2, 3, 10, 5000, 10_000},       // outage
	{2, 12 * 60, 24 * 60, 60, 120}, // slow leak
	{3, 60, 180, 200, 500},         // failing replica
	{20, 1, 3, 100, 1000},          // blip
}

// failures returns the failed requests in each minute of a month, and the incidents in it.
func failures(seed uint64) ([]int, []*Incident) {
	random := choice.NewStream(choice.Seed(seed), "objectives", "incidents")
	between := func(low, high int) int { return low + int(random.N(uint64(high-low+1))) }
	failed := make([]int, month)
	for i := range failed {
		failed[i] = between(0, 4) // always a few
	}
	var all []*Incident
	for _, kind := range incidents {
		for range kind.times {
			length := between(kind.shortest, kind.longest)
			begin := between(0, month-1-length)
			i := &Incident{Begin: begin, End: begin + length, Share: between(kind.least, kind.worst)}
			i.spentBudget = i.Share * length
			for m := i.Begin; m < i.End; m++ {
				failed[m] = min(failed[m]+i.Share, perMinute)
			}
			all = append(all, i)
		}
	}
	return failed, all
}

// A Window is a condition of an alert: the budget was spent Rate times as fast as allowed, over the last minutes. A
// rate of 1 spends all of it in 30 days.
type Window struct {
	Minutes int
	Rate    float64
}

// An Alert pages if all windows of one of its conditions are exceeded.
type Alert struct {
	Name, Summary string
	Conditions    [][]Window
}

// Alerts are like those that chapter 5 of The Site Reliability Workbook compares. Its last condition is a burn rate of 1 over three
// days, which opens a ticket and wakes nobody.
var Alerts = []Alert{
	{"errors", "more than 0.1% of requests failed in the last 10 minutes", [][]Window{{{10, 1}}}},
	{"an hour", "more than 0.1% of requests failed in the last hour", [][]Window{{{60, 1}}}},
	{"burn rate", "the last hour had a burn rate above 14.4, and so has spent 2% of the budget", [][]Window{{{60, 14.4}}}},
	{"several", "a burn rate above 14.4 in the last hour and still in the last 5 minutes; or above 6 in 6 hours and 30 minutes; or above 3 in a day and 2 hours",
		[][]Window{{{60, 14.4}, {5, 14.4}}, {{360, 6}, {30, 6}}, {{1440, 3}, {120, 3}}}},
}

// An AlertResult is what an [Alert] did in a month.
type AlertResult struct {
	Alert       string        `json:"alert"`
	Pages       int           `json:"pages"`
	Found       int           `json:"found"`            // incidents that matter with a page
	Missed      int           `json:"missed"`           // and without one
	FalseAlarms int           `json:"falseAlarms"`      // pages without such an incident
	Days        []int         `json:"days"`             // pages on each day
	After       time.Duration `json:"afterNanoseconds"` // mean time from the beginning of an incident that was found to its page

	spent []int // see [failedByDay]
}

// RunAlert runs an alert over a month.
func RunAlert(a Alert, seed uint64, set Settings) AlertResult {
	scale := float64(set.of(alertsThreshold)) / 100
	failed, all := failures(seed)
	sums := make([]int, month+1) // of the minutes before
	for i, n := range failed {
		sums[i+1] = sums[i] + n
	}
	fires := func(minute int) bool {
		for _, windows := range a.Conditions {
			exceeded := true
			for _, w := range windows {
				begin := max(minute+1-w.Minutes, 0)
				exceeded = exceeded && float64(sums[minute+1]-sums[begin]) > scale*w.Rate*float64(allowed*w.Minutes)
			}
			if exceeded {
				return true
			}
		}
		return false
	}
	r := AlertResult{Alert: a.Name, Days: make([]int, month/day), spent: failedByDay(failed)}
	paged := make(map[*Incident]int) // the minute of the page
	firing := false
	for minute := range month {
		before := firing
		firing = fires(minute)
		needed := false
		for _, i := range all {
			if firing && i.Matters() && minute >= i.Begin && minute < i.End+60 {
				needed = true
				if _, known := paged[i]; !known {
					paged[i] = minute
				}
			}
		}
		if firing && !before {
			r.Pages++
			r.Days[minute/day]++
			if !needed {
				r.FalseAlarms++
			}
		}
	}
	for _, i := range all {
		if minute, found := paged[i]; found {
			r.Found++
			r.After += time.Duration(minute-i.Begin) * time.Minute
		} else if i.Matters() {
			r.Missed++
		}
	}
	if r.Found > 0 {
		r.After = (r.After / time.Duration(r.Found)).Round(time.Minute)
	}
	return r
}

// failedByDay returns how many requests failed on each day of the month, in percent of what may fail in the whole month.
func failedByDay(failed []int) []int {
	days := make([]int, month/day)
	for minute, n := range failed {
		days[minute/day] += n
	}
	for i := range days {
		days[i] = days[i] * 100 / budget
	}
	return days
}

// AlertsLesson says what the results of all alerts show.
func AlertsLesson(r []AlertResult) string {
	return fmt.Sprintf("An alert on the error rate also fires for short blips: %d of its %d alerts are false. A burn rate over one hour is quiet (%d false), but misses the %d incidents that spend the budget slowly. Several windows miss %d, with %d false, and find the slow ones late.",
		r[0].FalseAlarms, r[0].Pages, r[2].FalseAlarms, r[2].Missed, r[3].Missed, r[3].FalseAlarms)
}

// alertsComparison compares alerts on an objective.
func alertsComparison() Comparison {
	const setup = `A service promises that 99.9% of its requests succeed in 30 days. The 0.1% that may fail are its error budget. At a burn rate of 1 the
budget lasts 30 days, and at 10 it lasts 3 days. In this month there are two outages of some minutes, two slow leaks of half a day or more, three failing
replicas, and twenty blips of a minute or two. An incident matters if it spends 2% of the budget or more.`
	return study[Alert, AlertResult]{
		id: "objectives", question: "which alert pages for the right things?", setup: setup,
		sliders:  []Slider{alertsThreshold},
		variants: Alerts, terms: each(Alerts, func(a Alert) Row { return Row{a.Name, a.Summary} }),
		run: RunAlert, lesson: AlertsLesson, charts: alertsCharts,
		object: func(results []AlertResult) map[string]any {
			return map[string]any{"results": results, "budgetPercentByDay": results[0].spent}
		},
		table: func(table io.Writer, results []AlertResult) {
			fmt.Fprintf(table, "\talerts\tfalse\tincidents found\tmissed\tmean time until found\n")
			for _, r := range results {
				fmt.Fprintf(table, "%s\t%d\t%d\t%d\t%d\t%s\n", r.Alert, r.Pages, r.FalseAlarms, r.Found, r.Missed, cmp.Or(strings.TrimSuffix(r.After.String(), "0s"), "0m")) // whole minutes
			}
			fmt.Fprintln(table, "\n\t1    6    11   16   21   26   day of the month")
			for _, c := range dayCharts(results) {
				sparklines(table, c)
			}
		},
	}.comparison()
}
