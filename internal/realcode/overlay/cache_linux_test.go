package overlay

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"seedbed.example/internal/base/cachedir"
)

func TestPreparedOverlayIsNotTrimmed(t *testing.T) {
	dir := t.TempDir()
	if _, err := PrepareWith(t.Context(), ".", append(os.Environ(), "XDG_CACHE_HOME="+dir)); err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	removed, _, err := cachedir.Trim(ctx, filepath.Join(dir, "seedbed"), time.Time{}, interrupt)
	if len(removed) > 0 || !errors.Is(err, context.Canceled) {
		t.Errorf("got %v and %v, want Trim to wait for this process", removed, err)
	}
}
