//go:build linux && (amd64 || arm64)

package linux_test

import "seedbed.example/internal/guest/linux"

func (*diskHost) Resolution(int, bool) linux.Resolution { return linux.InHostsFile }
func (*machine) Resolution(int, bool) linux.Resolution  { return linux.InHostsFile }
