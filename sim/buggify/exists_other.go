//go:build !linux

package buggify

// exists is false, since only Linux has machines.
func exists(string) bool { return false }
