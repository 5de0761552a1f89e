// Package tools has no code. Its module declares the programs that the scripts of .ci run with go tool, so that their
// versions have checksums, and users of Seedbed don't inherit them.
package tools
