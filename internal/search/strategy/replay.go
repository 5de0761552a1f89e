package strategy

import (
	"errors"
	"iter"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/replayer"
)

// replay is the strategy that runs a corpus.
type replay struct {
	corpus  *replayer.Corpus
	started bool
	next    int // index of the entry whose outcome comes next
}

func newReplay(h *Options) (Search, error) {
	if h.Corpus == nil {
		return nil, errors.New("strategy replay needs the repro files of a corpus: want --corpus DIRECTORY")
	}
	return &replay{corpus: h.Corpus}, nil
}

func (r *replay) Generation() iter.Seq[runner.Config] {
	if r.started {
		return nil
	}
	r.started = true
	return func(yield func(runner.Config) bool) {
		for _, e := range r.corpus.Entries {
			if !yield(e.Config()) {
				return
			}
		}
	}
}

func (r *replay) Learn(o *executor.Outcome) {
	r.corpus.Entries[r.next].SetOutcome(o)
	r.next++
}

func (r *replay) conclude(bool) Conclusion { return Conclusion{Doubt: r.corpus.Doubt()} }

func (r *replay) Figures() []Figure {
	return []Figure{{"repros", uint64(len(r.corpus.Entries))}, {"still show their violation", uint64(r.corpus.StillFailing())}}
}
