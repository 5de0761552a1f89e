package callstack

import (
	"bytes"
	"fmt"
	"regexp"
)

// sourceDirectory matches the directory of a source file in a stack trace or a log, between what precedes and follows it.
var sourceDirectory = regexp.MustCompile(`(^|[\s"'=(\[,]|\\t)/[^\s"\\]*/([^\s"/]+\.go(:\d|","line"))`)

// moduleCache matches the directory of the module cache, between an escape of JSON that may precede it and the module.
var moduleCache = regexp.MustCompile(`(\\.)?[^\s"'=(\[,\\]*/pkg/mod/([^\s"'=(\[,\\]*@v)`)

// WithoutSourceDirectories keeps the paths of the computer that has built a program out of reports and repro files.
func WithoutSourceDirectories(text []byte) []byte {
	if bytes.Contains(text, []byte("/pkg/mod/")) {
		text = moduleCache.ReplaceAll(text, []byte("$1$2"))
	}
	if !bytes.Contains(text, []byte(".go")) { // which is much faster
		return text
	}
	return sourceDirectory.ReplaceAll(text, []byte("$1$2"))
}

// PanicText returns the value of a panic as reports show it. Libraries that pass a panic on add its stack trace to it.
func PanicText(value any) []byte { return WithoutSourceDirectories(fmt.Append(nil, value)) }

// sourcePath matches the absolute path of a Go file with a line number, also after a tab that JSON has escaped.
var sourcePath = regexp.MustCompile(`(^|[\s"'=(\[,]|\\t)/[^\s"]*\.go:\d`)

// HasSourcePath reports whether output has the absolute path of a source file, as a stack trace does.
func HasSourcePath(output []byte) bool {
	return bytes.Contains(output, []byte(".go:")) && sourcePath.Match(output) // the first test is much faster
}
