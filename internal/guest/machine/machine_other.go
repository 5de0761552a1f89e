//go:build !linux || !(amd64 || arm64)

package machine

import (
	"fmt"
	"runtime"
)

// Require returns why programs can't run on this system.
func Require() error {
	return fmt.Errorf("they need Linux on amd64 or arm64, for example in a container, and this is %s/%s",
		runtime.GOOS, runtime.GOARCH)
}

func setWritable(*piece, bool) {}
