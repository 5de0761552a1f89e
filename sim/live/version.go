package live

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/storage"
)

// The version of a node's directory is in a subdirectory, which the node's disk does not list.
const (
	version     = 1
	versionDir  = ".seedbed-live"
	versionName = "version"
)

// checkVersion returns an error if a newer program has written the directory. It reports whether the directory has
// a version; one without it has the first.
func checkVersion(dir string) (marked bool, err error) {
	if info, err := os.Stat(filepath.Join(dir, versionDir)); err != nil || !info.IsDir() {
		return false, nil
	}
	path := filepath.Join(dir, versionDir, versionName)
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if err := jsonfile.CheckVersion(data, "live", version); err != nil {
		return false, fmt.Errorf("%s: %w", path, err)
	}
	return true, nil
}

// writeVersion writes the version so that no crash leaves half a file, which would keep the node from starting.
func writeVersion(dir string) error {
	dir = filepath.Join(dir, versionDir)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	d, err := openDisk(dir)
	if err != nil {
		return err
	}
	defer d.close()
	_, err = storage.ReplaceFile(d, versionName, jsonfile.Version("live", version))
	return err
}
