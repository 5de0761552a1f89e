package fleet

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
)

// short returns a name for a text that can be part of a subject.
func short(text string) string {
	hash := sha256.Sum256([]byte(text))
	return hex.EncodeToString(hash[:8])
}

// Findings implements [explore.Fleet].
func (c *client) Findings(ctx context.Context) ([]store.Finding, error) {
	ctx, stop := c.whileConnected(ctx)
	defer stop()
	all, err := c.all(ctx)
	if err != nil {
		return nil, c.lossOr(ctx, err)
	}
	findings := slices.Concat(slices.Collect(maps.Values(all))...)
	slices.SortFunc(findings, func(a, b store.Finding) int { return a.Compare(&b) })
	return findings, nil
}

// all returns the findings by the key of their property.
func (c *client) all(ctx context.Context) (map[string][]store.Finding, error) {
	keys, err := try(ctx, c.keys)
	if err != nil {
		return nil, err
	}
	found := make(map[string][]store.Finding)
	for _, key := range keys {
		s, err := c.load(ctx, key)
		if err != nil {
			return nil, err
		}
		if len(s.findings) > 0 {
			found[key] = s.findings
		}
	}
	return found, nil
}

// keys lists those of the findings, also deleted ones. It asks the stream of the bucket, whose answer is whole or missing.
// KeyValue.Keys would return the keys so far, and no error, when ctx ends.
func (c *client) keys(ctx context.Context) (keys []string, err error) {
	stream, err := c.streams.Stream(ctx, "KV_"+c.findings.Bucket())
	if err != nil {
		return nil, err
	}
	prefix := "$KV." + c.findings.Bucket() + "."
	info, err := stream.Info(ctx, jetstream.WithSubjectFilter(prefix+">"))
	if err != nil {
		return nil, err
	}
	for subject := range info.State.Subjects {
		keys = append(keys, strings.TrimPrefix(subject, prefix))
	}
	return keys, nil
}

// earlier returns the keys of the findings that a new hunt tries again: those of the same scenario and mistake.
func (h *hunt) earlier(ctx context.Context) (keys []string, err error) {
	found, err := h.all(ctx)
	for key, findings := range found {
		if findings[0].Scenario == h.Scenario && findings[0].Mistake == h.Mistake {
			keys = append(keys, key)
		}
	}
	return keys, err
}

// replay runs the files of findings again, and notes which still fail.
func (h *hunt) replay(ctx context.Context, runs explore.Hunt, key string) error {
	s, err := h.load(ctx, key)
	if err != nil {
		return err
	}
	fails, fixed := make(map[string]bool), make(map[string]bool) // by file
	for _, f := range s.findings {
		repro, err := store.ReadRepro(strings.NewReader(f.Repro))
		if err != nil {
			return err
		}
		replay, err := replayer.Renew(ctx, repro, runs.Replays())
		if err != nil { // it has parameters that this program doesn't know, for example
			continue
		}
		fails[f.Repro], fixed[f.Repro] = replay.SameViolation, replay.Fixed()
	}
	return h.change(ctx, key, func(all []store.Finding) []store.Finding {
		for i := range all {
			switch f := &all[i]; {
			case fails[f.Repro]:
				f.Last = h.sighting()
			case fixed[f.Repro]:
				f.Held = h.sighting()
			}
		}
		return all
	})
}

// save stores a new finding, or adds it to the one of the same bug.
func (h *hunt) save(ctx context.Context, found store.Finding) error {
	return h.change(ctx, short(found.Property()), func(all []store.Finding) []store.Finding { return store.AddFinding(all, found) })
}
