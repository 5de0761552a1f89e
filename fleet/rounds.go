package fleet

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/search/explore"
)

// A world can read files and variables that no order knows of, so an earlier result says nothing about a new hunt with the
// same order. Each such hunt is therefore a round with a stream of its own. A round is closed when a program has its
// whole result. Rounds are numbered, so that programs which start together agree on the next one.

// setRound makes the hunt a round of its order.
func (h *hunt) setRound(round int) {
	hash, _, _ := strings.Cut(h.id, "-")
	h.id, h.round, h.stream = fmt.Sprintf("%s-%d", hash, round), round, nil
}

// findLatestRound makes a hunt that has just been defined the latest round of its order. If there is none, it is round 0,
// without a stream.
func (h *hunt) findLatestRound(ctx context.Context) error {
	infos, err := h.listStreams(ctx)
	if err != nil {
		return err
	}
	rounds, latest := make(map[int]*jetstream.StreamInfo), 0
	for _, info := range infos {
		number, ours := strings.CutPrefix(info.Config.Name, streamPrefix+h.id+"-")
		if round, err := strconv.Atoi(number); ours && err == nil {
			rounds[round], latest = info, max(latest, round)
		}
	}
	for round, info := range rounds {
		const mayBeRead = time.Hour
		if round < latest && time.Since(info.State.LastTime) > mayBeRead {
			_ = h.streams.DeleteStream(ctx, info.Config.Name) // at worst it takes space
		}
	}
	h.setRound(latest)
	h.stream, err = try(ctx, func(ctx context.Context) (jetstream.Stream, error) {
		return h.streams.Stream(ctx, streamPrefix+h.id)
	})
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return nil
	}
	return err
}

// chooseRound makes the hunt the latest round if that can be resumed, and otherwise the next one.
func (h *hunt) chooseRound(ctx context.Context, runs *explore.Hunt) error {
	if err := h.findLatestRound(ctx); err != nil {
		return err
	}
	resumable, err := h.resumable(ctx)
	if err != nil {
		return err
	}
	if resumable && (h.hosting || !h.anyoneOn(ctx, h.workers())) {
		if h.outdated, err = h.worldHasChanged(ctx, runs); err != nil {
			return err
		}
	}
	if h.outdated {
		if err := h.closeRound(ctx); err != nil {
			return err
		}
	}
	if !resumable || h.outdated {
		h.setRound(h.round + 1)
	}
	return nil
}

// resumable reports whether the round may give this program its result.
func (h *hunt) resumable(ctx context.Context) (bool, error) {
	if h.stream == nil {
		return false, nil
	}
	closed, err := h.marked(ctx, closedMark)
	if err != nil || !closed {
		return true, err
	}
	// A guest that comes late has to catch up with the tests of its host. If it repeated those that the host has just
	// finished, it would be of no help, and the host would end in the meantime.
	_, closedHere := closedRounds.Load(h.host + h.id)
	if !h.isGuest() || closedHere {
		return false, nil
	}
	return h.marked(ctx, h.host)
}

// worldHasChanged repeats the runs of the latest result, and reports whether they differ.
func (h *hunt) worldHasChanged(ctx context.Context, runs *explore.Hunt) (bool, error) {
	m, err := h.get(ctx, h.subject("result", "seeds", "*"))
	if m == nil {
		return false, err
	}
	parts, err := h.readResult(ctx, m.Data)
	if err != nil || len(parts) != 1 || parts[0].Digest == 0 { // a run was stuck, or none was made
		return false, err
	}
	stored := parts[0]
	again := h.runPart(ctx, runs.AsPart(), stored.From, stored.Runs)
	differs := again.Digest != stored.Digest || len(again.Failures) != len(stored.Failures)
	return again.Runs == stored.Runs && differs, ctx.Err()
}

// closedRounds has the rounds that this process has closed, by their host and ID.
var closedRounds sync.Map

// closeRound makes the next hunt with this order a new one.
func (h *hunt) closeRound(ctx context.Context) error {
	if h.isGuest() {
		closedRounds.Store(h.host+h.id, true)
	}
	return h.mark(ctx, closedMark)
}

// The marks of a round. A host also marks its rounds with its name.
const (
	addedMark  = "added" // all ranges of seeds are in the stream
	closedMark = "closed"
)

func (h *hunt) mark(ctx context.Context, name string) error {
	_, err := h.add(ctx, h.subject("task", "all", name), nil)
	return err
}

func (h *hunt) marked(ctx context.Context, name string) (bool, error) {
	m, err := h.get(ctx, h.subject("task", "all", name))
	return m != nil, err
}
