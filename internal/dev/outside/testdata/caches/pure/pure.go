// Package pure has a file that only a binary for machines has.
package pure
