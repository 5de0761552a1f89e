package executor

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"

	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
)

// Program returns the hash of this program's executable file. Other programs may give other results for the same
// seeds.
var Program = sync.OnceValues(func() (string, error) {
	path, err := executable()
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

// Builds builds the binaries that the world of a run has as programs, and returns their hash, or "" if there are none.
// They are not part of [Program], but decide the results as much.
func (e Executor) Builds(ctx context.Context, config runner.Config) (string, error) {
	config.EventLimit = 1    // only the world is needed
	watch := host.NewWatch() // which knows the binaries even if the run is stuck
	_, err := e.run(ctx, config, surroundings.Run{Purpose: surroundings.Trial, Watch: watch})
	_, stuck := errors.AsType[*StuckError](err)
	if err != nil && !stuck {
		return "", err
	}
	children := host.WatchIn(watch).Children.Load()
	if children == nil {
		return "", nil
	}
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, children.Builds()))), nil
}

// WriteInputs writes a text that changes with the commands of a run, their files, and the schemas of its databases.
func WriteInputs(out io.Writer, r *runner.Result) { host.Of(r.World).WriteInputs(out) }
