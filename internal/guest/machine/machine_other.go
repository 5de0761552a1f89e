//go:build !linux || !(amd64 || arm64)

package machine

import (
	"fmt"
	"runtime"
)

// Require returns why programs can't run on this system.
func Require() error {
	return fmt.Errorf("they need Linux on amd64 or arm64, and this is %s/%s. In the directory of the module, this "+
		"runs "+
		"the tests in a container:\n  %s", runtime.GOOS, runtime.GOARCH, `docker run --rm -v "$PWD":/src -w /src `+
		`golang:1.27 go test ./...`)
}

func setWritable(*piece, bool) {}
