package source

import (
	"context"
	"io/fs"
	"os"
	"sync"
	"time"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
)

// ShowProgress shows what is being done, and for how long, until stop is called. It also shows how many packages the go
// commands have compiled that a [Place] makes with the returned context. Those must have ended before stop.
func ShowProgress(ctx context.Context, display *progress.Display, doing string) (_ context.Context, stop func()) {
	w := &work{doing: doing, began: time.Now()}
	hide := display.Follow(w.status)
	return context.WithValue(ctx, workKey{}, w), sync.OnceFunc(func() {
		hide()
		w.removeDirectories()
	})
}

// A BeginStep is how long work tells the command what it does next. The step uses the returned context, and calls end.
type BeginStep func(ctx context.Context, doing string) (_ context.Context, end func())

type workKey struct{}

// A work is a step whose progress is shown.
//
// The go command reports no progress for tests, but it keeps each package that it compiles in a temporary directory. With
// a directory for each command they can be counted on any system, and a command that is killed leaves nothing behind.
type work struct {
	doing string
	began time.Time

	mu       sync.Mutex
	dirs     []string
	compiled int // never decreases, although a command removes its files at its end
}

// compiler is [Place.Go] for a command that compiles. The work of the context, if it has one, counts its packages.
func (p Place) compiler(ctx context.Context) gocmd.Go {
	w, ok := ctx.Value(workKey{}).(*work)
	if !ok {
		return p.Go()
	}
	// The user may have chosen a directory, because programs can't run in the usual one.
	chosen, _ := p.Go().Output(ctx, "env", "GOTMPDIR")
	dir, err := os.MkdirTemp(chosen, "seedbed")
	if err != nil {
		return p.Go() // the command itself says what is wrong
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	w.dirs = append(w.dirs, dir)
	return p.Go().With("GOTMPDIR=" + dir)
}

func (w *work) status() progress.Status {
	w.mu.Lock()
	defer w.mu.Unlock()
	present := 0
	for _, dir := range w.dirs {
		packages, _ := fs.Glob(os.DirFS(dir), "go-build*/b*/_pkg_.a") // the pattern is valid
		present += len(packages)
	}
	w.compiled = max(w.compiled, present)

	// The time shows that the work goes on while it downloads, links or runs.
	elapsed := time.Since(w.began).Truncate(time.Second)
	if w.compiled == 0 {
		return progress.Textf("%s: %v", w.doing, elapsed)
	}
	return progress.Textf("%s: %v, %s compiled", w.doing, elapsed, prose.Count(w.compiled, "package"))
}

func (w *work) removeDirectories() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, dir := range w.dirs {
		os.RemoveAll(dir)
	}
}
