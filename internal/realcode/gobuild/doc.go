// Package gobuild builds binaries with the changed Go runtime, and keeps them in the cache. These are the binaries of
// programs, and the second build of a test or command that has machines.
package gobuild
