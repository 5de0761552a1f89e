//go:build !linux && !darwin

package testrun

import (
	"context"
	"errors"
)

// readBuild is never called: the command test needs Linux or macOS, and says so at its beginning.
func (*packageTest) readBuild(context.Context) error { return errors.ErrUnsupported }
