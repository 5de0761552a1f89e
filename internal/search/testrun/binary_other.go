//go:build !linux && !darwin

package testrun

import "errors"

// packageOf is never called: the command test needs Linux or macOS, and says so at its beginning.
func packageOf(string) (string, error) { return "", errors.ErrUnsupported }
