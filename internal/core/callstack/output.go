package callstack

import "bytes"

// WithoutClutter returns a line of a program's output as reports show it. It may return its argument.
func WithoutClutter(line []byte) []byte {
	return WithoutSourceDirectories(withoutColors(line))
}

// withoutColors removes the escape sequences with which a log is colored.
func withoutColors(line []byte) []byte {
	const begin = "\x1b["
	var plain []byte
	for {
		before, after, found := bytes.Cut(line, []byte(begin))
		if !found && plain == nil {
			return line
		}
		plain = append(plain, before...)
		if !found {
			return plain
		}
		rest, isColor := bytes.CutPrefix(bytes.TrimLeft(after, "0123456789;"), []byte("m"))
		if isColor {
			line = rest
		} else {
			plain, line = append(plain, begin...), after
		}
	}
}
