//go:build !linux

package usage

func read(string) []byte { return nil }
