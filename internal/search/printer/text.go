package printer

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/strategy"
)

// Indent indents all lines but the first by two spaces.
func Indent(text string) string { return strings.ReplaceAll(text, "\n", "\n  ") }

// Duration rounds a duration for people.
func Duration(d time.Duration) string {
	switch {
	case d >= time.Minute:
		return d.Round(time.Second).String()
	case d >= time.Second:
		return d.Round(10 * time.Millisecond).String()
	case d >= 10*time.Millisecond:
		return d.Round(time.Millisecond).String()
	default:
		return d.Round(10 * time.Microsecond).String()
	}
}

// Title names what ran: "raft with injected bug raft.leaseClock".
func Title(scenario, mistake string) string {
	if mistake != "" {
		return scenario + " with injected bug " + mistake
	}
	return scenario
}

// Property names what a violation violates.
func Property(checker, kind string) string {
	if kind == "" {
		return checker
	}
	return checker + ", " + kind
}

// Rate returns the runs per second of a hunt.
func Rate(r *explore.Report) string {
	if perSecond := r.RunsPerSecond(); perSecond >= 1000 {
		return prose.Large(uint64(perSecond))
	}
	return prose.Rate(r.RunsPerSecond())
}

// Seeds lists the first seeds and the number of the others.
func Seeds(all []uint64) string {
	const shown = 10
	var seeds []string
	for _, seed := range all[:min(shown, len(all))] {
		seeds = append(seeds, fmt.Sprint(seed))
	}
	text := strings.Join(seeds, ", ")
	if more := len(all) - shown; more > 0 {
		text += fmt.Sprintf(" and %s more", prose.Large(more))
	}
	return text
}

// joinFigures lists figures: "states seen 1,234, runs kept 56".
func joinFigures(figures []strategy.Figure) string {
	var texts []string
	for _, f := range figures {
		texts = append(texts, f.Name+" "+prose.Large(f.Value))
	}
	return strings.Join(texts, ", ")
}
