package compare

import (
	"math"
	"strings"
	"time"

	"seedbed.example/internal/report/chart"
)

func inMilliseconds(d time.Duration) float64 { return ratio(d, time.Millisecond) }

// charts returns the lines of an experiment, second by second.
func (e *Experiment) charts(all []Series) []chart.Chart {
	lines := func(title, unit string, of func(Second) float64) chart.Chart {
		return chart.Chart{
			Title: title, X: chart.Axis{Label: "time", Unit: "s"}, Y: chart.Axis{Unit: unit},
			Series: each(all, func(s Series) chart.Series {
				// A slope from one second to the next would begin before the event that causes it.
				steps := series(s.Variant, each(s.Seconds, of))
				steps.Style = chart.Steps
				return steps
			}),
		}
	}
	last := lines("Queue length", "requests", func(s Second) float64 { return float64(s.Waiting) })
	if e.Costs {
		last = lines("Workers", "workers", func(s Second) float64 { return float64(s.Workers) })
	}
	return []chart.Chart{
		lines("Answered within "+e.Within.String(), "%", func(s Second) float64 { return ratio(100*s.Good, s.Sent) }),
		lines("Requests to servers", "per s", func(s Second) float64 { return float64(s.Received) }),
		lines("Latency of answers, 99th percentile", "ms", func(s Second) float64 {
			if s.Slowest == 0 { // there was no answer
				return math.NaN()
			}
			return inMilliseconds(s.Slowest)
		}),
		last,
	}
}

func capCharts(all []CAPRow) []chart.Chart {
	type q = quantity[CAPRow]
	name := func(r CAPRow) string { return r.Design }
	answered := func(a Answers) float64 { return ratio(100*(a.ReadsAnswered+a.WritesAnswered), a.Reads+a.Writes) }
	return []chart.Chart{
		bars("Operations answered during the partition", "%", all, name,
			q{"minority", func(r CAPRow) float64 { return answered(r.Minority) }},
			q{"majority", func(r CAPRow) float64 { return answered(r.Majority) }}),
		bars("Stale reads and lost writes", "%", all, name,
			q{"stale reads", func(r CAPRow) float64 { return ratio(100*r.Staleness.Stale, r.Staleness.Reads) }},
			q{"lost writes", func(r CAPRow) float64 { return ratio(100*r.Missing, r.Acknowledged) }}),
	}
}

func pacelcCharts(all []PACELCRow) []chart.Chart {
	type q = quantity[PACELCRow]
	name := func(r PACELCRow) string { return r.Design }
	return []chart.Chart{
		bars("Median latency, mean of the regions", "ms", all, name,
			q{"reads", func(r PACELCRow) float64 { return inMilliseconds(Mean(r.Reads)) }},
			q{"writes", func(r PACELCRow) float64 { return inMilliseconds(Mean(r.Writes)) }}),
		bars("Stale reads", "%", all, name,
			q{"reads", func(r PACELCRow) float64 { return ratio(100*r.Staleness.Stale, r.Staleness.Reads) }}),
	}
}

func alertsCharts(all []AlertResult) []chart.Chart {
	type q = quantity[AlertResult]
	name := func(r AlertResult) string { return r.Alert }
	return append([]chart.Chart{
		bars("Incidents and false alarms", "in the month", all, name,
			q{"found", func(r AlertResult) float64 { return float64(r.Found) }},
			q{"missed", func(r AlertResult) float64 { return float64(r.Missed) }},
			q{"false alarms", func(r AlertResult) float64 { return float64(r.FalseAlarms) }}),
		bars("Mean time until an incident is found", "min", all, name, q{"time", func(r AlertResult) float64 {
			return ratio(r.After, time.Minute*time.Duration(min(r.Found, 1)))
		}}),
	}, dayCharts(all)...)
}

// dayCharts returns the lines of the month of some alerts, day by day.
func dayCharts(all []AlertResult) []chart.Chart {
	byDay := func(name string, values []int) chart.Series {
		s := chart.Series{Name: name}
		for i, n := range values {
			s.Points = append(s.Points, chart.Point{float64(i + 1), float64(n)}) // a month begins with day 1
		}
		return s
	}
	days, spent := chart.Axis{Label: "day"}, []chart.Series{byDay("budget", all[0].spent)}
	alerts := each(all, func(r AlertResult) chart.Series { return byDay(r.Alert, r.Days) })
	return []chart.Chart{
		{Title: "Error budget spent on each day", X: days, Y: chart.Axis{Unit: "%"}, Series: spent},
		{Title: "Alerts on each day", X: days, Y: chart.Axis{Unit: "alerts"}, Series: alerts},
	}
}

func migrationCharts(all []MigrationResult) []chart.Chart {
	type q = quantity[MigrationResult]
	name := func(r MigrationResult) string { return r.Migration }
	return []chart.Chart{
		bars("Rows that differ at the end", "rows", all, name,
			q{"rows", func(r MigrationResult) float64 { return float64(r.Differ) }}),
		bars("Rows written, and acknowledged writes", "in all", all, name,
			q{"rows", func(r MigrationResult) float64 { return float64(r.Rows) }},
			q{"writes", func(r MigrationResult) float64 { return float64(r.Writes) }}),
	}
}

func compactionCharts(all []PolicyResult) []chart.Chart {
	type q = quantity[PolicyResult]
	name := func(r PolicyResult) string { return r.Policy }
	return []chart.Chart{
		bars("Amplification", "times", all, name,
			q{"bytes written", func(r PolicyResult) float64 { return ratio(r.Written, 100) }},
			q{"space", func(r PolicyResult) float64 { return ratio(r.Space, 100) }}),
		bars("Blocks read", "blocks", all, name,
			q{"by a read", func(r PolicyResult) float64 { return ratio(r.Read, 100) }},
			q{"by a scan", func(r PolicyResult) float64 { return ratio(r.Scanned, 100) }}),
		bars("Time that writes have stalled", "ms", all, name,
			q{"stalled", func(r PolicyResult) float64 { return inMilliseconds(r.Stalled) }}),
		bars("Latency, 99th percentile", "ms", all, name,
			q{"writes", func(r PolicyResult) float64 { return inMilliseconds(r.Writes.Slow) }},
			q{"reads", func(r PolicyResult) float64 { return inMilliseconds(r.Reads.Slow) }},
			q{"scans", func(r PolicyResult) float64 { return inMilliseconds(r.Scans.Slow) }}),
	}
}

func shardingCharts(all []ShardingResult) []chart.Chart {
	type q = quantity[ShardingResult]
	name := func(r ShardingResult) string { return r.Sharding }
	return []chart.Chart{
		bars("Keys moved", "%", all, name,
			q{"keys", func(r ShardingResult) float64 { return float64(r.Moved) }}),
		bars("Length of the move", "s", all, name,
			q{"time", func(r ShardingResult) float64 { return ratio(r.Took, time.Second) }}),
		bars("Load of the busiest server", "% of the mean", all, name,
			q{"equal keys", func(r ShardingResult) float64 { return float64(r.Load) }},
			q{"popular keys", func(r ShardingResult) float64 { return float64(r.HotLoad) }}),
		bars("Latency, 99th percentile", "ms", all, name,
			q{"before the move", func(r ShardingResult) float64 { return inMilliseconds(r.Before) }},
			q{"during it", func(r ShardingResult) float64 { return inMilliseconds(r.During) }}),
	}
}

func isolationCharts(all []IsolationRow) []chart.Chart {
	name := func(r IsolationRow) string { return strings.ReplaceAll(r.Level, "-", " ") }
	return each(Anomalies, func(a Anomaly) chart.Chart {
		found := func(r IsolationRow) float64 { return ratio(100*r.Found[a.Name], r.Runs) }
		return bars("Runs with a "+a.Name, "%", all, name, quantity[IsolationRow]{"runs", found})
	})
}

func commitCharts(all []CommitResult) []chart.Chart {
	type q = quantity[CommitResult]
	name := func(r CommitResult) string { return r.Protocol }
	return []chart.Chart{
		bars("Locks held after the crash", "s", all, name,
			q{"time", func(r CommitResult) float64 { return ratio(r.Locked, time.Second) }}),
		bars("Commits of the other coordinators during the outage", "commits", all, name,
			q{"commits", func(r CommitResult) float64 { return float64(r.Others) }}),
		bars("Median latency before the crash", "ms", all, name,
			q{"latency", func(r CommitResult) float64 { return inMilliseconds(r.Median) }}),
	}
}

func deliveryCharts(all []DeliveryResult) []chart.Chart {
	byFault := func(title string, of func(DeliveryErrors) float64) chart.Chart {
		names := each(DeliveryFaults, func(f DeliveryFault) string { return f.Name })
		return categories(title, "records", names,
			each(all, func(r DeliveryResult) chart.Series { return series(r.Guarantee, each(r.Faults, of)) }))
	}
	name := func(r DeliveryResult) string { return r.Guarantee }
	median := func(r DeliveryResult) float64 { return inMilliseconds(r.Latency.Median) }
	return []chart.Chart{
		byFault("Records lost", func(e DeliveryErrors) float64 { return float64(e.Lost) }),
		byFault("Records that take effect twice", func(e DeliveryErrors) float64 { return float64(e.Doubled) }),
		bars("Median latency without faults", "ms", all, name, quantity[DeliveryResult]{"latency", median}),
	}
}
