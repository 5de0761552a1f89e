//go:build linux || darwin

package testrun

import (
	"debug/buildinfo"
	"strings"
)

// packageOf returns the import path of the package that a binary tests.
func packageOf(binary string) (string, error) {
	info, err := buildinfo.ReadFile(binary)
	if err != nil {
		return "", err
	}
	return strings.TrimSuffix(info.Path, ".test"), nil
}
