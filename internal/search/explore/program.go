package explore

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"

	"seedbed.example/internal/guest/child"
	"seedbed.example/scenarios"
)

// Program returns the hash of this program's executable file. Other programs may give other results for the same
// seeds.
var Program = sync.OnceValues(func() (string, error) {
	path, err := os.Executable()
	if err != nil {
		return "", err
	}
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	hash := sha256.New()
	_, err = io.Copy(hash, file)
	return hex.EncodeToString(hash.Sum(nil)[:8]), err
})

// Builds returns a hash of the binaries that a hunt's world has as programs, "" if it has none. They are not part of
// [Program], but decide the results as much.
func (h *Hunt) Builds(ctx context.Context) (string, error) {
	config := h.Config
	config.Seed, config.EventLimit = h.From, 1 // only the world is needed
	ctx, children := child.With(ctx, child.Options{Unconfirmed: true})
	if _, err := Run(ctx, h.Scenario, config); err != nil && !errors.As(err, new(*StuckError)) {
		return "", err
	}
	if builds := children.Builds(); len(builds) > 0 {
		return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, builds))), nil
	}
	return "", nil
}

// hasPrograms reports whether a run has child processes.
func hasPrograms(r *scenarios.Result) bool {
	return r.World != nil && len(child.Of(r.World.Context()).Builds()) > 0
}
