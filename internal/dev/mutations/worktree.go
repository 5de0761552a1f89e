package main

import (
	"context"
	"fmt"
	"hash/crc32"
	"os"
	"os/exec"
	"path/filepath"
)

// A workTree is a module whose files may be mutated.
type workTree struct {
	dir string

	// mountPoint is the path at which the go command sees dir, in a mount namespace of its own. It is empty if the
	// command runs in dir itself.
	mountPoint string
}

// copyWorkTree copies the files below the current directory that git does not ignore. The go command's -overlay flag
// would need no copy, but tests with machines use that flag themselves.
func copyWorkTree() (workTree, error) {
	checkout, err := os.Getwd()
	if err != nil {
		return workTree{}, err
	}
	// The path is the same each time, for the build cache.
	dir := filepath.Join(os.TempDir(), fmt.Sprintf("seedbed-mutations-%08x", crc32.ChecksumIEEE([]byte(checkout))))
	const script = `rm -rf "$0"; mkdir "$0"
		git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$0"
		git init --quiet "$0" # some tests ask git for the files`
	output, err := exec.Command("bash", "-eo", "pipefail", "-c", script, dir).CombinedOutput()
	if err != nil {
		return workTree{}, fmt.Errorf("copying the work tree: %w\n%s", err, output)
	}

	// The build cache knows packages by their paths. At the path of the checkout, only what a mutation changes is
	// compiled again. Mounting takes root on Linux; a user namespace would change what the tests are permitted to do.
	mounted := workTree{dir: dir, mountPoint: checkout}
	if err := mounted.goCommand(context.Background(), "version").Run(); err != nil {
		return workTree{dir: dir}, nil
	}
	return mounted, nil
}

// goCommand returns a go command that runs in the root of the module.
func (w workTree) goCommand(ctx context.Context, arguments ...string) *exec.Cmd {
	line := append([]string{"go"}, arguments...)
	if w.mountPoint != "" {
		// Seedbed's own cache names a binary after its path, so a mutated one could reach a test of the checkout.
		const script = `export GOCACHE=$(go env GOCACHE) XDG_CACHE_HOME=$0/.git/cache
			mount --bind "$0" "$1"
			cd "$1"
			exec "${@:2}"`
		line = append([]string{"unshare", "--mount", "bash", "-ec", script, w.dir, w.mountPoint}, line...)
	}
	command := exec.CommandContext(ctx, line[0], line[1:]...)
	command.Dir = w.dir
	return command
}
