//go:build linux && (amd64 || arm64)

package child

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
)

// exactVersion matches the versions that always mean the same code.
var exactVersion = regexp.MustCompile(`^(v\d+\.\d+\.\d+.*|[0-9a-f]{12,40})$`)

// useRelease makes the builder work in a module that requires only a released package. Unlike go install, that also
// works if the package's module has replace directives, as etcd's has.
func (b *builder) useRelease(target, version, givenDirectory string) error {
	release := target + "@" + version
	switch {
	case givenDirectory != "":
		return fmt.Errorf("Command.Dir has no effect on %s: leave out the directory or the version", release)
	case !exactVersion.MatchString(version):
		return fmt.Errorf("%s can mean other code tomorrow: want a version such as v1.2.3, or a commit", release)
	}
	b.env = []string{"GOFLAGS=-mod=mod", "GOWORK=off", "GOTOOLCHAIN=local"}
	b.directory = filepath.Join(b.cache, fmt.Sprintf("release-%.8x", sha256.Sum256([]byte(release+b.toolchain.Version))))
	if _, err := os.Stat(filepath.Join(b.directory, "go.mod")); err == nil {
		return nil
	}
	temporary, err := os.MkdirTemp(b.cache, "new-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temporary)
	if err := b.require(temporary, target, release); err != nil {
		return fmt.Errorf("%s: %w", release, err)
	}
	err = os.Rename(temporary, b.directory)
	if _, missing := os.Stat(filepath.Join(b.directory, "go.mod")); missing == nil {
		return nil // another process may have been faster
	}
	return err
}

// require writes such a module into a directory.
func (b *builder) require(directory, target, release string) error {
	if _, err := b.run(directory, "mod", "init", "release"); err != nil {
		return err
	}
	if _, err := b.run(directory, "get", release); err != nil {
		return err
	}
	// The defaults of GODEBUG come from the main module, which for its users is the released one.
	language, err := b.run(directory, "list", "-find", "-f={{.Module.GoVersion}}", target)
	if err != nil {
		return err
	}
	minor := 0
	_, _ = fmt.Sscanf(language, "1.%d", &minor) // old modules name no version
	const firstWithDefaults = 20
	_, err = b.run(directory, "mod", "edit", fmt.Sprintf("-godebug=default=go1.%d", max(minor, firstWithDefaults)))
	return err
}
