package overlay

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// write makes sure that a directory below cache has the changed files of a toolchain, and sets Overlay.
func (t *Toolchain) write(cache string) error {
	files, err := t.changed()
	if err != nil {
		return err
	}
	// The file overlay.json has paths below both directories, and the go command ignores those of another GOROOT.
	key, err := json.Marshal([]any{t.Root, cache, files})
	if err != nil {
		return err
	}
	dir := filepath.Join(cache, fmt.Sprintf("%s-%.8x", t.Version, sha256.Sum256(key)))
	t.Overlay = filepath.Join(dir, "overlay.json")
	_, err = os.Stat(t.Overlay)
	t.New = err != nil

	replace := make(map[string]string)
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := ensureFile(path, text); err != nil {
			return err
		}
		replace[filepath.Join(t.Root, "src", name)] = path
	}
	text, err := json.MarshalIndent(map[string]any{"Replace": replace}, "", "\t")
	if err != nil {
		return err
	}
	return ensureFile(t.Overlay, string(text))
}

// ensureFile writes a file unless it has the text already. Other processes may read or write it at the same time.
func ensureFile(path, text string) error {
	old, err := os.ReadFile(path)
	if err == nil && string(old) == text {
		_ = backdate(path) // the cache may just have been copied, but it may also be read-only
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	temporary, err := os.CreateTemp(filepath.Dir(path), "new-*")
	if err != nil {
		return err
	}
	defer os.Remove(temporary.Name())
	_, err = temporary.WriteString(text)
	if err := errors.Join(err, temporary.Close(), backdate(temporary.Name())); err != nil {
		return err
	}
	return os.Rename(temporary.Name(), path)
}

// backdate makes a new file look older. Go 1.26.0 to 1.26.4 don't find a package of the standard library that exists only
// in an overlay while its files are less than two seconds old.
func backdate(path string) error {
	const age = 10 * time.Second
	info, err := os.Stat(path)
	if err != nil || time.Since(info.ModTime()) >= age {
		return err
	}
	// A constant time would not do: the go command's index of packages tells files apart by their size and time.
	return os.Chtimes(path, time.Time{}, time.Now().Add(-age))
}
