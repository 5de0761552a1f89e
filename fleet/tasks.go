package fleet

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/explore"
)

// nameOf returns the last part of a message's subject.
func nameOf(m jetstream.Msg) string { return m.Subject()[strings.LastIndexByte(m.Subject(), '.')+1:] }

// seeds runs a range of seeds, and stores a result for each of its parts.
func (h *hunt) seeds(ctx context.Context, runs explore.Hunt, m jetstream.Msg, _ func(string, ...any)) error {
	const together = 5000 // if all fail, the result has less than 1 MB
	const most = 30       // times that a range is given out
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
			result, err := h.get(ctx, subject)
			if err != nil {
				return err
			}
			done = result != nil
		}
		if !done {
			parts := []*explore.Part{undecided(from, n, fmt.Sprintf("seeds %d to %d were given out %d times without a result: do they end the program?", from, from+n-1, most))}
			if about.NumDelivered <= most {
				if parts, err = h.run(ctx, runs, from, n); err != nil || ctx.Err() != nil {
					return err
				}
			}
			text, err := json.Marshal(parts)
			if err != nil {
				return err
			}
			if _, err := h.add(ctx, subject, text); err != nil {
				return err
			}
		}
		from, left = from+n, left-n
	}
	return nil
}

// undecided returns the result of seeds that could not be run.
func undecided(from, n uint64, why string) *explore.Part {
	return &explore.Part{From: from, Tally: explore.Tally{Runs: n}, Unknown: []uint64{from}, Undecided: why}
}

// run runs seeds. There is more than one part if a run does not end: it stops a hunt.
func (h *hunt) run(ctx context.Context, runs explore.Hunt, from, left uint64) (parts []*explore.Part, err error) {
	const longest = 100_000 // bytes of a message, such as the stacks of a run that does not end
	for left > 0 {
		runs.From, runs.Seeds, runs.Guarded = from, left, h.Guarded-min(h.Guarded, from-h.From)
		report, err := runs.Run(ctx)
		if ctx.Err() != nil {
			return nil, nil
		}
		if err != nil {
			return append(parts, undecided(from, left, err.Error())), nil
		}
		if err := h.addFailures(ctx, report); err != nil {
			return nil, err
		}
		part := report.Part()
		for _, f := range part.Failures {
			for i := range f.Violations {
				f.Violations[i].Message = f.Violations[i].Message[:min(longest, len(f.Violations[i].Message))]
			}
		}
		parts = append(parts, part)
		from, left = from+report.Runs, left-report.Runs
	}
	return parts, nil
}

// addFailures has some failures of each property shrunk.
func (h *hunt) addFailures(ctx context.Context, report *explore.Report) error {
	const most = 6
	tried := make(map[string]bool)
	for i := range report.Failures {
		f := &report.Failures[i]
		property := short(f.Violations[0].Checker + " " + f.Violations[0].Kind)
		if tried[property] || f.Stuck {
			continue
		}
		tried[property] = true
		text, err := json.Marshal(f)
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

// finding shrinks a failure, or runs earlier findings again. What goes wrong is only logged: the next one would fare the same.
func (h *hunt) finding(ctx context.Context, runs explore.Hunt, m jetstream.Msg, log func(string, ...any)) error {
	var err error
	if key, replay := strings.CutPrefix(nameOf(m), "replay-"); replay {
		err = h.replay(ctx, runs, key)
	} else {
		err = h.shrink(ctx, runs, m.Data())
	}
	if ctx.Err() != nil || temporary(err) {
		return err
	}
	if err != nil {
		log("%s: a finding is left out: %v", h.Scenario, err)
	}
	_, err = h.add(ctx, h.subject("result", "finding", nameOf(m)), nil)
	return err
}

// shrink shrinks a failure and adds it to the findings.
func (h *hunt) shrink(ctx context.Context, runs explore.Hunt, data []byte) error {
	var failure explore.Failure
	if err := json.Unmarshal(data, &failure); err != nil {
		return err
	}
	shrunk, err := explore.Shrink{Scenario: runs.Scenario, Workers: runs.Workers, Ignore: runs.Ignore}.Run(ctx, failure.Config())
	if errors.Is(err, explore.ErrNothing) {
		return fmt.Errorf("seed %d has failed, and now it holds: something outside of the simulation has an influence; see the doctor command", failure.Seed)
	}
	if err != nil {
		return err
	}
	found, err := explore.NewFinding(shrunk, failure.Seed, h.sighting())
	if err != nil {
		return err
	}
	return h.save(ctx, found)
}
