//go:build !linux || !(amd64 || arm64)

package machine

import (
	"fmt"
	"runtime"

	"seedbed.example/internal/base/module"
)

// Require returns why programs can't run on this system.
func Require() error {
	return fmt.Errorf("they need Linux on amd64 or arm64, and this is %s/%s. This runs the tests in Docker or Podman:\n"+
		"  go tool simtest -container ./...\n"+
		"If your module does not have that tool yet, add it: go mod edit -tool %s/cmd/simtest",
		runtime.GOOS, runtime.GOARCH, module.Path)
}

// HasRuntime reports false: no program runs on this system.
func HasRuntime() bool { return false }

func setWritable(*piece, bool) {}
