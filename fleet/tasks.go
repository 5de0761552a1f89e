package fleet

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
)

// deliveries is how often a task is given out. If it has no result by then, it probably ends the workers.
const deliveries = 30

// A result is what a worker stores for some seeds.
type result struct {
	Parts []*explore.Part `json:"parts"`
	// HuntsPlan has the seeds of the failures whose plan is left out, because it is that of the hunt.
	HuntsPlan map[uint64]bool `json:"huntsPlan,omitempty"`
}

func (h *hunt) newResult(parts []*explore.Part) result {
	r := result{HuntsPlan: make(map[uint64]bool)}
	for _, original := range parts {
		p := *original
		p.Failures = slices.Clone(p.Failures)
		r.Parts = append(r.Parts, &p)
		for i := range p.Failures {
			if f := &p.Failures[i]; len(f.Plan) > 0 && reflect.DeepEqual(f.Plan, h.Plan) {
				f.Plan, r.HuntsPlan[f.Seed] = nil, true
			}
		}
	}
	return r
}

// readResult returns the parts of a result.
func (h *hunt) readResult(ctx context.Context, message []byte) ([]*explore.Part, error) {
	var r result
	if err := h.unpack(ctx, message, &r); err != nil {
		return nil, err
	}
	for _, p := range r.Parts {
		for i := range p.Failures {
			if f := &p.Failures[i]; r.HuntsPlan[f.Seed] {
				f.Plan = h.Plan
			}
		}
	}
	return r.Parts, nil
}

// nameOf returns the last part of a message's subject.
func nameOf(m jetstream.Msg) string { return m.Subject()[strings.LastIndexByte(m.Subject(), '.')+1:] }

// seeds runs a range of seeds, and stores a result for each of its parts.
func (h *hunt) seeds(ctx context.Context, runs explore.Hunt, m jetstream.Msg, log func(string, ...any)) error {
	const together = 5000 // in one result
	from, err := strconv.ParseUint(nameOf(m), 10, 64)
	if err != nil {
		return err
	}
	left, err := strconv.ParseUint(string(m.Data()), 10, 64)
	if err != nil {
		return err
	}
	about, err := m.Metadata()
	if err != nil {
		return err
	}
	for left > 0 && ctx.Err() == nil {
		n, subject := min(left, together), h.subject("result", "seeds", fmt.Sprint(from))
		done := false
		if about.NumDelivered > 1 {
			earlier, err := h.get(ctx, subject)
			if err != nil {
				return err
			}
			done = earlier != nil
		}
		if !done {
			why := fmt.Sprintf("seeds %d to %d were given out %d times without a result: do they end the program?",
				from, from+n-1, deliveries)
			parts := []*explore.Part{undecided(from, n, why)}
			if about.NumDelivered <= deliveries {
				parts = h.run(ctx, runs, from, n, log)
			}
			if err := h.addResult(ctx, subject, parts); err != nil {
				return err
			}
		}
		from, left = from+n, left-n
	}
	return nil
}

// undecided returns the result of seeds that could not be run.
func undecided(from, n uint64, why string) *explore.Part {
	return &explore.Part{
		From: from, Tally: judge.Tally{Runs: n}, Unknown: []uint64{from}, Undecided: reason.New(reason.Incomplete, why),
	}
}

// addResult stores a result and has its failures shrunk. If ctx has ended, the result lacks seeds, and another worker will
// make it again.
func (h *hunt) addResult(ctx context.Context, subject string, parts []*explore.Part) error {
	if h.made != nil {
		h.made(subject, parts)
	}
	if ctx.Err() != nil {
		return nil
	}
	for _, p := range parts {
		if err := h.addFailures(ctx, p.Failures); err != nil {
			return err
		}
	}
	_, err := h.addValue(ctx, subject, h.newResult(parts))
	return err
}

// run runs seeds, until one has an error or ctx ends. There is more than one part if a run does not end: it stops a hunt.
func (h *hunt) run(ctx context.Context, runs explore.Hunt, from, left uint64, log func(string, ...any)) (parts []*explore.Part) {
	for left > 0 && ctx.Err() == nil {
		wanted := h.seedsToRun(from, left)
		if wanted == 0 {
			return append(parts, &explore.Part{From: from, Error: h.ownErrText, Skipped: left})
		}
		p := h.runPart(ctx, runs, from, wanted)
		parts = append(parts, p)
		if p.Error != "" {
			p.Skipped = left - p.Runs
			log("%s: %s", h.Scenario, prose.FirstLines(p.Error, 1))
			break
		}
		from, left = from+p.Runs, left-p.Runs
	}
	return parts
}

// runPart makes one hunt of some seeds.
func (h *hunt) runPart(ctx context.Context, runs explore.Hunt, from, seeds uint64) *explore.Part {
	runs = runs.After(from - runs.From)
	runs.Seeds = seeds
	report, err := h.runHere(ctx, runs)
	p := report.Part()
	if err != nil {
		p.Error = errorText(err)
	}
	p.Undecided.Text = redact.Text(p.Undecided.Text)
	for i, f := range p.Failures {
		f = f.Redacted()
		p.Failures[i] = f
		for i := range f.Violations {
			f.Violations[i].Message = abridged(f.Violations[i].Message)
		}
	}
	return p
}

// abridged returns the beginning of a long message, because a hunt can have millions of failures. Findings
// have whole messages.
func abridged(message string) string {
	const longest = 100_000 // bytes
	if len(message) <= longest {
		return message
	}
	return fmt.Sprintf("%s\n(%d more bytes; running the seed again shows them)",
		strings.ToValidUTF8(message[:longest], ""), len(message)-longest)
}

// addFailures has some failures of each property shrunk.
func (h *hunt) addFailures(ctx context.Context, failures []store.Failure) error {
	const most = 6
	tried := make(map[string]bool)
	for i := range failures {
		f := &failures[i]
		property := short(f.Violations[0].Checker + " " + f.Violations[0].Kind)
		if tried[property] || f.Stuck {
			continue
		}
		tried[property] = true
		text, err := h.pack(ctx, f)
		if err != nil {
			return err
		}
		for n, added := 0, false; n < most && !added; n++ {
			if added, err = h.add(ctx, h.subject("task", "finding", fmt.Sprintf("shrink-%s-%d", property, n)), text); err != nil {
				return err
			}
		}
	}
	return nil
}

// finding shrinks a failure, or runs earlier findings again. What goes wrong is its result: the next
// worker would fare the same.
func (h *hunt) finding(ctx context.Context, runs explore.Hunt, m jetstream.Msg, log func(string, ...any)) error {
	about, err := m.Metadata()
	if err != nil {
		return err
	}
	switch key, replay := strings.CutPrefix(nameOf(m), "replay-"); {
	case about.NumDelivered > deliveries:
		err = fmt.Errorf("its task %s was given out %d times without a result: does it end the program?",
			nameOf(m), deliveries)
	case replay:
		err = h.replay(ctx, runs, key)
	default:
		err = h.shrink(ctx, runs, m.Data(), log)
	}
	if ctx.Err() != nil || temporary(err) {
		return err
	}
	problem := ""
	if err != nil {
		problem = "a finding is left out: " + errorText(err)
		log("%s: %s", h.Scenario, problem)
	}
	_, err = h.addValue(ctx, h.subject("result", "finding", nameOf(m)), problem)
	return err
}

// shrink shrinks a failure and adds it to the findings.
func (h *hunt) shrink(ctx context.Context, runs explore.Hunt, data []byte, log func(string, ...any)) error {
	var failure store.Failure
	if err := h.unpack(ctx, data, &failure); err != nil {
		return err
	}
	c, err := triage.Triage{Shrink: runs.Shrink()}.Run(ctx, triage.Failure{Config: failure.Config()})
	if errors.Is(err, shrinker.ErrNothing) {
		return fmt.Errorf("seed %d has failed, and now it holds: something outside of the simulation has an influence; see the doctor command", failure.Seed)
	}
	if err != nil {
		return err
	}
	if c.Shrunk.Spent {
		log("%s: the budget for shrinking seed %d was used up, so a smaller run may fail too", h.Scenario, failure.Seed)
	}
	if c.Shrunk.Abandoned != nil {
		log("%s: seed %d: %v", h.Scenario, failure.Seed, c.Shrunk.Abandoned)
	}
	found, err := c.Finding(h.sighting())
	if err != nil {
		return err
	}
	return h.save(ctx, found)
}
