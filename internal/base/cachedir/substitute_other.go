//go:build !linux && !darwin

package cachedir

func writableOrSubstitute(dir string, _ func(string) string) string { return dir }
