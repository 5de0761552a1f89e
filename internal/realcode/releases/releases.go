//seedbed:allow it writes to the cache

// Package releases makes the modules in which released versions of programs are built. Each requires only one package.
// Unlike go install, that also works if the package's module has replace directives, as those of etcd and NSQ have.
package releases

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"seedbed.example/internal/base/cachedir"
	"seedbed.example/internal/base/gocmd"
)

// A Package is a main package of a release.
type Package struct{ Path, Version string }

func (p Package) String() string { return p.Path + "@" + p.Version }

// exactVersion matches the versions that always mean the same code.
var exactVersion = regexp.MustCompile(`^(v\d+\.\d+\.\d+.*|[0-9a-f]{12,40})$`)

// Settings returns the variables with which the go command must run in such a module.
func Settings() []string { return []string{"GOFLAGS=-mod=mod", "GOWORK=off", "GOTOOLCHAIN=local"} }

// A Cache keeps the modules for a version of Go.
type Cache struct {
	Dir       string // Seedbed's cache directory
	GoVersion string
	Go        gocmd.Go // of that version

	// Downloading, unless it is nil, is called before a download, which can take minutes.
	Downloading func(Package)

	// HostDir is set in a container, to the directory in which its host calls [Cache.Serve].
	HostDir string
}

// Checksum returns that of the module in a directory. If go.mod had lost a line, the go command would silently take the
// latest version.
func Checksum(dir string) cachedir.Checksum {
	return cachedir.Checksum{
		Path:  filepath.Join(dir, "checksum"),
		Files: []string{filepath.Join(dir, "go.sum"), filepath.Join(dir, "go.mod")},
	}
}

// Module returns the directory of the module for a package, and makes that first if it is missing or damaged.
func (c Cache) Module(ctx context.Context, p Package) (dir string, err error) {
	if strings.HasPrefix(p.Path, "-") {
		return "", fmt.Errorf("%s is no package: want an import path and a version", p)
	}
	if !exactVersion.MatchString(p.Version) {
		return "", fmt.Errorf("%s can mean other code tomorrow: want a version such as v1.2.3, or a commit", p)
	}
	require := func(dir string) error { return c.require(ctx, dir, p) }
	if c.HostDir == "" {
		return c.ensure(p, require)
	}

	// The host is asked even if the module is here, since the downloads may be gone from the module cache.
	files, hostErr := askHost(ctx, c.HostDir, p)
	if hostErr == nil {
		return c.ensure(p, files.write)
	}
	dir, err = c.ensure(p, require) // the image or a variable may give access that the host lacks
	if err != nil {
		return "", fmt.Errorf("on your computer: %w\nin the container: %w", hostErr, err)
	}
	return dir, nil
}

// ensure returns the directory of the module. Unless that is intact, it has write put the files into an empty directory.
func (c Cache) ensure(p Package, write func(dir string) error) (string, error) {
	dir := filepath.Join(c.Dir, fmt.Sprintf("release-%.8x", sha256.Sum256([]byte(p.String()+c.GoVersion))))
	checksum := Checksum(dir)
	if checksum.Matches() {
		return dir, nil
	}
	temporary, err := os.MkdirTemp(c.Dir, "new-*")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(temporary)
	if err := write(temporary); err != nil {
		return "", fmt.Errorf("%s: %w", p, err)
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return "", err
	}
	for _, file := range checksum.Files { // other processes may put the same files there
		if err := os.Rename(filepath.Join(temporary, filepath.Base(file)), file); err != nil {
			return "", err
		}
	}
	return dir, checksum.Save()
}

// require has the go command write the module into a directory.
func (c Cache) require(ctx context.Context, dir string, p Package) error {
	if c.Downloading != nil {
		c.Downloading(p)
	}
	in := c.Go.With(Settings()...).In(dir)
	if _, err := in.Output(ctx, "mod", "init", "release"); err != nil {
		return err
	}
	released, err := moduleFile(ctx, in, p)
	if err != nil {
		return err
	}
	for _, args := range [][]string{editModules(released), {"get", p.String()}, editGODEBUG(released)} {
		if _, err := in.Output(ctx, args...); err != nil {
			return err
		}
	}
	return nil
}

// moduleFile returns the go.mod of the module that has a released package. If there is none, go get says what is wrong.
func moduleFile(ctx context.Context, g gocmd.Go, p Package) (released gocmd.ModFile, err error) {
	for module := p.Path; module != "." && module != "/"; module = path.Dir(module) {
		if file, err := g.Output(ctx, "list", "-m", "-f={{.GoMod}}", module+"@"+p.Version); err == nil {
			err = g.JSON(ctx, &released, "mod", "edit", "-json", file)
			return released, err
		}
	}
	return released, nil
}
