// Package figures measures what a run costs in virtual time: messages, bytes, syncs, latencies, and what a test counts
// itself. Benchmarks report these figures, and budgets limit them.
//
// The name of a figure is the unit under which benchstat shows it. A total is divided by the operations or the runs, as in
// "msgs/op" and "msgs/run". Of a distribution such as "latency-ns", a figure is a quantile: "p99-latency-ns".
package figures

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/base/sorted"
)

// The totals and the distributions that Seedbed measures.
const (
	messages   = "msgs"
	bytes      = "net-B"
	syncs      = "fsyncs"
	unanswered = "unanswered"

	latency  = "latency-ns"
	recovery = "recovery-ns"
)

// Figures are those of one run or of many. They are whole numbers, so they add up in any order.
type Figures struct {
	runs       int64
	operations int64 // that were answered
	totals     map[string]int64
	samples    map[string][]sample
}

// A sample is one value of a distribution.
type sample struct {
	value int64
	at    time.Duration // when it began, or was measured
}

// New returns the figures of no run.
func New() *Figures {
	return &Figures{totals: make(map[string]int64), samples: make(map[string][]sample)}
}

// Add adds the figures of other runs.
func (f *Figures) Add(other *Figures) {
	f.runs += other.runs
	f.operations += other.operations
	for _, name := range sorted.Keys(other.totals) {
		f.totals[name] += other.totals[name]
	}
	for _, name := range sorted.Keys(other.samples) {
		f.samples[name] = append(f.samples[name], other.samples[name]...)
	}
}

// Names returns the figures that a benchmark reports.
func (f *Figures) Names() (names []string) {
	per := "/op"
	if f.operations == 0 {
		per = "/run"
	}
	for _, total := range sorted.Keys(f.totals) {
		names = append(names, total+per)
	}
	for _, distribution := range sorted.Keys(f.samples) {
		names = append(names, "p50-"+distribution, "p99-"+distribution, "max-"+distribution)
	}
	return names
}

// Value returns a figure, and false if the runs don't have it.
func (f *Figures) Value(name string) (value float64, ok bool) {
	n, _ := parse(name)
	if n.per == "" {
		highest := f.highestFirst(n.of)
		if len(highest) == 0 {
			return 0, false
		}
		// This is the nearest rank, so a quantile is a value that has occurred.
		above := int64(len(highest)) * (million - n.perMillion) / million
		return float64(highest[above].value), true
	}
	divisor := f.operations
	if n.per == "run" {
		divisor = f.runs
	}
	total, ok := f.totals[n.of]
	if !ok || divisor == 0 {
		return 0, false
	}
	return float64(total) / float64(divisor), true
}

// highestFirst sorts the samples of a distribution, and returns them.
func (f *Figures) highestFirst(distribution string) []sample {
	all := f.samples[distribution]
	sorted.Func(all, func(a, b sample) int { return cmp.Or(cmp.Compare(b.value, a.value), cmp.Compare(a.at, b.at)) })
	return all
}

const million = 1_000_000

// A figureName is the name of a figure, taken apart.
type figureName struct {
	of         string // a total or a distribution
	per        string // "op" or "run" for a total
	perMillion int64  // the quantile of a distribution
}

var (
	totalName    = regexp.MustCompile(`^([^\s/]+)/(op|run)$`)
	quantileName = regexp.MustCompile(`^(?:max|p([1-9]\d?)(?:\.(\d{1,4}))?)-([^\s/]+)$`)
)

func parse(name string) (n figureName, ok bool) {
	parts := totalName.FindStringSubmatch(name)
	if parts != nil {
		return figureName{of: parts[1], per: parts[2]}, true
	}
	parts = quantileName.FindStringSubmatch(name)
	if parts == nil {
		return figureName{}, false
	}
	const decimals = 4 // of a percentage in millionths
	digits := cmp.Or(parts[1], "100") + parts[2] + strings.Repeat("0", decimals-len(parts[2]))
	perMillion, _ := strconv.ParseInt(digits, 10, 64)
	return figureName{of: parts[3], perMillion: perMillion}, true
}
