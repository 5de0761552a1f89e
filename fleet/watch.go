package fleet

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/search/explore"
)

// A watcher passes on the results of a hunt, each of them once.
type watcher struct {
	*hunt
	parts chan<- *explore.Part

	pending  uint64          // seeds without a result
	earlier  uint64          // runs that were made before this program joined
	finished map[string]bool // the subjects of the findings' tasks that have a result
	notes    []string        // what has gone wrong with findings
	failed   *explore.Part   // the first that has an error
	skipped  uint64          // seeds, because of errors

	mu   sync.Mutex
	sent map[string]bool            // by the subject of the result
	kept map[string][]*explore.Part // results of this program that have not come back from the server
}

func newWatcher(h *hunt, parts chan<- *explore.Part) *watcher {
	return &watcher{
		hunt: h, parts: parts, pending: h.Seeds,
		finished: make(map[string]bool), sent: make(map[string]bool), kept: make(map[string][]*explore.Part),
	}
}

// watch sends the results of the hunt until all are there. Some may be from before it began to watch.
func (w *watcher) watch(ctx context.Context) error {
	shared, err := w.tasks(ctx)
	if err != nil {
		return err
	}
	workers := presence{w.hunt, shared, time.Now()}
	reader := resultReader{hunt: w.hunt}
	for w.pending > 0 || !w.allTried(ctx, w.finished) {
		results, readErr := reader.read(ctx)
		for _, m := range results {
			workers.seen = time.Now()
			if err := w.receive(ctx, m); err != nil {
				return err
			}
		}
		if readErr != nil {
			return readErr
		}
		state, err := workers.look(ctx)
		if err != nil {
			return err
		}
		w.parts <- state
	}
	return nil
}

// receive handles a result of either kind.
func (w *watcher) receive(ctx context.Context, m jetstream.Msg) error {
	if strings.HasPrefix(m.Subject(), w.subject("result", "seeds", "")) {
		return w.sendParts(ctx, m)
	}
	var problem string
	if err := w.unpack(ctx, m.Data(), &problem); err != nil {
		return err
	}
	if problem != "" {
		w.notes = append(w.notes, problem)
	}
	w.finished[strings.Replace(m.Subject(), ".result.", ".task.", 1)] = true
	return nil
}

// sendParts sends the parts of a result.
func (w *watcher) sendParts(ctx context.Context, m jetstream.Msg) error {
	about, err := m.Metadata()
	if err != nil {
		return err
	}
	parts, err := w.readResult(ctx, m.Data())
	if err != nil {
		return err
	}
	for _, p := range parts {
		w.pending -= p.Runs + p.Skipped
		p.Earlier = about.Sequence.Stream <= w.joinedAfter
		if p.Earlier {
			w.earlier += p.Runs
		}
		w.send(p)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.sent[m.Subject()] = true
	delete(w.kept, m.Subject())
	return nil
}

func (w *watcher) send(p *explore.Part) {
	w.skipped += p.Skipped
	if p.Error != "" && w.failed == nil {
		w.failed = p
	}
	w.parts <- p
}

// keep remembers a result of this program that has a failure or an error, in case it never reaches the server.
func (w *watcher) keep(subject string, parts []*explore.Part) {
	matters := slices.ContainsFunc(parts, func(p *explore.Part) bool { return len(p.Failures) > 0 || p.Error != "" })
	w.mu.Lock()
	defer w.mu.Unlock()
	if matters && !w.sent[subject] {
		w.kept[subject] = parts
	}
}

// sendKept sends those results, after both watching and working have ended.
func (w *watcher) sendKept() {
	for _, parts := range w.kept {
		for _, p := range parts {
			w.send(p)
		}
	}
}

// allTried reports whether all failures were shrunk, and all earlier findings have run again.
func (h *hunt) allTried(ctx context.Context, finished map[string]bool) bool {
	info, err := try(ctx, func(ctx context.Context) (*jetstream.StreamInfo, error) {
		return h.stream.Info(ctx, jetstream.WithSubjectFilter(h.subject("task", "finding", "*")))
	})
	if err != nil {
		return false
	}
	for subject := range info.State.Subjects {
		if !finished[subject] {
			return false
		}
	}
	return true
}
