// Package nativetest has the tests of programs with C code, and of programs that are not written in Go. They need a C
// compiler, Python and Node.js, so they have the build tag "slow".
package nativetest
