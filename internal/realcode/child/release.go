//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"

	"seedbed.example/internal/base/variables"
	"seedbed.example/internal/realcode/releases"
)

// useRelease makes the builder work in a module that requires only a released package.
func (b *builder) useRelease(target, version, givenDirectory string) (err error) {
	if givenDirectory != "" {
		return fmt.Errorf("Command.Dir has no effect on %s@%s: leave out the directory or the version", target, version)
	}
	b.Env = append(b.Env, releases.Settings()...)
	cache := releases.Cache{
		Dir: b.Toolchain.Cache, GoVersion: b.Toolchain.Version, Go: b.Go(), HostDir: firstSetting(variables.HostDir),
	}
	b.Dir, err = cache.Module(b.ctx, releases.Package{Path: target, Version: version})
	return err
}
