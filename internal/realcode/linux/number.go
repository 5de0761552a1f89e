//go:build linux && (amd64 || arm64)

package linux

// Numbers of calls that package syscall does not have for all architectures.
const (
	numberFaccessat2 = 439
	numberFchmodat2  = 452
)
