package container

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"seedbed.example/internal/base/cachedir"
	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/realcode/releases"
)

// The container sees the directory of its requests below a mount point. Some engines silently mount an empty directory
// in place of one that they can't share. A request then fails at once, and does not wait for an answer.
//
// The place is always the same, so that go test can cache results.
const (
	requestsMount = "/seedbed-host"
	requestsName  = "requests"
)

// A fetcher downloads the released programs that the tests in a container ask for.
type fetcher struct {
	dir    string // to mount at requestsMount
	cancel context.CancelFunc
	ended  chan error
}

// startFetcher starts one that uses the user's go command, with all its settings. If it can't go on, it calls failed.
func (p *project) startFetcher(ctx context.Context, failed func()) (*fetcher, error) {
	// More engines share the user's home than the temporary directory.
	cacheDir, err := cachedir.Dir()
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(cacheDir, 0o777); err != nil {
		return nil, err
	}
	cachedir.Use(cacheDir)
	f := &fetcher{ended: make(chan error, 1)}
	if f.dir, err = os.MkdirTemp(cacheDir, "new-*"); err != nil {
		return nil, err
	}
	requests := filepath.Join(f.dir, requestsName)
	if err := os.Mkdir(requests, 0o777); err != nil {
		return nil, err
	}

	ctx, f.cancel = context.WithCancel(ctx)
	// Outside of the project, the go command in the PATH may be an older one.
	goCommand := gocmd.Go{Program: filepath.Join(p.goEnv["GOROOT"], "bin", "go")}
	cache := releases.Cache{Dir: cacheDir, GoVersion: p.goEnv["GOVERSION"], Go: goCommand}
	cache.Downloading = func(p releases.Package) { fmt.Fprintln(os.Stderr, "simtest: downloading", p) }
	go func() {
		err := cache.Serve(ctx, requests)
		if err != nil {
			failed()
		}
		f.ended <- err
	}()
	return f, nil
}

// stop returns why the fetcher has failed, or nil.
func (f *fetcher) stop() error {
	defer os.RemoveAll(f.dir)
	f.cancel()
	if err := <-f.ended; err != nil {
		return fmt.Errorf("downloading released programs for the container: %w", err)
	}
	return nil
}
