package main

import (
	"fmt"
	"hash/crc32"
	"os"
	"os/exec"
	"path/filepath"
)

// copyWorkTree copies the files below the current directory that git does not ignore. The go command's -overlay flag
// would need no copy, but tests with machines use that flag themselves.
func copyWorkTree() (dir string, err error) {
	checkout, err := os.Getwd()
	if err != nil {
		return "", err
	}
	// The path is the same each time, for the build cache.
	dir = filepath.Join(os.TempDir(), fmt.Sprintf("seedbed-mutations-%08x", crc32.ChecksumIEEE([]byte(checkout))))
	const script = `rm -rf "$0"; mkdir "$0"
		git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$0"
		git init --quiet "$0" # some tests ask git for the files`
	output, err := exec.Command("bash", "-eo", "pipefail", "-c", script, dir).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("copying the work tree: %w\n%s", err, output)
	}
	return dir, nil
}
