//seedbed:allow it waits for another process

package releases

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"seedbed.example/internal/base/jsonfile"
)

// Only the host of a container has the credentials for private modules, and only a running test knows which releases it
// needs. So the test asks the host, which downloads into the module cache that both share.
//
// A request and its answer are two files whose names differ only in their suffixes. They stay, so each package is fetched
// once for all processes. Both sides poll, since neither sockets nor notifications cross the virtual machine in which an
// engine may run.
const (
	requestSuffix = ".request" // a Package
	answerSuffix  = ".answer"
	pollInterval  = 50 * time.Millisecond
)

// An answer has the files of a module, or says why there are none.
type answer struct {
	GoMod, GoSum []byte
	Error        string
}

func (a *answer) write(dir string) error {
	return errors.Join(
		os.WriteFile(filepath.Join(dir, "go.mod"), a.GoMod, 0o666),
		os.WriteFile(filepath.Join(dir, "go.sum"), a.GoSum, 0o666))
}

// askHost waits until the host has downloaded a package. A host that ends also ends its container.
func askHost(ctx context.Context, hostDir string, p Package) (*answer, error) {
	name := filepath.Join(hostDir, fmt.Sprintf("%.8x", sha256.Sum256([]byte(p.String()))))
	if err := jsonfile.Write(name+requestSuffix, p); err != nil {
		return nil, err
	}
	for {
		a := new(answer)
		err := jsonfile.Read(name+answerSuffix, a)
		if err == nil && a.Error != "" {
			return nil, errors.New(a.Error)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return a, err
		}
		if !pause(ctx) {
			return nil, ctx.Err()
		}
	}
}

// Serve answers the requests of a container in a directory, until the context ends. After an error, a test may wait in
// vain, so the caller must end the container.
func (c Cache) Serve(ctx context.Context, dir string) error {
	answered := make(map[string]bool)
	for pause(ctx) {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return err
		}
		for _, entry := range entries {
			name, isRequest := strings.CutSuffix(filepath.Join(dir, entry.Name()), requestSuffix)
			if !isRequest || answered[name] {
				continue
			}
			a, err := c.fetch(ctx, name+requestSuffix)
			if err != nil {
				a = &answer{Error: err.Error()}
			}
			if err := jsonfile.Write(name+answerSuffix, a); err != nil {
				return err
			}
			answered[name] = true
		}
	}
	return nil
}

// fetch downloads all that is needed to build the package in the file of a request.
func (c Cache) fetch(ctx context.Context, request string) (*answer, error) {
	var p Package
	if err := jsonfile.Read(request, &p); err != nil {
		return nil, err
	}
	dir, err := c.Module(ctx, p)
	if err != nil {
		return nil, err
	}
	if _, err := c.Go.With(Settings()...).In(dir).Output(ctx, "mod", "download"); err != nil {
		return nil, fmt.Errorf("%s: %w", p, err)
	}
	goMod, modErr := os.ReadFile(filepath.Join(dir, "go.mod"))
	goSum, sumErr := os.ReadFile(filepath.Join(dir, "go.sum"))
	saveErr := Checksum(dir).Save() // the download may have completed the files
	return &answer{GoMod: goMod, GoSum: goSum}, errors.Join(modErr, sumErr, saveErr)
}

// pause waits before the next look at the directory, and reports whether the context still lasts.
func pause(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(pollInterval):
		return true
	}
}
